import { expect, test } from '@jest/globals'
import { REALISTIC } from '../../machine/tuning.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { minimise } from './minimise.ts'

const hang = (at: number, forMs: number): Step => ({ when: { at }, do: 'hang', machine: 'm0', forMs })
const ask = (at: number): Step => ({ when: { at }, do: 'ask-reboot', machine: 'm0' })

/** @param fails told when the hang begins and ends, and when the reboot is asked for */
function shrunk(steps: readonly Step[], fails: (from: number, until: number, asked: number) => boolean) {
  const setting = { topology: cluster({ both: 1 }), tuning: REALISTIC }
  const find: Schedule = { seatrial: 'schedule', version: 1, seed: 0, ...setting, steps }
  const isBroken = (each: Schedule): boolean => {
    const fault = each.steps.find((step) => step.do === 'hang')
    const asked = each.steps.find((step) => step.do === 'ask-reboot')
    if (!(fault && 'at' in fault.when && asked && 'at' in asked.when)) return false
    return fails(fault.when.at, fault.when.at + fault.forMs, asked.when.at)
  }
  return minimise(find, isBroken, { keepTopology: true }).schedule.steps
}

test.each([375_000, 41_337])('steps that have to meet come to the beginning together, from %d ms', (at) => {
  const steps = shrunk([hang(at, 5_000), ask(at + 20)], (from, _, asked) => asked - from === 20)
  expect(steps).toEqual([hang(0, 5_000), ask(20)])
})

test.each([231_465, 780_117])('a fault of %d ms gets shorter though a step has to follow its end', (forMs) => {
  const fails = (from: number, until: number, asked: number) => until - from > 30_000 && asked === until
  expect(shrunk([hang(0, forMs), ask(forMs)], fails)).toEqual([hang(0, 50_000), ask(50_000)])
})
