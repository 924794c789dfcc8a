import { describe, expect, test } from '@jest/globals'
import { commandLines } from './command-line.ts'
import { expandedArgv } from './variables.ts'
import { definitionOf } from './definition.ts'
import { joinedOptions } from './lines.ts'
import { parseTimeSpan } from './time-span.ts'
import { wordsOf } from './words.ts'
import { parseUnitFile } from '../../unit-file/parse.ts'
import { simulatedFiles } from '../machine-files.ts'
import { service } from '../manager-fixture.ts'
import type { Service } from './service.ts'
import { specifiersOf } from './specifiers.ts'

const FILES = simulatedFiles('m0', 1)
const ON = { defaults: { stopTimeoutMs: 7_000 }, files: FILES }

const read = (text: string, name = 'a.service') => definitionOf(name, { hash: 'h', options: parseUnitFile(text) }, ON)

function serviceOf(...lines: readonly string[]): Service {
  const definition = read(service('ExecStart=/bin/app', ...lines))
  if (definition.kind !== 'service') throw new Error(JSON.stringify(definition))
  return definition.service
}

describe('time spans', () => {
  test.each([
    ['5', 5_000],
    ['5s', 5_000],
    ['100ms', 100],
    ['1min 30s', 90_000],
    ['1min30s', 90_000],
    ['1.5h', 5_400_000],
    ['2 days', 172_800_000],
    ['500us', 0.5],
    ['infinity', Infinity],
    ['0', 0],
    ['.5s', 500],
    ['+5', 5_000],
    ['3 .1', 3_100],
    ['1M', 2_629_800_000],
    ['2 years', 63_115_200_000],
  ])('%s', (text, ms) => {
    expect(parseTimeSpan(text)).toBe(ms)
  })

  test.each(['', 's', '5 parsecs', '-5', '5 infinity', '1..5', '5.s', '1.2.3', '5Min'])('%j is none', (text) => {
    expect(parseTimeSpan(text)).toBe(undefined)
  })
})

describe('words', () => {
  test.each([
    ['a  b\tc', ['a', 'b', 'c']],
    [`a "b c" 'd "e"'`, ['a', 'b c', 'd "e"']],
    [`a"b c"d ''`, ['ab cd', '']],
    [String.raw`a\sb \x41\102\u00e9 "\"" \\ \n`, ['a b', 'ABé', '"', '\\', '\n']],
    [String.raw`\d \x00`, [String.raw`\d`, String.raw`\x00`]],
    ['', []],
  ])('%j', (text, words) => {
    expect(wordsOf(text)).toMatchObject({ words: words.map((word) => ({ text: word })), isBroken: false })
  })

  test('what stands before an open quote counts', () => {
    expect(wordsOf(`a 'b`)).toEqual({ words: [{ text: 'a', written: 'a' }], isBroken: true })
  })
})

describe('lines that go on', () => {
  const linesOf = (text: string) =>
    joinedOptions(parseUnitFile(`[Unit]\n${text}\n`)).map(({ name, value }) => [name, ...value.split(/ +/)].join(' '))

  test.each([
    ['A=a \\\n  b \\\n# no \\\n; no \\\n c', ['A a b c']],
    ['A=a \\\n  # no\nB=b\nC=c', ['A a B=b', 'C c']],
    ['A=a \\\n\nB=b', ['A a', 'B b']],
    ['A=a\\\\\nB=b', ['A a\\\\', 'B b']],
  ])('%j', (text, lines) => expect(linesOf(text)).toEqual(lines))
})

describe('command lines', () => {
  const argvOf = (line: string, environment: Record<string, string> = {}) =>
    commandLines(line, specifiersOf('foo@a@b.service', FILES)).map((command) => expandedArgv(command, environment))

  test('prefixes', () => {
    expect(commandLines('-:/bin/a b', specifiersOf('a.service', FILES))).toEqual([
      { argv: ['/bin/a', 'b'], ignoresFailure: true, expandsVariables: false },
    ])
    expect(argvOf('@/bin/a name b')).toEqual([['/bin/a', 'b']])
    expect(argvOf('!!/bin/a')).toEqual([['/bin/a']])
  })

  test('a lone semicolon separates', () => {
    expect(argvOf(String.raw`/bin/a ; /bin/b \; c`)).toEqual([['/bin/a'], ['/bin/b', ';', 'c']])
  })

  test('specifiers', () => {
    expect(argvOf('/bin/a %n %N %p %i 5%%')).toEqual([['/bin/a', 'foo@a@b.service', 'foo@a@b', 'foo', 'a@b', '5%']])
    expect(argvOf('/bin/a %H%- %u %t 9%')).toEqual([['/bin/a', 'm0%-', 'root', '/run', '9%']])
    expect(() => argvOf('/bin/a %F')).toThrow('there is a specifier that nobody knows')
    expect(argvOf('-/bin/a %F')).toEqual([])
  })

  test('variables', () => {
    const environment = { A: 'x  y', B: '' }
    expect(argvOf('/bin/a $A ${A} -${A}- $B "${B}" $NO b$A $$A', environment)).toEqual([
      ['/bin/a', 'x', 'y', 'x  y', '-x  y-', '', 'b$A', '$A'],
    ])
  })
})

describe('services', () => {
  test('what stands when nothing is said', () => {
    expect(serviceOf()).toMatchObject({
      type: 'simple',
      restart: 'no',
      restartMs: 100,
      startTimeoutMs: 90_000,
      stopTimeoutMs: 7_000,
      remainsAfterExit: false,
      killSignal: 'TERM',
      startLimit: { intervalMs: 10_000, burst: 5 },
    })
    expect(serviceOf('Type=oneshot').startTimeoutMs).toBe(Infinity)
  })

  test('what is said', () => {
    const read = serviceOf(
      'Type=exec',
      'Restart=always',
      'RestartSec=3',
      'TimeoutStartSec=0',
      'TimeoutStopSec=2min',
      'RemainAfterExit=Yes',
      'KillSignal=SIGINT',
      'SuccessExitStatus=3 SIGKILL',
      'Environment=A=1 "B=2 %p"',
      'Environment=A=3',
      'ExecStartPre=-/bin/x',
      'ExecStartPre=/bin/y',
      'StartLimitBurst=2',
    )
    expect(read).toMatchObject({
      type: 'exec',
      restart: 'always',
      restartMs: 3_000,
      startTimeoutMs: Infinity,
      stopTimeoutMs: 120_000,
      remainsAfterExit: true,
      killSignal: 'INT',
      clean: { codes: new Set([3]), signals: new Set(['KILL']) },
      environment: { A: '3', B: '2 a' },
      startLimit: { intervalMs: 10_000, burst: 2 },
    })
    expect(read.commands['start-pre'].map(({ argv }) => argv)).toEqual([['/bin/x'], ['/bin/y']])
  })

  test('an empty assignment takes back what a list had', () => {
    const { commands } = serviceOf('ExecStart=', 'ExecStart=/bin/b')
    expect(commands.main.map(({ argv }) => argv)).toEqual([['/bin/b']])
  })

  test('what makes no sense is passed over, and what was said before stands', () => {
    const lines = [
      ...['Type=unheard-of', 'KillMode=none', 'KillMode=some', 'Restart=always', 'Restart=sometimes', 'Restart='],
      ...['RestartSec=3', 'RestartSec=soon', 'RemainAfterExit=maybe', 'KillSignal=SIGNO', 'StartLimitBurst=many'],
      ...['SuccessExitStatus=256 SIGNO 3', 'Environment=nothing A=1 B-C=2 "D=3', 'ExecStop=-', 'ExecStop="'],
      ...['ExecStop=-/bin/a %F', 'EnvironmentFile=relative', 'LimitNOFILE=many', 'NoSuchSetting=1'],
    ]
    expect(serviceOf(...lines)).toEqual({
      ...serviceOf('KillMode=none', 'Restart=always', 'RestartSec=3', 'SuccessExitStatus=3', 'Environment=A=1'),
    })
  })

  test.each([
    ['ExecStart=/bin/second', 'more than one ExecStart'],
    ['ExecStop=/bin/a "', 'a quote is not closed'],
    ['ExecStop=bin/a', 'neither a name nor an absolute path'],
    ['ExecStop=@/bin/a', 'has none'],
    ['ExecStop=/bin/', 'no directory'],
    ['ExecReload=/bin/a %F', 'a specifier that nobody knows'],
    ['WorkingDirectory=here', 'WorkingDirectory=here makes no sense'],
    ['WorkingDirectory=/a/../b', 'makes no sense'],
    ['User=65535', 'makes no sense'],
    ['Type=dbus\nBusName=x', 'needs a BusName'],
    ['ExecStart=', 'neither ExecStart nor ExecStop'],
    ['Type=dbus', 'needs a BusName'],
    ['Type=oneshot\nRestart=always', 'not allowed for a service of Type=oneshot'],
    ['Type=oneshot\nExecStart=\nExecStop=/bin/true', 'needs RemainAfterExit=yes'],
  ])('%s is a bad setting', (lines, reason) => {
    expect(read(service('ExecStart=/bin/app', lines))).toEqual({
      kind: 'bad-setting',
      reason: expect.stringContaining(reason),
    })
  })
})

describe('units of other types', () => {
  test.each([
    ['a.target', '', 'plain'],
    ['a.socket', '[Socket]\nListenStream=80', 'plain'],
    ['a.socket', '[Socket]\nListenStream=nowhere', 'bad-setting'],
    ['a-b.mount', '[Mount]\nWhat=/dev/vdb\nWhere=/a/b', 'plain'],
    ['a-b.mount', '[Mount]\nWhat=/dev/vdb\nWhere=/a', 'bad-setting'],
    ['a.path', '[Path]\nPathExists=/a', 'path'],
    ['a.path', '[Path]\nPathExists=a', 'bad-setting'],
    ['a.timer', '[Timer]\nOnCalendar=daily', 'timer'],
    ['a.timer', '[Timer]\nOnCalendar=daily\nOnBootSec=', 'bad-setting'],
    ['a.path', '[Path]\nPathExists=%t/a', 'path'],
    ['a@5.timer', '[Timer]\nOnUnitActiveSec=%imin', 'timer'],
    ['a.socket', '[Socket]\nListenDatagram=53\nAccept=yes', 'bad-setting'],
    ['a.device', '', 'bad-setting'],
    ['a@.service', '[Service]\nExecStart=/bin/app', 'bad-setting'],
  ])('%s %j: %s', (name, text, kind) => {
    expect(read(text, name).kind).toBe(kind)
  })
})

describe('what a unit says of others', () => {
  const relationsOf = (...lines: readonly string[]) => {
    const definition = read(['[Unit]', ...lines, service('ExecStart=/bin/app')].join('\n'), 'a@1.service')
    return definition.kind === 'bad-setting' ? definition : definition.relations
  }

  test('is nothing where it names only what every machine has, or no unit', () => {
    expect(relationsOf('Requires=docker.service, "b.service" c', 'After=network-online.target %n')).toBe(undefined)
  })

  test('has specifiers, templates, and names that some settings had once', () => {
    expect(relationsOf('BindTo=b@%i.service', 'After=b@.service \\\n c.service', 'After=', 'After=d.timer')).toEqual({
      bindsTo: ['b@1.service'],
      after: ['b@1.service', 'c.service', 'd.timer'],
    })
  })
})
