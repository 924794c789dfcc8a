// An operator looks at the cluster when something has just happened to it, as people do (see late-changes-arbitrary.ts).

import { LISTS } from '../actions/list.ts'
import { firstFleetOf } from '../machine/topology.ts'
import { numbersFrom, pickingBy } from './chance.ts'
import { delayed } from './releases-arbitrary.ts'
import type { Schedule, Step } from './schedule.ts'

const LOOKS = 3

/** Some of the steps are followed by a list: while a fault lasts or as it ends, and mostly through the machine that it struck. */
export function looked({ topology, tuning: { callTimeoutMs }, steps }: Schedule, chance: number): readonly Step[] {
  const below = numbersFrom(chance + 90)
  const pick = pickingBy(below)
  const machines = firstFleetOf(topology)
  const faults = steps.filter((step) => 'forMs' in step)
  return Array.from({ length: LOOKS }).flatMap((_, index): readonly Step[] => {
    const [step, what] = [pick(index === 0 || faults.length === 0 ? steps : faults), pick(LISTS)]
    if (step === undefined || what === undefined) return []
    const own = 'machine' in step && below(4) > 0 ? machines.find((id) => id === step.machine) : undefined
    const machine = own ?? pick(machines)
    const lastsMs = ('forMs' in step ? step.forMs : undefined) ?? 0
    const laterMs = pick([below(callTimeoutMs), below(lastsMs), lastsMs + below(callTimeoutMs)]) ?? 0
    return machine === undefined ? [] : [{ when: delayed(step.when, laterMs), do: 'list', machine, what }]
  })
}
