// The model of systemd reads odd lines of unit files as the systemd of a machine does, by what `systemd-analyze verify` dumps of them.

import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { PassThrough } from 'node:stream'
import { text as textOf } from 'node:stream/consumers'
import { beforeAll, expect, test } from '@jest/globals'
import { simulatedFiles } from '../src/fleet/manager/machine-files.ts'
import { definitionOf } from '../src/fleet/manager/read/definition.ts'
import { parseTimeSpan } from '../src/fleet/manager/read/time-span.ts'
import { parseUnitFile } from '../src/fleet/unit-file/parse.ts'
import { serialiseUnitFile } from '../src/fleet/unit-file/serialise.ts'
import { runLabels } from '../src/worlds/docker/cleanup/run-labels.ts'
import { findEngine } from '../src/worlds/docker/engine/find-engine.ts'
import { ensureImages } from '../src/worlds/docker/images/ensure-images.ts'

const ON = { defaults: { stopTimeoutMs: 90_000 }, files: simulatedFiles('m0', 1) }

/** systemd sets them when it runs a command, and does not dump them. */
const OF_SYSTEMD = /^(?:PATH|LANG|USER|LOGNAME|HOME|SHELL)=/

const UNITS = readFileSync(new URL('unit-lines.txt', import.meta.url), 'utf8')
  .split('\n== ')
  .slice(1)
  .flatMap((group, index) => {
    const [heading = '', ...lines] = group.trimEnd().split('\n')
    const [type, section] = heading.split(' ')
    return lines.map((line, number) => {
      const stem = `u${index}x${number}`
      const first = type === 'service' ? '[Service]\nExecStart=/bin/true\n' : ''
      const written = `${first}${section}\n${line.replaceAll('⏎', '\n').replaceAll('@@', stem)}\n`
      // as fleet hands it to systemd
      const text = serialiseUnitFile(parseUnitFile(written))
      return { line, text, name: `${stem}${/%i/i.test(line) ? '@5' : ''}.${type}` }
    })
  })

/** By the names of the units that systemd has taken. */
const dumps = new Map<string, string>()

beforeAll(async () => {
  const engine = await findEngine()
  const image = (await ensureImages(engine))['fleet-machine']
  const files = UNITS.map(({ name, text }) => `echo ${Buffer.from(text).toString('base64')} | base64 -d >${name}`)
  const verify = 'SYSTEMD_LOG_LEVEL=debug systemd-analyze verify --man=no --generators=no ./* 2>/dev/null'
  const output = new PassThrough()
  const printed = textOf(output)
  await engine.docker.run(image, [['mkdir /units', 'cd /units', ...files, verify].join('\n')], output, {
    ...{ Entrypoint: ['/bin/sh', '-c'], Hostname: 'm0', HostConfig: { AutoRemove: true, NetworkMode: 'none' } },
    Labels: runLabels(`seatrial-${process.pid}-${randomBytes(4).toString('hex')}`),
  })
  for (const dump of (await printed).replaceAll('\r', '').split('\t-> Unit ').slice(1))
    dumps.set(dump.slice(0, dump.indexOf(':\n')), dump)
}, 300_000)

test.each(UNITS)('$name: $line', ({ name, text }) => {
  expect(byModel(name, text)).toEqual(bySystemd(name, dumps.get(name) ?? ''))
})

function byModel(name: string, text: string) {
  const read = definitionOf(name, { options: parseUnitFile(text), hash: '' }, ON)
  if (read.kind === 'bad-setting') return 'refused'
  const common = {
    requires: (read.relations?.requires ?? []).toSorted(),
    conditions: read.conditions.map(
      ({ isOneOf, negated, value }) => `${isOneOf ? '|' : ''}${negated ? '!' : ''}${value}`,
    ),
    starts: read.starts,
  }
  if (read.kind !== 'service') return common
  const { service } = read
  return {
    ...common,
    words: [service.type, service.restart, service.killMode, `SIG${service.killSignal}`],
    flags: [service.remainsAfterExit, service.sendsKill],
    times: [service.restartMs, service.startTimeoutMs, service.stopTimeoutMs, service.runtimeMaxMs, service.watchdogMs],
    environment: Object.entries(service.environment)
      .map((each) => each.join('='))
      .filter((each) => !OF_SYSTEMD.test(each)),
    files: service.environmentFiles.map(({ path }) => path),
    stop: service.commands.stop.map(({ argv }) => argv),
  }
}

function bySystemd(name: string, dump: string) {
  const all = (key: string) => [...dump.matchAll(new RegExp(`^\t\t${key}: (.*)$`, 'gm'))].map(([, value = '']) => value)
  const one = (key: string) => all(key)[0] ?? ''
  const firstWord = (value: string) => value.split(' ')[0] ?? ''
  if (one('Unit Load State') !== 'loaded') return 'refused'
  const common = {
    requires: all('Requires')
      .filter((each) => each.includes('origin-file') && !/^(?:system.*\.slice|-\.mount) /.test(each))
      .map(firstWord)
      .toSorted(),
    conditions: all('ConditionPathExists').map(firstWord),
    starts: name.endsWith('.automount') ? undefined : all('Triggers').map(firstWord)[0],
  }
  if (!name.endsWith('.service')) return common
  const spans = ['RestartSec', 'TimeoutStartSec', 'TimeoutStopSec', 'RuntimeMaxSec'].map(one).map(parseTimeSpan)
  const stops = /-> ExecStop:\n((?:\t\t\t.*\n)*)/.exec(dump)?.[1] ?? ''
  return {
    ...common,
    words: ['Type', 'Restart', 'KillMode', 'KillSignal'].map(one),
    flags: ['RemainAfterExit', 'SendSIGKILL'].map((key) => one(key) === 'yes'),
    times: [...spans, parseTimeSpan(one('WatchdogSec')) || Infinity],
    environment: all('Environment'),
    files: all('EnvironmentFile'),
    stop: [...stops.matchAll(/Command Line: (.*)/g)].map(([, line = '']) => unquoted(line)),
  }
}

const unquoted = (line: string) =>
  [...line.matchAll(/"((?:[^"\\]|\\.)*)"|(\S+)/g)].map(
    ([, quoted = '', plain]) => plain ?? quoted.replaceAll(/\\(.)/g, '$1'),
  )
