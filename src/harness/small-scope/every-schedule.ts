// Every schedule of a few steps on small clusters, the shortest first. Random search finds bugs; this can say that there is none
// of a size.
//
// A step strikes right after any event of the run that it is added to: between two events nothing changes but the time. Two
// things are cut off: a situation that was seen before, since what can follow it was tried there, and machines that are alike
// count as one until a step has told them apart. Both are why it ends.

import type { Units } from '../../actions/unit-pool.ts'
import type { MachineId } from '../../history/event.ts'
import type { Setting } from '../../machine/setting.ts'
import type { MachineSpec, Topology } from '../../machine/topology.ts'
import { namedBy } from '../../schedule/kinds.ts'
import type { Operation, Schedule, Step } from '../../schedule/schedule.ts'
import { BATCH } from '../draws.ts'
import type { Tried } from '../trial.ts'
import { operationsOn } from './operations.ts'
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
   * @param mostSteps of a schedule
   * @param without kinds of step that none has
   * @param first steps with which each begins, and that are not counted
   */
  constructor(
    settings: readonly Setting[],
    units: Units,
    mostSteps: number,
    without: readonly Step['do'][] = [],
    first: readonly Step[] = [],
  ) {
    const clusters = settings.map((setting) => {
      const operations = operationsOn(setting, units.in(setting.topology))
      return new SmallCluster(
        setting,
        operations.filter((operation) => !without.includes(operation.do)),
      )
    })
    this.#schedules = everySchedule(clusters, first, mostSteps, this.covered)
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
  first: readonly Step[],
  mostSteps: number,
  covered: { steps: number; situations: number },
): Generator<Schedule, void, Tried> {
  for (const cluster of clusters) cluster.begin(yield cluster.schedule(first))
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
  readonly #setting: Setting
  readonly #operations: readonly Operation[]
  readonly #alike: readonly (readonly MachineId[])[]
  readonly #seen = new Set<string>()
  #shortest: Begun[] = []

  constructor(setting: Setting, operations: readonly Operation[]) {
    this.#setting = setting
    this.#operations = operations
    this.#alike = alike(setting.topology)
  }

  get situations(): number {
    return this.#seen.size
  }

  schedule(steps: readonly Step[]): Schedule {
    return { seatrial: 'schedule', version: 1, seed: 0, ...this.#setting, steps }
  }

  /** With no step nothing happens: the first one comes at once. */
  begin(untouched: Tried): void {
    this.saw(untouched)
    this.#shortest = [{ steps: untouched.schedule.steps, instants: [0] }]
  }

  /** Those with one step more. */
  *longer(): Generator<Schedule, void, void> {
    const shorter = this.#shortest
    this.#shortest = []
    for (const { steps, instants } of shorter) {
      for (const at of instants) {
        for (const operation of this.#operations) {
          const more: readonly Step[] = [...steps, { when: { at }, ...operation }]
          if (this.#isFirstOfItsKind(more)) yield this.schedule(more)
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

/** The machines that differ in nothing but their names. */
function alike({ machines }: Topology): readonly (readonly MachineId[])[] {
  const traits = ({ id: _, ...rest }: MachineSpec): string => JSON.stringify(rest)
  return [...Map.groupBy(machines, traits).values()].map((same) => same.map(({ id }) => id))
}
