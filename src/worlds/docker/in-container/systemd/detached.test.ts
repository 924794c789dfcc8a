import { expect, test } from '@jest/globals'
import { DetachedContainers } from './detached.ts'

function bench() {
  const told: string[] = []
  const containers = new DetachedContainers('m0', (fact) =>
    told.push(`${fact.unit} ${'code' in fact ? `ended ${fact.code}` : 'detached'}`),
  )
  /** A unit that began to start at 10 ms, and still does unless it is said when it was done. */
  const unit = (name: string, text: string, doneAt?: number): void =>
    containers.hearUnit(name, text, {
      ActiveState: doneAt === undefined ? 'activating' : 'active',
      ...{ InactiveExitTimestamp: 10_000, ActiveEnterTimestamp: (doneAt ?? 0) * 1_000 },
    })
  const engine = (at: number, action: string, more: Record<string, string> = {}): void =>
    containers.hearEngine({ action, id: 'c1', at, attributes: { name: 'shop-2', image: 'nginx', ...more } })
  return { told, unit, engine, containers }
}

test.each<[string, readonly (readonly [string, string, number?])[], string | undefined]>([
  ['the only one that starts', [['a.service', '/opt/up']], 'a.service'],
  ['one whose start is heard to be over first', [['a.service', '/opt/up', 30]], 'a.service'],
  ['none whose start was over', [['a.service', 'docker run -d nginx', 15]], undefined],
  [
    'the one that names the image',
    [
      ['a.service', '/opt/up'],
      ['b.service', 'docker run -d nginx'],
    ],
    'b.service',
  ],
  [
    'the one that names the container',
    [
      ['a.service', '--name=shop-2 nginx'],
      ['b.service', 'nginx'],
    ],
    'a.service',
  ],
  [
    'the instance in its name',
    [
      ['shop@1.service', 'nginx'],
      ['shop@2.service', 'nginx'],
    ],
    'shop@2.service',
  ],
  [
    'none of two that may have',
    [
      ['a.service', '/opt/up'],
      ['b.service', '/opt/up'],
    ],
    undefined,
  ],
])('a container is detached by %s', (_, units, expected) => {
  const { told, unit, engine } = bench()
  for (const [name, text, doneAt] of units) unit(name, text, doneAt)
  engine(20, 'start')
  expect(told).toEqual(expected === undefined ? [] : [`${expected} detached`])
})

test('it stays that unit’s when its engine starts it again, and an end that was asked for is not told', () => {
  const { told, unit, engine } = bench()
  unit('a.service', '', 30)
  engine(20, 'start')
  engine(40, 'kill', { signal: '1' })
  engine(50, 'die', { exitCode: '3' })
  engine(60, 'start')
  engine(70, 'kill', { signal: '15' })
  engine(80, 'die', { exitCode: '143' })
  expect(told).toEqual(['a.service detached', 'a.service ended 3', 'a.service detached'])
})

test('one that a client is attached to is not detached, whoever starts beside it', () => {
  const { told, unit, engine } = bench()
  unit('a.service', 'nginx')
  engine(19, 'attach')
  engine(20, 'start')
  engine(30, 'die', { exitCode: '1' })
  expect(told).toEqual([])
})

test("a container is that of a forking service's command while that is at work, not before or after", () => {
  const { unit, engine, containers } = bench()
  unit('a.service', '/opt/up')
  engine(25, 'start')
  for (const [index, SubState] of ['start-pre', 'start', 'start-post', 'exited'].entries())
    containers.hearUnit('a.service', '/opt/up', { SubState, StateChangeTimestamp: 10_000 * (index + 1) }, 'forking')
  expect([15, 25, 35].map((at) => containers.mainAt('c1', at))).toEqual([undefined, 'a.service', undefined])
})
