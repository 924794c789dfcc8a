import { expect, test } from '@jest/globals'
import { Quiescence } from '../harness/quiescence.ts'
import { runStep } from '../harness/step-runner.ts'
import { Storm } from '../harness/storm.ts'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { QUICK, REALISTIC } from '../machine/tuning.ts'
import { virtualRunner } from '../runtime/virtual.ts'
import { RandomStream } from '../runtime/random.ts'
import { cluster } from '../schedule/arbitrary.ts'
import type { Schedule, Step } from '../schedule/schedule.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'

const schedule = (...steps: readonly Step[]): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed: 1 },
  ...{ topology: cluster({ members: 3, workers: 1 }), tuning: QUICK, steps },
})

const stall: Step = { when: { at: 0 }, do: 'stall-fsync', machine: 'm0', forMs: 4_000 }

test('the member reads what it has, and confirms nothing until its disk goes on', () => {
  const ask: Step = { when: { at: 0 }, do: 'ask-reboot', machine: 'm3' }
  const { recording, judgement } = runTrialNow(simWorld, schedule(ask, stall), reference)
  expect(judgement.verdict).toBe('holds')
  const seen = recording.events.flatMap((event) => (event.kind === 'step.witnessed' ? [event.evidence] : []))
  expect(seen).toEqual([
    'a read that etcd on m0 must have confirmed does not answer',
    'a read that etcd on m0 must have confirmed answers',
  ])
})

/** What was seen of the stall, which is the last step. */
function witnessed(members: number, ...steps: readonly Step[]): readonly string[] {
  const played = { ...schedule(...steps), topology: cluster({ members, workers: 1 }) }
  const { recording, judgement } = runTrialNow(simWorld, played, reference)
  expect(judgement.verdict).toBe('holds')
  return recording.events.flatMap((event) =>
    event.kind === 'step.witnessed' && event.step === steps.length ? [`${event.verdict}: ${event.evidence}`] : [],
  )
}

test.each([1, 2])(
  'it is seen in a store of %d, where no other member can confirm anything without this one',
  (members) => {
    expect(witnessed(members, stall)).toEqual([expect.stringMatching(/^seen: /), expect.stringMatching(/^seen: /)])
  },
)

test.each([2, 3])('it proves nothing in a store of %d that has no majority anyway, and says why', (members) => {
  const kills = ['m1', 'm2']
    .slice(0, members - 1)
    .map((machine): Step => ({ when: { at: 0 }, do: 'kill-member', machine, forMs: 60_000 }))
  const moot = 'moot: etcd on m0 confirms no read, but the store has no majority that would'
  expect(witnessed(members, ...kills, { ...stall, when: { at: 1_000 } })).toEqual([
    moot,
    expect.stringMatching(/^seen: /),
  ])
})

test.each([43_500, 45_000, 47_000])(
  'a majority that comes back while its end is looked for, after %d ms without power, proves nothing against it',
  (forMs) => {
    const steps: readonly Step[] = [
      { when: { at: 0 }, do: 'stall-fsync', machine: 'm0', forMs: 9_000 },
      { when: { at: 0 }, do: 'kill-member', machine: 'm2', forMs: 200_000 },
      { when: { at: 3_000 }, do: 'power-cut', machine: 'm1', forMs },
    ]
    const late = { ...schedule(...steps), topology: cluster({ both: 3 }), tuning: REALISTIC }
    expect(runTrialNow(simWorld, late, reference).judgement.verdict).toBe('holds')
  },
)

test('a world that cannot do it says so, and the step is skipped', () => {
  const { kernel, timers } = virtualRunner()
  const facts: unknown[] = []
  const written = schedule(stall)
  const storm = new Storm(written, new Quiescence(written))
  const host = {
    name: 'conductor',
    random: new RandomStream(1, 'conductor'),
    ports: {
      world: (request: unknown, reply: { answer(value: unknown): void }): void => {
        if ((request as { kind: string }).kind === 'stall-fsync') reply.answer('no such disks')
      },
    },
    record: (fact: unknown) => void facts.push(fact),
    crashed: (_: string, error: unknown) => {
      throw error
    },
    frozen: false,
  }
  kernel.start('step', host, runStep(storm, stall, 1))
  timers.advance(1_000)
  expect(facts).toEqual([
    { kind: 'step.skipped', step: 1, does: 'stall the disk under etcd on m0 for 4 s', why: 'no such disks' },
  ])
  expect(storm.targets.size).toBe(0)
})
