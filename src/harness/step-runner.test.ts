import { expect, test } from '@jest/globals'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import type { Step } from '../schedule/schedule.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { runTrialNow } from './trial.ts'

function trial(steps: readonly Step[]) {
  const topology = cluster({ both: 3 })
  return runTrialNow(simWorld, { seatrial: 'schedule', version: 1, seed: 1, topology, tuning: QUICK, steps }, reference)
}

/** What became of each step, in order: `applied`, or why it was skipped. */
function play(...steps: readonly Step[]): readonly string[] {
  const { recording, judgement } = trial(steps)
  expect(judgement.verdict).toBe('holds')
  return steps.map((_, index) => {
    const told = recording.events.find(
      (event) => (event.kind === 'step.applied' || event.kind === 'step.skipped') && event.step === index + 1,
    )
    return told?.kind === 'step.skipped' ? told.why : told ? 'applied' : 'never told'
  })
}

const hang = (at: number, machine: string): Step => ({ when: { at }, do: 'hang', machine, forMs: 1_000 })

test('one thing is under one fault at a time, and free for the next once that has ended', () => {
  expect(play(hang(0, 'm0'), hang(500, 'm0'), hang(500, 'm1'), hang(2_500, 'm0'))).toEqual([
    'applied',
    'step 1 has hold of m0',
    'applied',
    'applied',
  ])
})

test('a step whose trigger never comes is skipped, and is not waited for', () => {
  const step: Step = { when: { on: 'reboot.started', plusMs: 0 }, do: 'unlock', machine: 'm0' }
  expect(play(step, hang(0, 'm1'))).toEqual(['its trigger did not come', 'applied'])
})

test('an unlock says so where there was nothing to free', () => {
  const steps: Step[] = [
    { when: { at: 0 }, do: 'ask-reboot', machine: 'm1' },
    { when: { on: 'lock.granted', plusMs: 0 }, do: 'unlock', machine: 'm0' },
    { when: { on: 'reboot.started', plusMs: 50 }, do: 'unlock', machine: 'm1' },
  ]
  const answers = trial(steps).recording.events.filter((event) => event.kind === 'operator.answered')
  const said = (step: number) => answers.find((answer) => answer.step === step)?.detail
  expect(said(2)).toMatch(/^nothing to free: m0 /)
  expect(said(3)).toMatch(/^as of revision/)
})

test('a step waits for the first event of its machine, and then for its delay', () => {
  const step: Step = { when: { on: 'reboot.started', machine: 'm1', plusMs: 50 }, do: 'unlock', machine: 'm1' }
  expect(play({ when: { at: 0 }, do: 'ask-reboot', machine: 'm1' }, step)).toEqual(['applied', 'applied'])
})
