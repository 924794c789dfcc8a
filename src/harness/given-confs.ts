// What the steps of operators configure machines with, as the judge reads it.

import type { GivenConf } from '../invariants/history/expected.ts'
import { plainConf } from '../invariants/rules/plain-conf.ts'
import type { Schedule, Step } from '../schedule/schedule.ts'

/** By the step's number. A machine whose disk is replaced forgets what it was given, and of such nothing is said. */
export function givenConfs(steps: Schedule['steps']): ReadonlyMap<number, GivenConf> {
  const replaced = new Set(steps.flatMap((step) => (step.do === 'replace-machine' ? [step.machine] : [])))
  return new Map(
    steps.flatMap((step, index) => {
      if (step.do !== 'configure') return []
      const conf = replaced.has(step.machine) ? undefined : confOf(step)
      return [[index + 1, { machine: step.machine, conf, isSound: step.text === undefined }] as const]
    }),
  )
}

const confOf = ({ channel, strategy, window, text }: Extract<Step, { readonly do: 'configure' }>): GivenConf['conf'] =>
  text === undefined ? { channel, strategy, window } : plainConf(text)
