import { expect, test } from '@jest/globals'
import type { Event } from '../../history/event.ts'
import { QUICK, QUICK_FLEET, REALISTIC, REALISTIC_FLEET } from '../../machine/tuning.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { minimise } from './minimise.ts'

const onOneMachine = (steps: Schedule['steps'], tuning: Schedule['tuning'] = QUICK): Schedule => ({
  seatrial: 'schedule',
  version: 1,
  seed: 0,
  topology: cluster({ both: 1 }),
  tuning,
  steps,
})

function shrunkStormMs(stormMs: number, keepTopology: boolean): number {
  const find = onOneMachine([], { ...QUICK, stormMs })
  return minimise(find, ({ tuning }) => tuning.stormMs > 64_000, { keepTopology }).schedule.tuning.stormMs
}

test.each([83_400, 120_000])('a storm of %d ms that has to be long ends at the same round time', (stormMs) => {
  expect(shrunkStormMs(stormMs, false)).toBe(70_000)
})

test.each([1_882_686, 2_500_000])(
  'at the times of production one of %d ms ends at a multiple of the usual',
  (stormMs) => {
    const find = onOneMachine([], { ...REALISTIC, stormMs })
    const { schedule } = minimise(find, ({ tuning }) => tuning.stormMs > 1_000_000, { keepTopology: false })
    expect(schedule.tuning.stormMs).toBe(2 * REALISTIC.stormMs)
  },
)

test.each([
  ['slow orders', 'orderMs', { orderMs: 10 }],
  ['small pages', 'pageKeys', { pageKeys: 5 }],
] as const)('a find that needs %s keeps those alone, at the quick pace', (_, name, kept) => {
  const plain = onOneMachine([], { ...REALISTIC, fleet: { ...REALISTIC_FLEET, orderMs: 50, pageKeys: 5 } })
  const machines = plain.topology.machines.map((spec) => ({ ...spec, fleet: { metadata: {} } }))
  const fails = ({ tuning }: Schedule): boolean => tuning.fleet?.[name] !== undefined
  const { schedule } = minimise({ ...plain, topology: { machines } }, fails, { keepTopology: false })
  expect(schedule.tuning.fleet).toEqual({ ...QUICK_FLEET, ...kept })
})

test('the storm of a cluster of one’s own stays as it is', () => {
  expect(shrunkStormMs(83_400, true)).toBe(83_400)
})

test('a time ends at the least that its kind of step takes, so that the file of the find opens', () => {
  const steps = [{ when: { at: 0 }, do: 'set-clock', machine: 'm0', skewMs: 7_200_000, forMs: 1_000 }] as const
  const find = onOneMachine(steps)
  const { schedule } = minimise(find, (each) => each.steps.some((step) => 'skewMs' in step && step.skewMs > 0), {
    keepTopology: true,
  })
  expect(schedule.steps).toMatchObject([{ skewMs: 5_000 }])
})

test('an odd time gives way to the event of one’s own that the step has to meet', () => {
  const steps = [{ when: { at: 1_347 }, do: 'ask-reboot', machine: 'm0' }] as const
  const find = onOneMachine(steps)
  const events = [
    { kind: 'phase', phase: 'storm', at: 1_000 },
    { kind: 'mine.elected', own: true, source: 'm0.1', at: 2_345 },
    { kind: 'step.applied', step: 1, at: 2_347 },
  ] as unknown as Event[]
  const fails = (each: Schedule): boolean =>
    each.steps.some(({ when }) => ('at' in when ? when.at === 1_347 : when.on === 'own:mine.elected'))
  const { schedule } = minimise(find, fails, { keepTopology: true, history: () => events })
  expect(schedule.steps).toMatchObject([{ when: { on: 'own:mine.elected', plusMs: 0 } }])
})
