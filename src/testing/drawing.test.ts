import { afterEach, beforeEach, expect, jest, test } from '@jest/globals'
import fc from 'fast-check'
import { z } from 'zod'
import * as seatrial from '../index.ts'

const { cluster, reference, scheduleArbitrary, simWorld } = seatrial

const warnings: string[] = []
beforeEach(() => {
  warnings.length = 0
  jest.spyOn(process, 'emitWarning').mockImplementation((says) => void warnings.push(String(says)))
})
afterEach(() => void jest.restoreAllMocks())

const trial = seatrial.expectTrial(reference)
const budget = { world: simWorld, platform: reference, seed: 1, maxRuns: 1, maxMs: 1, clock: () => 0 }
const hunt = (options: object) => seatrial.hunt({ ...budget, ...options })

test.each<[unknown, string]>([
  [{ member: 3, workers: 2 }, 'there is no option member, did you mean "members"?'],
  [{ etcd: 3 }, 'there is no option etcd, expected both, members, workers'],
  [{ both: NaN }, 'cluster: counts.both is NaN'],
  [3, 'cluster: counts is 3'],
])('cluster(%j) is refused', (counts, says) => expect(() => cluster(counts as object)).toThrow(says))

test.each<[object, number, readonly string[]]>([
  [{ workers: 0 }, 0, []],
  [{ both: 3, name: 'mine', worker: 'an image' }, 3, []],
  [{ etcd: 3, workers: 2 }, 2, ['cluster: etcd counts no machines, expected both, members, workers']],
])('cluster(%j) has the machines that it had in the first release', (counts, machines, warned) => {
  expect(cluster(counts).machines).toHaveLength(machines)
  expect(warnings).toEqual(warned)
})

test.each<[object, string]>([
  [{ update: 'always' }, 'there is no option update, did you mean "updates"?'],
  [{ fault: [] }, 'there is no option fault, did you mean "faults"?'],
  [{ updates: true }, 'options.updates is true, expected one of "never"'],
  [{ pace: 'fast' }, 'options.pace is "fast"'],
  [{ without: ['powercut'] }, 'options.without[0] is "powercut"'],
  [{ maxSteps: 3 }, 'options.maxSteps is 3, expected a whole number, 4 or more'],
  [{ topology: { machines: [] } }, 'options.topology has no machines'],
])('nothing is drawn with %j', (options, says) => {
  expect(() => scheduleArbitrary(options)).toThrow(says)
  expect(() => hunt(options)).toThrow(says)
})

test.each([{ runs: 0 }, { runs: -1 }, { runs: '' }, { maxSteps: 0 }, { maxSteps: 4.5 }])(
  'a test with %j is refused',
  (options) => expect(trial.toHold(options as object)).rejects.toThrow(/^options\.(?:runs|maxSteps) is /),
)

test('the fewest steps that may be asked for are drawn', () =>
  expect(fc.sample(scheduleArbitrary({ maxSteps: 4 }), { seed: 1, numRuns: 10 })).toHaveLength(10))

test('what a program of the first release may have said is taken, with a warning', () => {
  hunt({ maxRuns: 0 })
  scheduleArbitrary({ pace: 'quick', faults: [{ do: 'hang' }] } as object)
  expect(warnings).toEqual([expect.stringContaining('maxRuns is 0'), expect.stringContaining('faults is left out')])
})

const action = (name: string) =>
  seatrial.defineAction({
    do: name,
    schema: z.strictObject({ do: z.literal(name) }),
    arbitrary: () => fc.constant({ do: name }),
    words: () => name,
    *apply() {
      yield* seatrial.record({ kind: 'mine.note' })
      return { outcome: 'ok', detail: '' }
    },
  })

const plain = { pace: 'quick', updates: 'never', fleet: 'never' } as const
const kindsIn = (schedules: readonly seatrial.Schedule[]): readonly string[] =>
  schedules.flatMap(({ steps }) => steps.map((step) => step.do))

test('kinds of one’s own are drawn by whoever is given them', () => {
  const drawn = scheduleArbitrary({ ...plain, actions: [action('first')] })
  expect(kindsIn(fc.sample(drawn, { seed: 1, numRuns: 200 }))).toContain('first')

  const tried: seatrial.Schedule[] = []
  const onTrial = (schedule: seatrial.Schedule): void => void tried.push(schedule)
  const stop = (): boolean => kindsIn(tried).includes('second')
  Array.from(seatrial.hunt({ ...budget, ...plain, maxRuns: 200, actions: [action('second')], onTrial, stop }))
  expect(kindsIn(tried)).toContain('second')
}, 60_000)

test('the types know of kinds and events of one’s own', async () => {
  const actions = [action('third')]
  const noted: seatrial.Goal = { id: 'noted', says: 'It is.', met: ({ events }) => seatrial.ownEvents(events)[0] }
  const setting = { topology: cluster({ both: 1 }), tuning: seatrial.QUICK }
  await trial.toHoldOn(
    {
      ...{ seatrial: 'schedule', version: 1, seed: 1, ...setting, expect: { violated: [], goals: ['noted'] } },
      steps: [{ when: { at: 0 }, do: 'third' }],
    },
    { actions, goals: [noted], out: '\0' },
  )
  await trial.toHold({ ...plain, runs: 1, actions, without: ['third'], out: '\0' })
})
