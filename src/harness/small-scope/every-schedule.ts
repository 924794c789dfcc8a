// Every schedule of a few steps on small clusters, the shortest first. Random search finds bugs; this can say that there is none
// of a size.
//
// A step strikes right after any event of the run that it is added to: between two events nothing changes but the time. Two
// things are cut off: a situation that was seen before, since what can follow it was tried there, and machines that are alike
// count as one until a step has told them apart. Both are why it ends.

import type { Units } from '../../actions/unit-pool.ts'
import type { MachineId } from '../../history/event.ts'
import type { MachineSpec } from '../../machine/topology.ts'
import { namedBy } from '../../schedule/kinds.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { followedBy, type Opening } from '../at-work.ts'
import { BATCH } from '../draws.ts'
import type { Tried } from '../trial.ts'
import { type Move, movesOn } from './operations.ts'
import { Situation } from './situation.ts'

/** A schedule that ran, and the instants after its last step at which the cluster was as never before. */
interface Begun {
  readonly steps: readonly Step[]
  readonly instants: readonly number[]
}

/** The schedules in batches, as those that are drawn. What follows depends on how each went, so one thread has them all. */
export class EverySchedule {
  readonly covered = { steps: 0, situations: 0 }
  readonly #schedules: Generator<Schedule, void, Tried>
  #tried: Tried | undefined

  /**
   * @param mostSteps of a schedule, after those of its opening
   * @param without kinds of step that none has
   */
  constructor(openings: readonly Opening[], units: Units, mostSteps: number, without: readonly Step['do'][] = []) {
    const clusters = openings.map((opening) => {
      const moves = movesOn(opening.schedule, units.in(opening.schedule.topology))
      return new SmallCluster(
        opening,
        moves.filter((move) => move.every((operation) => !without.includes(operation.do))),
      )
    })
    this.#schedules = everySchedule(clusters, mostSteps, this.covered)
  }

  /** Whoever takes one says how it went before the next. After the last one there is none. */
  *at(_batch: number): Generator<Schedule, void, void> {
    for (let taken = 0; taken < BATCH; taken++) {
      // the first is asked for, the others are answers
      const next = this.#tried ? this.#schedules.next(this.#tried) : this.#schedules.next()
      if (next.done) return
      yield next.value
    }
  }

  saw(tried: Tried): void {
    this.#tried = tried
  }
}

/**
 * Yields the schedules one by one, and is told how each went.
 * @param covered kept up to date, to be read at any time
 */
function* everySchedule(
  clusters: readonly SmallCluster[],
  mostSteps: number,
  covered: { steps: number; situations: number },
): Generator<Schedule, void, Tried> {
  for (const cluster of clusters) cluster.begin(yield cluster.opening.schedule)
  for (let steps = 1; steps <= mostSteps; steps++) {
    for (const cluster of clusters) {
      for (const schedule of cluster.longer()) {
        cluster.saw(yield schedule)
        covered.situations = clusters.reduce((sum, each) => sum + each.situations, 0)
      }
    }
    covered.steps = steps
  }
}

class SmallCluster {
  readonly opening: Opening
  readonly #moves: readonly Move[]
  readonly #alike: readonly (readonly MachineId[])[]
  readonly #seen = new Set<string>()
  #shortest: Begun[] = []

  constructor(opening: Opening, moves: readonly Move[]) {
    this.opening = opening
    this.#moves = moves
    this.#alike = alike(opening)
  }

  get situations(): number {
    return this.#seen.size
  }

  /** After the opening nothing happens: the first step comes at once. */
  begin(untouched: Tried): void {
    const { schedule, readyAt } = this.opening
    // no step strikes while its units start, so those situations are still to be tried
    if (readyAt === 0) this.saw(untouched)
    this.#shortest = [{ steps: schedule.steps, instants: [readyAt] }]
  }

  /** Those with one step more. */
  *longer(): Generator<Schedule, void, void> {
    const shorter = this.#shortest
    this.#shortest = []
    for (const { steps, instants } of shorter) {
      for (const at of instants) {
        for (const move of this.#moves) {
          const longer = followedBy({ ...this.opening.schedule, steps }, at, move)
          if (this.#isFirstOfItsKind(longer.steps)) yield longer
        }
      }
    }
  }

  saw({ schedule: { steps }, recording: { events } }: Tried): void {
    const situation = new Situation(steps)
    const instants: number[] = []
    const last = steps.at(-1)?.when
    const from = last && 'at' in last ? last.at : 0
    let began: number | undefined
    for (const [index, event] of events.entries()) {
      if (event.kind === 'phase' && event.phase === 'heal') break
      if (event.kind === 'phase' && event.phase === 'storm') began = event.at
      situation.see(event)
      if (began === undefined || events[index + 1]?.at === event.at) continue
      const at = event.at - began + 1
      if (at <= from) continue
      const { text } = situation
      if (this.#seen.has(text)) continue
      this.#seen.add(text)
      instants.push(at)
    }
    if (instants.length > 0) this.#shortest.push({ steps, instants })
  }

  /** Of machines that are alike those are named first that come first. */
  #isFirstOfItsKind(steps: readonly Step[]): boolean {
    const named = new Set<MachineId>()
    return steps.every((step) => {
      for (const id of namedBy(step)) named.add(id)
      return this.#alike.every((ids) =>
        ids.every((id, index) => !named.has(id) || ids.slice(0, index).every((one) => named.has(one))),
      )
    })
  }
}

/** The machines that differ in nothing but their names. Once units are placed, those that run some differ. */
function alike({ schedule, readyAt }: Opening): readonly (readonly MachineId[])[] {
  const machines = schedule.topology.machines.filter(({ fleet }) => readyAt === 0 || fleet === undefined)
  const traits = ({ id: _, ...rest }: MachineSpec): string => JSON.stringify(rest)
  return [...Map.groupBy(machines, traits).values()].map((same) => same.map(({ id }) => id))
}
