// When all else is over, an operator stops a unit that another one needs, and looks a while later what became of that. Amid other steps
// such an order is soon overtaken, and nobody can say whether it was obeyed.

import { firstFleetOf } from '../machine/topology.ts'
import { oneOf } from './chance.ts'
import type { Schedule, Step } from './schedule.ts'
import { busyMs } from './workload-arbitrary.ts'

/** A line by which a unit has systemd start others. */
const NEEDS = /^(?:Requires|Wants|BindsTo|OnFailure)=(.*)/gm

export function stoppedAtRest(schedule: Schedule, chance: number): readonly Step[] {
  const { topology, tuning, steps } = schedule
  const started = steps.filter((step) => step.do === 'start-unit')
  const lines = started.flatMap(({ file = '' }) => [...file.matchAll(NEEDS)])
  const needed = started.filter(({ unit }) => lines.some(([, names = '']) => names.split(/\s+/).includes(unit)))
  const [{ unit } = {}, machine] = [oneOf(needed, chance, 100), oneOf(firstFleetOf(topology), chance, 101)]
  if (unit === undefined || machine === undefined || tuning.fleet === undefined) return []
  const laterMs = 5 * tuning.callTimeoutMs + tuning.fleet.agentIntervalMs
  const at = Math.max(0, Math.min(busyMs(schedule), tuning.stormMs - laterMs - 1))
  return [
    { when: { at }, do: 'stop-unit', machine, unit },
    { when: { at: at + laterMs }, do: 'list', machine, what: 'units' },
  ]
}
