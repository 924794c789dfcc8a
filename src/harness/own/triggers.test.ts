import { expect, test } from '@jest/globals'
import * as seatrial from '../../index.ts'
import { describeStep } from '../../schedule/words.ts'

const { reference, simWorld } = seatrial

function* beat(everyMs: number): seatrial.Program<void> {
  for (;;) {
    yield* seatrial.sleep(everyMs)
    yield* seatrial.record({ kind: 'mine.beat', machine: 'whoever' })
  }
}

const beating: seatrial.Platform = {
  ...reference,
  name: 'beating',
  *lockDaemon(context, notices) {
    yield* seatrial.spawn('beat', beat(context.spec.id === 'm1' ? 3_000 : 2_500))
    return yield* reference.lockDaemon(context, notices)
  },
}

const hanging = (when: object): seatrial.Schedule =>
  seatrial.parseSchedule(
    JSON.stringify({
      ...{ seatrial: 'schedule', version: 1, seed: 1, topology: seatrial.cluster({ both: 3 }), tuning: seatrial.QUICK },
      steps: [
        { when, do: 'hang', machine: 'm1', forMs: 1_000 },
        { when: { at: 10_000 }, do: 'wait' },
      ],
    }),
  )

test("a step waits for an event of one's own on the machine that records it, whomever that names", () => {
  const schedule = hanging({ on: 'own:mine.beat', machine: 'm1', nth: 2, plusMs: 7 })
  const { events } = seatrial.runTrialNow(simWorld, schedule, beating).recording
  const [, second] = seatrial.ownEvents(events).filter(({ source }) => source === 'm1.1')
  expect(events.find(({ kind }) => kind === 'step.applied')?.at).toBeCloseTo(Number(second?.at) + 7)
  expect(schedule.steps.map(describeStep)[0]).toMatch(/^7 ms after m1 records mine.beat for the 2nd time: /)
})

test('a run whose one fault waits for a misspelt kind does not hold', () => {
  const { judgement } = seatrial.runTrialNow(simWorld, hanging({ on: 'own:mine.baet', plusMs: 0 }), beating)
  expect(judgement.verdict).toBe('undecided')
})

test.each(['mine.beat', 'lock.grnted', 'own:'])('%s is refused, with what may stand there', (on) => {
  expect(() => hanging({ on, plusMs: 0 })).toThrow(/lock\.granted.*own:KIND/)
})
