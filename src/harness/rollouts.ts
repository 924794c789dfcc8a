// The first question about a policy is whether it is safe when nothing goes wrong: all units are up, and every machine has to reboot.
// The second is whether it still is while one machine is away. Drawn schedules seldom ask either, since they start a few units and
// disturb them at once.

import { reboots } from '../actions/ask-reboot.ts'
import { firstFleetOf, type Topology } from '../machine/topology.ts'
import { ownSettings } from '../schedule/arbitrary.ts'
import { numbersFrom, pickingBy } from '../schedule/chance.ts'
import { withFleetTimesIfNeeded } from '../schedule/fleet-arbitrary.ts'
import { upMsOf } from '../schedule/own-times.ts'
import type { Operation, Schedule } from '../schedule/schedule.ts'
import { atWork, type AtWorkOptions, bare, followedBy, type Opening, whenWindowsOpen } from './at-work.ts'
import { firstReleaseToAll } from './release-to-all.ts'

/** A machine is away for as long as so many reboots take, at most. */
const LONGEST_OUTAGE = 8

/** Of a cluster of one's own. There are none where clusters are drawn, or where somebody has asked for few steps. */
export class Rollouts {
  /** Without any fault. */
  readonly plain: readonly Schedule[]
  readonly #openings: readonly Opening[]
  readonly #ways: readonly (readonly Operation[])[]
  readonly #without: readonly Operation['do'][]

  constructor(options: AtWorkOptions) {
    const { topology, maxSteps, without = [] } = options
    const [setting] =
      topology && maxSteps === undefined ? ownSettings(topology, options).map(withFleetTimesIfNeeded) : []
    this.#without = without
    this.#openings = setting ? whenWindowsOpen(atWork(setting, options) ?? bare(setting, options)) : []
    this.#ways = (setting ? waysToReboot(setting.topology) : []).filter(
      (way) => way.length > 0 && way.every((operation) => !without.includes(operation.do)),
    )
    this.plain = this.#ways.flatMap((way) =>
      this.#openings.map(({ schedule, readyAt }) => followedBy(schedule, readyAt, way)),
    )
  }

  /** A machine for units is out, from just before the rollout or from within it. Undefined: no units are up, or no such fault is allowed. */
  withOutage(seed: number): Schedule | undefined {
    const next = numbersFrom(seed)
    const pick = pickingBy(next)
    const [opening, way] = [pick(this.#openings), this.#ways[0]]
    if (opening === undefined || way === undefined || opening.readyAt === 0) return undefined
    const { schedule, readyAt } = opening
    const [machine, rebootMs] = [pick(firstFleetOf(schedule.topology)), upMsOf(schedule)]
    const outage =
      machine === undefined ? undefined : pick(this.#outagesOf(machine, 1 + next(LONGEST_OUTAGE * rebootMs)))
    if (outage === undefined) return undefined
    const rollout = followedBy({ ...schedule, seed }, readyAt + schedule.tuning.callTimeoutMs, way)
    return followedBy(rollout, readyAt + next(2) * next(2 * rebootMs), [outage])
  }

  #outagesOf(machine: string, forMs: number): readonly Operation[] {
    const all: readonly Operation[] = [
      { do: 'power-cut', machine, forMs },
      { do: 'hang', machine, forMs },
      { do: 'cut', machine, forMs, direction: 'both' },
    ]
    return all.filter((fault) => !this.#without.includes(fault.do))
  }
}

/** All at once is the worst that a release may come to, and so it is first. */
const waysToReboot = (topology: Topology): readonly (readonly Operation[])[] => [
  reboots(topology).map((machine) => ({ do: 'ask-reboot', machine })),
  firstReleaseToAll(topology),
]
