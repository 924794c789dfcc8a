// What holds of units that name each other, whatever they say: also where it makes no sense, or goes in circles.

import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { ManagerBench, service } from '../manager-fixture.ts'

const NAMES = ['a.service', 'b.service', 'c.service', 'd.timer'] as const

/** All that a unit does by itself takes less. */
const ENOUGH_MS = 60_000

const name = fc.constantFrom(...NAMES)
const relation = fc.tuple(
  fc.constantFrom(
    ...['Requires', 'Requisite', 'Wants', 'BindsTo', 'PartOf', 'Conflicts', 'Before', 'After', 'After', 'OnFailure'],
    'OnSuccess',
  ),
  name,
)
const about = fc.array(relation, { maxLength: 4 }).map((all) => ['[Unit]', ...all.map((each) => each.join('='))])
const body = fc.record({
  main: fc.constantFrom(
    'app',
    'app',
    'app --stop-ms 700',
    '/bin/true',
    '/bin/false',
    '/bin/sleep 1',
    'app --ignore-term',
  ),
  type: fc.constantFrom('simple', 'oneshot', 'notify'),
  restart: fc.constantFrom('no', 'on-failure'),
})
const file = fc.tuple(about, body).map(([lines, { main, type, restart }]) => {
  const rest = ['TimeoutStartSec=5', 'TimeoutStopSec=3', 'StartLimitInterval=1000000', 'StartLimitBurst=4']
  return [...lines, service(`ExecStart=${main}`, `Type=${type}`, `Restart=${restart}`, ...rest)].join('\n')
})
const timer = about.map((lines) => [...lines, '[Timer]', 'Unit=a.service', 'OnActiveSec=2', ''].join('\n'))

const order = fc.oneof(
  fc.record({ kind: fc.constantFrom('start' as const, 'start' as const, 'stop' as const, 'unload' as const), name }),
  fc.record({ kind: fc.constant('pass' as const), ms: fc.oneof(fc.nat(10), fc.nat(3_000)) }),
)

const EACH_MS = 10

test('they come to rest; nothing runs after all were stopped, and all go', () => {
  fc.assert(
    fc.property(
      fc.tuple(file, file, file, timer),
      fc.array(order, { maxLength: 12 }),
      fc.nat(100),
      (files, all, seed) => {
        const bench = new ManagerBench(3_000, seed)
        const { manager } = bench
        for (const [i, text] of files.entries()) bench.do(manager.load(NAMES[i] as string, text))
        bench.do(manager.reload())
        for (const each of all) {
          if (each.kind === 'pass') bench.pass(each.ms)
          else bench.do(manager[each.kind](each.name))
          bench.pass(EACH_MS)
        }
        bench.pass(ENOUGH_MS)
        const shown = JSON.stringify(manager.units())
        bench.pass(ENOUGH_MS)
        expect(JSON.stringify(manager.units())).toBe(shown)
        for (const each of NAMES) bench.do(manager.unload(each))
        bench.pass(ENOUGH_MS)
        expect([manager.units(), bench.alive.size]).toEqual([[], 0])
      },
    ),
    { numRuns: 300, seed: 1 },
  )
})

test.each(['Requisite', 'Requires'])('a failure for %s= that leads back to itself is said to be endless', (needs) => {
  const bench = new ManagerBench()
  const files = {
    'a.service': `[Unit]\n${needs}=b.service\nAfter=b.service\nOnFailure=c.service\n${service('ExecStart=app')}`,
    'b.service': service('Type=oneshot', 'ExecStart=/bin/false'),
    'c.service': `[Unit]\nWants=a.service\n${service('ExecStart=app')}`,
  }
  for (const [each, text] of Object.entries(files)) bench.do(bench.manager.load(each, text))
  bench.do(bench.manager.reload())
  bench.do(bench.manager.start('a.service'))
  bench.pass(ENOUGH_MS)
  expect(bench.recorded.at(-1)).toMatchObject({
    unit: 'a.service',
    says: 'its OnFailure= leads back to it, and systemd would go round that circle for ever',
  })
  expect(bench.state('c.service')).toBe('loaded active/running')
})

test('a unit that is loaded anew does not end for the one of its name that went before', () => {
  const bench = new ManagerBench()
  const { manager } = bench
  const text = `[Unit]\nOnSuccess=b.service\n${service('ExecStart=app --stop-ms 700')}`
  bench.launch('a.service', text)
  bench.pass(1_000)
  bench.do(manager.unload('a.service'))
  bench.pass(EACH_MS)
  bench.do(manager.reload())
  bench.pass(1_000)
  bench.do(manager.load('b.service', service('ExecStart=app')))
  bench.do(manager.load('a.service', text))
  bench.do(manager.reload())
  bench.pass(1_000)
  expect(bench.state('b.service')).toBe('loaded inactive/dead')
})

test.each(['OnUnitActiveSec', 'OnUnitInactiveSec'])(
  '%s counts from the last try too, where that failed for a dependency',
  (base) => {
    const bench = new ManagerBench()
    bench.launch('b.service', service('ExecStart=/bin/sleep 3'))
    bench.do(
      bench.manager.load(
        'a.service',
        `[Unit]\nRequisite=b.service\nAfter=b.service\n${service('Type=oneshot', 'ExecStart=/bin/sleep 1')}`,
      ),
    )
    bench.launch('a.timer', `[Timer]\nOnActiveSec=1\n${base}=10\n`)
    bench.pass(ENOUGH_MS)
    const refused = { kind: 'unit.failed', unit: 'a.service', result: 'dependency' }
    expect(bench.recorded).toMatchObject(Array.from({ length: 5 }, () => refused))
  },
)

test('units whose stops wait for each other are stopped all the same', () => {
  const bench = new ManagerBench()
  const after = (other: string): string => `[Unit]\nAfter=${other}\nPartOf=${other}\n${service('ExecStart=app')}`
  bench.launch('a.service', after('b.service'))
  bench.pass(1_000)
  bench.launch('b.service', after('a.service'))
  bench.pass(1_000)
  expect(bench.alive.size).toBe(2)
  bench.do(bench.manager.stop('a.service'))
  bench.pass(1_000)
  expect(bench.alive.size).toBe(0)
})
