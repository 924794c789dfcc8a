import { expect, test } from '@jest/globals'
import { bootGood, cluster, expectTrial, type Platform, QUICK, reboot, receive, reference } from '../index.ts'
import { type OwnPromises, runTrialNow, type Schedule, simWorld, undecided, violatedBy } from '../index.ts'

const lockless: Platform = {
  ...reference,
  *lockDaemon(context, notices) {
    if (!(yield* bootGood(notices))) yield* receive(notices)
    yield* reboot(context, null)
  },
}
const asking = (...machines: string[]): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed: 1, topology: cluster({ both: 3 }), tuning: QUICK },
  steps: machines.map((machine) => ({ when: { at: 0 }, do: 'ask-reboot', machine })),
})
const trial = expectTrial(lockless)
const options = { except: ['reboot-holds-lock'], out: '\0' }

test('a promise that is excepted fails no test, and is not said to hold', async () => {
  expect(violatedBy(runTrialNow(simWorld, asking('m0'), lockless).judgement)).toEqual(options.except)
  await trial.toHoldOn(asking('m0'), options)
  const { judgement } = runTrialNow(simWorld, asking('m0'), lockless, { except: options.except })
  expect(judgement.invariants.map(({ id }) => id)).not.toContain('reboot-holds-lock')
})

test('all others are judged, and the report says what is not', () =>
  expect(trial.toHoldOn(asking('m0', 'm1'), options)).rejects.toThrow(
    /below the majority.* Not judged, as asked: reboot-holds-lock/,
  ))

test.each([
  [{ except: ['back-off'] }, 'did you mean "backs-off"'],
  [{ except: 'backs-off' as never }, 'except is "backs-off", expected a list'],
  [{ except: ['no-crash'] }, 'no-crash cannot be left out'],
  [{ except: ['backs-off'], invariant: 'backs-off' }, 'is looked for, and in except'],
])('%j is refused', (given, why) => expect(trial.toHold(given)).rejects.toThrow(why))

test('no run waits for a liveness promise that is excepted', () => {
  const never = {
    id: 'never',
    promise: 'It comes.',
    nature: 'liveness',
    cases: 'run',
    judge: () => undecided('not yet'),
  } as const
  const endWith = (own: OwnPromises) => runTrialNow(simWorld, asking('m0'), reference, own).recording.endedAt
  expect(endWith({ invariants: [never], except: ['never'] })).toBe(endWith({}))
})
