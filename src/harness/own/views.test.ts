import { expect, test } from '@jest/globals'
import * as seatrial from '../../index.ts'

const schedule = (): seatrial.Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed: 1, topology: seatrial.cluster({ both: 3 }), tuning: seatrial.QUICK },
  steps: ['m0', 'm1'].map((machine) => ({ when: { at: 0 }, do: 'ask-reboot', machine })),
})

const promise = (id: string, judge: seatrial.Invariant['judge']): seatrial.Invariant => ({
  ...{ id, promise: 'It is.', nature: 'safety', cases: 'reboot', judge },
})

/** Its verdict says all that it has seen. */
const witness = promise('witness', ({ events, reboots, versions, topology }) =>
  seatrial.undecided(JSON.stringify([events, reboots, [...versions], topology])),
)

function played(change: (view: seatrial.View) => unknown): seatrial.Tried {
  const met = (view: seatrial.View): undefined => void change(view)
  const invariants = [promise('first', (view) => met(view) ?? seatrial.held(1)), witness]
  const own = { invariants, goals: [{ id: 'g', says: 'It is.', met }] }
  return seatrial.runTrialNow(seatrial.simWorld, schedule(), seatrial.reference, own)
}

const open = <T>(list: readonly T[] | undefined): T[] => list as T[]

test.each<[string, (view: seatrial.View) => unknown]>([
  ['its reboots', ({ reboots }) => open(reboots).shift()],
  ['its events', ({ events }) => open(events).splice(0)],
  ['an event', ({ events }) => Object.assign(events[0] ?? {}, { at: 7 })],
  ['the holders of a lock', ({ versions }) => open(versions.get('')?.[0]?.semaphore?.holders).push('m9')],
  ['its machines', ({ topology }) => open(topology.machines).pop()],
])('a judge or a goal that changes %s changes nothing for others', (_, change) => {
  expect(played(change)).toEqual(played(() => {}))
})

test('a judge of one’s own sees what the built-in ones see', () => {
  const invariants = seatrial.invariants.map((each) => ({ ...each, id: `own-${each.id}` }))
  const { judgement } = seatrial.runTrialNow(seatrial.simWorld, schedule(), seatrial.reference, { invariants })
  const verdicts = judgement.invariants.map(({ verdict }) => verdict)
  expect(verdicts.slice(invariants.length)).toEqual(verdicts.slice(0, invariants.length))
})
