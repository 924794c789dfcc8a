import { expect, test } from '@jest/globals'
import * as seatrial from '../../index.ts'
import { HeldUp } from '../../worlds/held-up.ts'
import { Tally } from '../hunt-tally.ts'
import { type Hit, Hunter } from '../hunter.ts'

const { held, reference, simWorld } = seatrial

const schedule: seatrial.Schedule = {
  ...{ seatrial: 'schedule', version: 1, seed: 1, topology: seatrial.cluster({ both: 3 }) },
  tuning: { ...seatrial.QUICK, settleMs: 60_000 },
  steps: [{ when: { at: 0 }, do: 'ask-reboot', machine: 'm0' }],
}

function* beat(): seatrial.Program<void> {
  for (;;) {
    yield* seatrial.sleep(500)
    yield* seatrial.record({ kind: 'mine.beat' })
  }
}

const beating: seatrial.Platform = {
  ...reference,
  name: 'beating',
  *lockDaemon(context, notices) {
    yield* seatrial.spawn('beat', beat())
    return yield* reference.lockDaemon(context, notices)
  },
}

type Judge = seatrial.Invariant['judge']

const own = (judge: Judge, nature: seatrial.Invariant['nature'] = 'liveness'): seatrial.OwnPromises => ({
  invariants: [{ id: 'beats', promise: 'It beats on.', nature, cases: 'beat', judge }],
})

const settledFor = (events: readonly seatrial.Event[], at = events.at(-1)?.at ?? 0): number =>
  at - (events.find((event) => event.kind === 'phase' && event.phase === 'settle')?.at ?? NaN)

const blunt: Judge = ({ events, endedAt }) =>
  settledFor(events, seatrial.ownEvents(events).at(-1)?.at ?? 0) > 5_000
    ? held(1)
    : seatrial.violated({ says: 'Nothing beats.', at: endedAt, events: [] })

const patient: Judge = (view) => (settledFor(view.events) < 6_000 ? seatrial.undecided('too soon') : blunt(view))

const play = (platform: seatrial.Platform, promises?: seatrial.OwnPromises): seatrial.Tried =>
  seatrial.runTrialNow(simWorld, schedule, platform, promises)

const JUDGES = Object.entries({ undecided: patient, violated: blunt })

test.each(JUDGES)('a liveness promise that is %s at rest is waited for until it holds', (_, judge) => {
  const { judgement, recording } = play(beating, own(judge))
  expect(judgement.verdict).toBe('holds')
  expect(settledFor(recording.events)).toBeLessThan(15_000)
})

test.each(JUDGES)('one that is %s at rest and never holds has all of settleMs, and few looks', (_, judge) => {
  let looks = 0
  const counting: Judge = (view) => {
    looks++
    return judge(view)
  }
  const { judgement, recording } = play(reference, own(counting))
  expect(judgement.verdict).toBe('violated')
  expect(settledFor(recording.events)).toBeCloseTo(60_000)
  expect(recording.events.at(-2)?.kind).toBe('quiet')
  expect(looks).toBeLessThan(12)
})

test('neither one that holds nor a safety promise changes the history', () => {
  for (const promises of [own(() => held(0)), own(patient, 'safety')]) {
    expect(play(beating, promises).recording).toEqual(play(beating).recording)
  }
})

test('its judge is shown the history that there would be if the run ended now', () => {
  const shown: unknown[] = []
  const promises = own(({ events }) => held(shown.push(events)))
  const { events } = play(beating, promises).recording
  expect(shown).toEqual([events, events])
})

test('a trial that is listened to, and begun again, goes the same way', async () => {
  const world: seatrial.World = {
    name: 'sim',
    async run(trial) {
      const recording = await simWorld.run(trial)
      if (trial.heldUp === 0) throw new HeldUp()
      return recording
    },
  }
  const told: seatrial.Event[] = []
  const tried = await seatrial.runTrial(world, schedule, beating, { ...own(blunt), onEvent: (one) => told.push(one) })
  expect(tried.judgement.verdict).toBe('holds')
  expect(tried).toEqual(play(beating, own(blunt)))
  expect(told).toEqual(tried.recording.events)
})

test('a hunt waits for it, and so does the shrinking of a find, which replays', () => {
  const options = { world: simWorld, platform: reference, clock: () => 0, ...own(patient) }
  const hunter = new Hunter(options)
  const hit = hunter.look(schedule, new Tally())
  expect(hit?.invariant).toBe('beats')
  const { minimal } = hunter.shrink(hit as Hit, 'beats')
  expect(minimal.schedule.steps).toEqual([])
  expect(seatrial.runTrialNow(simWorld, minimal.schedule, reference, own(patient)).recording).toEqual(minimal.recording)
})
