// Files of zincati that look right and are not.

import { describe, expect, test } from '@jest/globals'
import { configured } from '../configuration.ts'
import type { MachineSpec } from '../topology.ts'
import { checkConfig } from './check.ts'
import { isFault } from './checked.ts'
import { isOfZincati } from './kind.ts'

const SPEC: MachineSpec = { id: 'm0', roles: ['worker'], group: 'app', strategy: 'etcd-lock', channel: 'stable' }

const remarksOn = (text: string) => checkConfig([{ kind: 'zincati', name: '55.toml', text }])[0]?.remarks ?? []
const faults = (text: string) =>
  remarksOn(text)
    .filter(isFault)
    .map(({ line, says, remedy = '' }) => `${line} ${says} → ${remedy}`)

const asking = (url: string): string => `[updates]\nstrategy = "fleet_lock"\nfleet_lock.base_url = "${url}"\n`
const WINDOW = `[updates]\nstrategy = "periodic"\n[[updates.periodic.window]]
days = ["Sat"]\nstart_time = "22:30"\nlength_minutes = 60\n`

test.each([
  ['[identity]\ngroup = "worker_nodes"', /^2 .*does not start → write group = "worker-nodes"$/],
  ['[updates]\nstrategy = "marker_file"', /^2 .*only proposed.*0\.0\.30.*does not start/],
  [`${WINDOW}time_zone = "Europe/Berlin"`, /^7 .*passes over → move it below \[updates\.periodic\]$/],
  [`${WINDOW}timezone = "Europe/Berlin"`, /^7 .* → write time_zone below \[updates\.periodic\]$/],
  [`${WINDOW}periodic.time_zone = "Europe/Berlin"`, /^7 .*below \[updates\.periodic\]$/],
  [`${WINDOW}enabled = false`, /^7 .* → move it below \[updates\]$/],
  [asking('http://a/fleetlock'), /^3 .*"fleetlock".* → write base_url = "http:\/\/a\/fleetlock\/"$/],
  [asking('http://a/${group}'), /^3 .* → write base_url = "http:\/\/a\/\$\{group\}\/"$/],
  [asking('http://a:3333/v1/pre-reboot'), /^3 .* → write base_url = "http:\/\/a:3333\/"$/],
  [asking('http://a/b/v1/'), /^3 .* → write base_url = "http:\/\/a\/b\/"$/],
  [asking('http://a:33333333/'), /^3 .*URL: zincati does not start/],
  [asking('http://${HOST}:${PORT}/'), /^3 .*URL: zincati does not start/],
  [asking('http://${HOST}/'), /^3 has \$\{HOST\}.*does not fill in/],
])('%j is told', (text, says) => expect(faults(text)).toEqual([expect.stringMatching(says)]))

test.each([
  '[identity]\ngroup = ""',
  '[identity]\ngroup = "eu-1.Web"',
  `${WINDOW}comment = "ours"`,
  ...['http://a', 'https://[::1]:3333/b/', 'http://${stream}.a/${group}/', 'http://a/b/v1', 'http://a/?b=c'].map(
    asking,
  ),
])('%j is as it is written', (text) => expect(faults(text)).toEqual([]))

test('a fixed id is worth knowing, and right for one machine', () =>
  expect(remarksOn(`identity.node_uuid = "${'a'.repeat(32)}"\n${asking('http://a/')}`)).toMatchObject([
    { line: 1, nature: 'note', says: expect.stringContaining('share one slot') },
  ]))

test.each([
  ['root/usr/lib', 'root/etc'],
  ['usr/lib', 'run'],
  ['/run/media/a/usr/lib', '/run/media/a/etc'],
  ['/usr/src/a/run', '/usr/src/a/etc'],
])('a file below %s is masked by that below %s', (lower, upper) => {
  const [masked = '', read = ''] = [lower, upper].map((folder) => `${folder}/zincati/config.d/55.toml`)
  const [checked] = checkConfig([
    { kind: 'zincati', name: read, text: '' },
    { kind: 'zincati', name: masked, text: 'updates.enabled = false' },
  ])
  expect(checked).toMatchObject({ rows: [], remarks: [{ file: masked, nature: 'note' }] })
})

describe('a machine of a trial', () => {
  test.each([
    'updates.strategy = "immediate"',
    '# ours\n"updates" . strategy = "immediate"',
    'updates = { strategy = "immediate" }',
    '[ updates ]\nstrategy = "immediate"',
  ])('goes by %j', (text) => expect(configured(SPEC, text).spec.strategy).toBe('reboot'))

  test.each(['agent_ttl=30s', 'updates=off', '# updates.strategy = "immediate"'])('does not take %j for TOML', (text) =>
    expect(isOfZincati(text)).toBe(false),
  )

  test.each([asking('http://a/fleetlock'), `${WINDOW}time_zone = "UTC"`])(
    'has no doubt about %j in its history, which is played again to the byte',
    (text) => expect(configured(SPEC, text).remarks?.filter((each) => each.startsWith('line')) ?? []).toEqual([]),
  )
})
