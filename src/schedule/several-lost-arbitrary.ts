// Two or three machines die within a session's lifetime of each other, as those of one rack do, and stay dead until the rest has got over
// it. Faults that are drawn one by one seldom last so long together, and never with nothing else going wrong.

import { ENSEMBLE_NAMES } from '../actions/ensemble-arbitrary.ts'
import type { MachineId } from '../history/event.ts'
import { firstFleetOf, majorityOf, membersOf, type Topology } from '../machine/topology.ts'
import { fleetAtRestMs, gotOverMs, leaseMs } from '../machine/tuning.ts'
import { below, inTurn, numbersFrom, scattered } from './chance.ts'
import type { Schedule, Step } from './schedule.ts'

/** Of the calm days on clusters that can spare two machines. */
const ONE_IN = 2

const MOST_LOST = 3

const PLAIN_FILE = '[Service]\nExecStart=/usr/bin/app\n'

/**
 * What follows the opening of a calm day; undefined: it is not this schedule's turn. The storm becomes as long as it needs.
 * @param mayAddUnits true: the first machines each get a plain unit to lose; else the opening stays
 */
export function asSeveralLost(schedule: Schedule, mayAddUnits: boolean): Schedule | undefined {
  const { topology, tuning } = schedule
  const chance = scattered(schedule.seed)
  if (below(ONE_IN, chance, 200) !== 0) return undefined
  const next = numbersFrom(chance + 201)
  const machines = firstFleetOf(topology).slice(0, mayAddUnits ? ENSEMBLE_NAMES.length : undefined)
  const lost = spared(topology, inTurn(machines, chance, 202)).slice(0, 2 + next(MOST_LOST - 1))
  const opening = mayAddUnits ? oneEach(machines) : schedule.steps
  if (lost.length < 2 || opening.length === 0) return undefined

  const [from, apartMs] = [fleetAtRestMs(tuning), leaseMs(tuning, tuning.fleet?.ttlSeconds)]
  const until = from + apartMs + gotOverMs(tuning)
  const deaths = lost.map((machine): Step => {
    const at = from + (next(2) === 0 ? 0 : next(apartMs))
    return { when: { at }, do: next(2) === 0 ? 'power-cut' : 'hang', machine, forMs: until - at }
  })
  const stormMs = Math.max(tuning.stormMs, until)
  return { ...schedule, tuning: { ...tuning, stormMs }, steps: [...opening, ...deaths] }
}

/** The first of them that leave a machine with fleet, and the store its majority. */
function spared(topology: Topology, machines: readonly MachineId[]): readonly MachineId[] {
  const members = membersOf(topology)
  let spareMembers = members.length - majorityOf(members.length)
  return machines.filter((id) => !members.includes(id) || spareMembers-- > 0).slice(0, machines.length - 1)
}

/** The engine gives each unit to the first of the machines that have the fewest. */
const oneEach = (machines: readonly MachineId[]): readonly Step[] =>
  ENSEMBLE_NAMES.flatMap((unit, index) => {
    const machine = machines[index]
    return machine === undefined ? [] : { when: { at: 0 }, do: 'start-unit', machine, unit, file: PLAIN_FILE }
  })
