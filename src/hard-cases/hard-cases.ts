// Schedules that once went wrong, in the reference or in a judge. Many are seldom drawn, since three or four things have to meet in
// them, and each takes milliseconds to play. Another program has the same traps, and so has the next version of this one: a hunt plays
// them between what it draws, as a fuzzer does its corpus.

import { oddTimesIn } from '../machine/odd-times.ts'
import { hasFleet, hasUpdates, type MachineSpec } from '../machine/topology.ts'
import { QUICK } from '../machine/tuning.ts'
import type { DrawnFleet, DrawnUpdates, Pace, ScheduleOptions } from '../schedule/arbitrary.ts'
import { scattered } from '../schedule/chance.ts'
import { excusing } from '../schedule/fleet-arbitrary.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { unitsNamedIn } from '../schedule/with-units.ts'
import { allHardCases } from './files.ts'

/** One of so many schedules is a hard case, until each has been played as it was found. */
const AT_FIRST_ONE_IN = 8

/** From then on they get other latencies, and far fewer places. */
const LATER_ONE_IN = 32

/** Those of one hunt. */
export class HardCases {
  readonly #options: ScheduleOptions
  /** Short hunts from different seeds begin with different ones. */
  readonly #first: number
  #fitting: readonly Schedule[] | undefined

  constructor(options: ScheduleOptions, seed: number) {
    this.#options = options
    this.#first = scattered(seed)
  }

  /**
   * Undefined: what was drawn keeps its place.
   * @param place among the schedules of the hunt, from 0
   * @param seed of what was drawn there
   */
  at(place: number, seed: number): Schedule | undefined {
    if (place % AT_FIRST_ONE_IN !== 0 || isOnesOwn(this.#options)) return undefined
    const cases = (this.#fitting ??= fittingHardCases(this.#options))
    const isAgain = place >= AT_FIRST_ONE_IN * cases.length
    const turn = place / (isAgain ? LATER_ONE_IN : AT_FIRST_ONE_IN)
    const found = Number.isInteger(turn) ? cases[(this.#first + turn) % cases.length] : undefined
    return found && isAgain ? { ...found, seed } : found
  }
}

/** Those that a hunt with these options may play, as it plays them. */
export const fittingHardCases = (options: ScheduleOptions): readonly Schedule[] =>
  allHardCases()
    .filter((each) => fits(each, options))
    .map(asDrawn)

/** What its file says of it was about another program. Its units need not run, like all that are drawn. */
export function asDrawn({ name: _, about: __, expect: ___, ...schedule }: Schedule): Schedule {
  return excusing(schedule, unitsNamedIn(schedule))
}

const isOnesOwn = ({ topology, tuning, units, maxSteps }: ScheduleOptions): boolean =>
  (topology ?? tuning ?? units ?? maxSteps) !== undefined

/** Whether a hunt with these options may draw such a schedule. */
function fits(schedule: Schedule, { pace = 'mixed', updates, fleet, turns, without = [] }: ScheduleOptions): boolean {
  const { topology, steps } = schedule
  return (
    hasPace(schedule, pace) &&
    isAsked(updates, hasUpdates(topology)) &&
    isAsked(fleet, hasFleet(topology)) &&
    (turns === true || !topology.machines.some(takesTurns)) &&
    !steps.some((step) => without.includes(step.do))
  )
}

const hasPace = ({ tuning }: Schedule, pace: Pace): boolean =>
  pace === 'mixed' || (oddTimesIn(tuning).length === 0 && (tuning.bootMs === QUICK.bootMs) === (pace === 'quick'))

const isAsked = (asked: DrawnUpdates | DrawnFleet | undefined, has: boolean): boolean =>
  asked !== (has ? 'never' : 'always')

const takesTurns = ({ soakMs, after, bootMs }: MachineSpec): boolean => (soakMs ?? after ?? bootMs) !== undefined
