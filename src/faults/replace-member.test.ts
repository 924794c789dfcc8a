import { expect, test } from '@jest/globals'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { ok } from '../runtime/operation.ts'
import { cluster } from '../schedule/arbitrary.ts'
import { parseSchedule } from '../schedule/codec.ts'
import type { Schedule, Step } from '../schedule/schedule.ts'
import { STORE_PORT } from '../store/contract.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { WORLD_PORT } from '../worlds/world.ts'
import { takenIn } from './replace-member.ts'
import { witnessed } from './witness-fixture.ts'

const schedule = (members: number, ...steps: readonly Step[]): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed: 1 },
  ...{ topology: cluster({ both: members }), tuning: { ...QUICK, stormMs: 60_000 }, steps },
})

function played(...steps: readonly Step[]) {
  const { recording, judgement } = runTrialNow(simWorld, schedule(3, ...steps), reference)
  expect(judgement.verdict).toBe('holds')
  return recording.events
}

const replace = (machine: string, at: number): Step => ({ when: { at }, do: 'replace-member', machine, forMs: 2_000 })

test('the member is gone until an operator has replaced it, and the machine reboots as ever after', () => {
  const events = played(replace('m0', 0), { when: { at: 2_500 }, do: 'ask-reboot', machine: 'm0' })
  expect(events.flatMap((event) => (event.kind === 'step.witnessed' ? [event.evidence] : []))).toEqual([
    'etcd on m0 does not answer',
    'etcd on m0 answers',
  ])
  expect(events.some((event) => event.kind === 'reboot.started' && event.machine === 'm0')).toBe(true)
})

test('two members are not lost at once', () => {
  const events = played(replace('m0', 0), replace('m1', 500))
  expect(events.find((event) => event.kind === 'step.skipped')).toMatchObject({
    step: 2,
    why: 'step 1 has hold of the disk of a member',
  })
})

test('for as long as there is no majority to take it in, nothing else befalls it', () => {
  const gone = ['m1', 'm2'].map((machine): Step => ({ when: { at: 0 }, do: 'kill-member', machine, forMs: 40_000 }))
  const events = played(replace('m0', 0), ...gone, { when: { at: 38_000 }, do: 'hang', machine: 'm0', forMs: 1_000 })
  expect(events.find((event) => event.kind === 'step.skipped')).toMatchObject({ step: 4 })
  const ended = events.find((event) => event.kind === 'step.witnessed' && event.step === 1 && event.what === 'end')
  expect(ended).toMatchObject({ verdict: 'seen' })
  expect(ended?.at).toBeGreaterThan(40_000)
})

test('it needs others that are a majority', () => {
  expect(() => parseSchedule(JSON.stringify(schedule(2, replace('m0', 0))))).toThrow('no majority')
})

test.each([
  [45, 'seen'],
  [Infinity, 'unseen'],
])('a new member that a busy host takes %d s to start is %s', (seconds, verdict) => {
  const [seen] = witnessed(takenIn('etcd on m0', 'm0', QUICK), (clock) => ({
    [STORE_PORT]: (_, reply) => reply.answer(ok({ revision: 1 })),
    [WORLD_PORT]: (_, reply) => reply.answer(clock() < 1_000 * seconds ? 'silent' : 'answers'),
  }))
  expect(seen).toBe(verdict)
})
