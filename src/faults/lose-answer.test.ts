import { expect, test } from '@jest/globals'
import { runTrialNow } from '../harness/trial.ts'
import type { Event } from '../history/event.ts'
import { reference } from '../machine/reference.ts'
import type { Topology } from '../machine/topology.ts'
import { QUICK, QUICK_UPDATES, type Tuning } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import { fleetTimes } from '../schedule/fleet-arbitrary.ts'
import type { Step } from '../schedule/schedule.ts'
import { describeOperation } from '../schedule/words.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { type LoseAnswer, loseAnswerFault } from './lose-answer.ts'

const topology = cluster({ members: 3, workers: 1 })
const ask: Step = { when: { at: 0 }, do: 'ask-reboot', machine: 'm3' }
const worker = (more: object): Topology => ({
  machines: topology.machines.map((spec) => (spec.id === 'm3' ? { ...spec, ...more } : spec)),
})

function trial(
  lose: Omit<LoseAnswer, 'do' | 'machine'>,
  machines = topology,
  tuning: Tuning = QUICK,
  at = 0,
  then = ask,
): readonly Event[] {
  const steps: readonly Step[] = [{ when: { at }, do: 'lose-answer', machine: 'm3', ...lose }, then]
  const schedule = { ...({ seatrial: 'schedule', version: 1, seed: 1 } as const), topology: machines, tuning, steps }
  const { recording, judgement } = runTrialNow(simWorld, schedule, reference)
  expect(judgement.verdict).toBe('holds')
  const seen = recording.events.flatMap((event) => (event.kind === 'step.witnessed' ? [event.verdict] : []))
  expect(seen).toEqual(['seen', 'seen'])
  return recording.events
}

const lostIn = (events: readonly Event[]) =>
  events.flatMap((event) => (event.kind === 'answer.lost' ? [`${event.call}: ${event.applied}`] : []))

const SEMAPHORE = 'coreos.com/updateengine/rebootlock/groups/app/semaphore'

test.each([
  ['was done', true, 2],
  ['never arrived', false, 0],
] as const)('one write ends in unknown, which %s', (_, applied, base) => {
  const events = trial({ calls: 'writes', applied, count: 1, forMs: 2_000 })
  expect(lostIn(events)).toEqual([`txn of ${SEMAPHORE}: ${applied}`])
  const outcomes = events.flatMap((event) => (event.kind === 'lock.attempt-ended' ? [event.outcome] : []))
  expect(outcomes).toEqual(['unknown', 'ok', 'ok'])
  // the next attempt finds what the first has left
  expect(events.filter((event) => event.kind === 'lock.attempt')[1]).toMatchObject({ base })
})

test('one that is refused is known to have failed', () => {
  const events = trial({ calls: 'writes', applied: false, refused: true, count: 1, forMs: 2_000 })
  expect(events.filter(({ kind }) => kind === 'answer.lost')).toMatchObject([{ applied: false, refused: true }])
  const outcomes = events.flatMap((event) => (event.kind === 'lock.attempt-ended' ? [event.outcome] : []))
  expect(outcomes).toEqual(['fail', 'ok', 'ok'])
})

test('a disk that refuses its writes is seen to, and to take them again', () => {
  const lose = { calls: 'disk', applied: false, refused: true, forMs: 2_000 } as const
  const events = trial(lose, worker({ channel: 'alpha' }), QUICK_UPDATES, 0, { ...ask, when: { at: 3_000 } })
  expect(events.filter(({ kind }) => kind === 'step.witnessed')).toMatchObject([
    { verdict: 'seen', evidence: expect.stringContaining('input/output error') },
    { verdict: 'seen', evidence: expect.stringContaining('answered') },
  ])
})

test('a slow disk keeps its writer waiting, and the write stands', () => {
  const configure: Step = { when: { at: 1_100 }, do: 'configure', machine: 'm3', strategy: 'off' }
  const slow = { calls: 'disk', applied: true, heldMs: 300, count: 1, forMs: 3_000 } as const
  const events = trial(slow, worker({ channel: 'alpha' }), QUICK_UPDATES, 1_000, configure)
  const [held, answered] = ['answer.lost', 'operator.answered'].map((kind) => events.find((each) => each.kind === kind))
  expect(held).toMatchObject({ call: 'write of the file update.conf', heldMs: 300 })
  expect(answered).toMatchObject({ outcome: 'ok' })
  expect(Math.floor((answered!.at - held!.at) / 100) * 100).toBe(300)
})

test('a message to the update server is refused with a status, as by a proxy', () => {
  const lose = { calls: 'requests', applied: false, refused: true, forMs: 2_000 } as const
  const events = trial(lose, worker({ channel: 'alpha' }), QUICK_UPDATES, 0, { ...ask, when: { at: 3_000 } })
  const checks = events.flatMap((event) => (event.kind === 'update.checked' ? [event.why ?? event.result] : []))
  expect(checks).toContain('HTTP status 502')
  expect(checks.at(-1)).not.toBe('HTTP status 502')
})

test.each([
  ['on its way there', false, 300],
  ['on its way back', true, 0],
])('one that is held up %s is answered all the same', (_, applied, doneAfterMs) => {
  const events = trial({ calls: 'writes', applied, heldMs: 300, count: 1, forMs: 2_000 })
  const [asked, done, ended] = ['lock.attempt', 'store.put', 'lock.attempt-ended'].map((kind) =>
    events.find((event) => event.kind === kind),
  )
  expect(events.filter(({ kind }) => kind === 'answer.lost')).toMatchObject([{ applied, heldMs: 300 }])
  expect(ended).toMatchObject({ outcome: 'ok' })
  expect([done, ended].map((event) => Math.floor((event!.at - asked!.at) / 100) * 100)).toEqual([doneAfterMs, 300])
})

test('one that is held up for too long is given up in time, and arrives', () => {
  const events = trial({ calls: 'writes', applied: false, heldMs: 1_020, count: 1, forMs: 2_000 })
  const [asked, ended] = ['lock.attempt', 'lock.attempt-ended'].map((kind) =>
    events.find((event) => event.kind === kind),
  )
  expect(ended).toMatchObject({ outcome: 'unknown', at: asked!.at + QUICK.callTimeoutMs })
  expect(events.find(({ kind }) => kind === 'store.put')!.at - asked!.at).toBeLessThan(1_050)
})

test('one that comes late finds that its machine has gone on', () => {
  const events = trial({ calls: 'writes', applied: true, lateMs: 300, count: 1, forMs: 2_000 })
  expect(lostIn(events)).toEqual([`txn of ${SEMAPHORE}: true`])
  const attempts = events.filter((event) => event.kind === 'lock.attempt')
  expect(attempts[1]).toMatchObject({ base: 0 }) // where it was done at once, there is something by then
  expect(attempts[1]!.at - attempts[0]!.at).toBeLessThan(300)
})

test('a read is lost, too, and so is a request to a server', () => {
  expect(lostIn(trial({ calls: 'reads', applied: false, count: 1, forMs: 2_000 }))).toEqual([
    `range of ${SEMAPHORE}: false`,
  ])
  const asks = worker({ strategy: 'fleetlock' })
  expect(lostIn(trial({ calls: 'requests', applied: true, count: 2, forMs: 2_000 }, asks))).toEqual([
    'POST /v1/pre-reboot: true',
    'POST /v1/pre-reboot: true',
  ])
})

test('keep-alives that nobody simulated one by one are lost as others are', () => {
  const events = trial(
    { calls: 'writes', applied: false, forMs: 12_000 },
    worker({ fleet: { metadata: {} }, strategy: 'off' }),
    fleetTimes(QUICK),
    10_000,
  )
  expect(lostIn(events)).toContain('lease-keep-alive: false')
  expect(events.some((event) => event.kind === 'fleet.fenced' && event.machine === 'm3')).toBe(true)
})

test('a lossy link takes some calls, and lets others through', () => {
  const [idle, lose] = [
    worker({ fleet: { metadata: {} }, strategy: 'off' }),
    { calls: 'writes', applied: false, forMs: 12_000 } as const,
  ]
  const [some, all] = [{ ...lose, oneIn: 4 }, lose].map((each) => trial(each, idle, fleetTimes(QUICK), 1_000))
  expect(lostIn(some!)).toContain('lease-keep-alive: false')
  expect([some!, all!].map((events) => events.some(({ kind }) => kind === 'fleet.fenced'))).toEqual([false, true])
})

test.each([true, false])('a write to the disk ends in unknown (applied: %s)', (applied) => {
  const events = trial(
    { calls: 'disk', applied, count: 1, forMs: 3_000 },
    worker({ channel: 'alpha' }),
    QUICK_UPDATES,
    1_000,
    { when: { at: 1_100 }, do: 'configure', machine: 'm3', strategy: 'off' },
  )
  expect(lostIn(events)).toEqual([`write of the file update.conf: ${applied}`])
  // the machine finds out which it was
  expect(events.find(({ kind }) => kind === 'operator.answered')).toMatchObject({ outcome: applied ? 'ok' : 'fail' })
})

test('it says what is lost, and of whom', () => {
  const step: LoseAnswer = { do: 'lose-answer', machine: 'm1', calls: 'writes', applied: true, count: 1, forMs: 1 }
  expect(describeOperation(step)).toContain("lose the answer to m1's next write to the store")
  expect(loseAnswerFault.words({ ...step, applied: false, count: 2 })).toBe("lose m1's next 2 writes to the store")
  expect(loseAnswerFault.words({ ...step, calls: 'reads', count: undefined })).toBe(
    "lose the answers to m1's reads of the store",
  )
  expect(loseAnswerFault.words({ ...step, lateMs: 40 })).toBe(
    "lose the answer to m1's next write to the store, and do it 40 ms later",
  )
  expect(loseAnswerFault.words({ ...step, calls: 'disk', applied: false, oneIn: 3, count: undefined })).toBe(
    "lose one in 3 of m1's writes to its disk",
  )
  const held = { ...step, heldMs: 40 }
  expect(loseAnswerFault.words(held)).toBe("hold up the answer to m1's next write to the store by 40 ms")
  expect(loseAnswerFault.notApplicable?.({ ...held, lateMs: 5 }, topology)).toMatch(
    /expected neither lateMs nor refused/,
  )
  expect(loseAnswerFault.notApplicable?.({ ...held, calls: 'disk', applied: false }, topology)).toMatch(
    /expected no heldMs/,
  )
  const refused = { ...step, applied: false, refused: true } as const
  expect(loseAnswerFault.words(refused)).toBe("refuse m1's next write to the store")
  expect(loseAnswerFault.notApplicable?.({ ...refused, applied: true }, topology)).toMatch(/expected applied: false/)
  expect(loseAnswerFault.notApplicable?.({ ...refused, calls: 'disk' }, topology)).toMatch(/update/)
  expect(loseAnswerFault.notApplicable?.({ ...step, calls: 'disk', lateMs: 5 }, topology)).toMatch(/expected no lateMs/)
  expect(loseAnswerFault.notApplicable?.({ ...step, machine: 'm3', calls: 'requests' }, topology)).toBe(
    '"m3" asks neither a FleetLock nor an update server',
  )
})
