// The best schedule so far, and what becomes of proposals. One that is simpler and still fails takes its place.

import type { Event } from '../../history/event.ts'
import { type MachineSpec, membersOf } from '../../machine/topology.ts'
import { namedBy, placeOf, renamed } from '../../schedule/kinds.ts'
import { type Schedule, type Step, stepProblems, stepSchema, placeOfTrigger } from '../../schedule/schedule.ts'
import { settingProblems } from '../../schedule/setting-schema.ts'
import { delayOf, isSimpler, MOST_PLAIN_SEED, simplestFirst, textOf } from './order.ts'

/** Tried in place of a drawn seed. */
export const PLAIN_SEEDS = Array.from({ length: MOST_PLAIN_SEED + 1 }, (_, seed) => seed)

export interface SearchOptions {
  /** True: the cluster is somebody's own, and its machines keep their names. */
  readonly keepTopology: boolean
  /** No cluster with fewer members will do. */
  readonly leastMembers: number
  readonly maxRuns: number
  readonly stop: (best: Schedule) => boolean
  readonly history: () => readonly Event[]
  readonly brokeAt: () => number
}

export class Search {
  best: Schedule
  /** Of the best schedule; empty where the caller does not tell. */
  history: readonly Event[]
  /** When the promise broke in it. */
  brokeAt: number
  #isNormal = false
  readonly #fails: (candidate: Schedule) => boolean
  readonly #options: SearchOptions
  /** How many were run, and those that did not fail: they are not run again. */
  #tried = { runs: 0, passed: new Set<string>() }

  constructor(schedule: Schedule, fails: (candidate: Schedule) => boolean, options: SearchOptions) {
    this.best = schedule
    this.history = options.history()
    this.brokeAt = options.brokeAt()
    this.#fails = fails
    this.#options = options
  }

  /** A search that begins with another schedule, which has just failed. The two have their runs in common. */
  from(schedule: Schedule): Search {
    const other = new Search(schedule, this.#fails, this.#options)
    other.#tried = this.#tried
    return other
  }

  get runs(): number {
    return this.#tried.runs
  }

  get spent(): boolean {
    return this.runs >= this.#options.maxRuns || this.#options.stop(this.best)
  }

  /**
   * Takes the candidate if it is simpler and still fails, in its normal form if that does. Latencies hang on the names of machines: a
   * find that hangs on them stays as it was drawn, until it has lost enough.
   */
  try(candidate: Schedule): boolean {
    if (this.spent) return false
    const normal = inNormalForm(candidate, this.#options.keepTopology)
    if (this.#take(normal)) {
      this.#isNormal = true
      return true
    }
    return !this.#isNormal && this.#take(candidate)
  }

  #take(candidate: Schedule): boolean {
    return isSimpler(candidate, this.best) && this.#takeIfFails(candidate)
  }

  #takeIfFails(candidate: Schedule): boolean {
    const text = textOf(candidate)
    const { passed } = this.#tried
    if (passed.has(text) || this.spent || this.#hasTooFewMembers(candidate) || !isValid(candidate)) return false
    this.#tried.runs++
    if (!this.#fails(candidate)) {
      passed.add(text)
      return false
    }
    this.best = candidate
    this.history = this.#options.history()
    this.brokeAt = this.#options.brokeAt()
    return true
  }

  /** Takes the simplest of them that fails, if it is simpler. No more than so many are looked at. */
  trySimplest(candidates: readonly Schedule[], most: number): boolean {
    const first = this.#inOrder(candidates).take(most)
    return this.#takeFirst(first.filter((each) => isSimpler(each, this.best)))
  }

  /** The same, but any will do that has no more steps: finds that go on from the same schedule end in the same one. */
  startOver(candidates: readonly Schedule[], most: number): boolean {
    const short = candidates.filter(({ steps }) => steps.length <= this.best.steps.length)
    return this.#takeFirst(this.#inOrder(short).take(most))
  }

  /** A search that begins with the first of them that fails, however many steps that has; undefined: none does. */
  fromFirstOf(candidates: readonly Schedule[]): Search | undefined {
    const other = this.from(this.best)
    return other.#takeFirst(candidates.values().map((each) => inNormalForm(each, this.#options.keepTopology)))
      ? other
      : undefined
  }

  /** Each once. */
  *#inOrder(candidates: readonly Schedule[]): Generator<Schedule, void, void> {
    const texts = new Set<string>()
    for (const each of simplestFirst(candidates.map((one) => inNormalForm(one, this.#options.keepTopology)))) {
      const text = textOf(each)
      if (texts.has(text)) continue
      texts.add(text)
      yield each
    }
  }

  #takeFirst(normal: IteratorObject<Schedule>): boolean {
    const isTaken = normal.some((candidate) => this.#takeIfFails(candidate))
    this.#isNormal ||= isTaken
    return isTaken
  }

  /** Takes other steps if they fail, with this seed or a plain one: fewer steps may need other latencies. */
  trySteps(steps: readonly Step[]): boolean {
    return [this.best.seed, ...PLAIN_SEEDS].some((seed) => this.try({ ...this.best, seed, steps }))
  }

  /** Takes the first of these in place of a step. Steps may stand elsewhere afterwards. */
  tryInstead(step: Step, others: readonly Step[]): boolean {
    const index = this.best.steps.indexOf(step)
    return index !== -1 && others.some((other) => this.try({ ...this.best, steps: this.best.steps.with(index, other) }))
  }

  #hasTooFewMembers({ topology }: Schedule): boolean {
    const { keepTopology, leastMembers } = this.#options
    return !keepTopology && membersOf(topology).length < Math.min(leastMembers, membersOf(this.best.topology).length)
  }

  trySeeds(): boolean {
    return PLAIN_SEEDS.some((seed) => this.try({ ...this.best, seed }))
  }
}

/** Whoever opens the file of a find has to be able to play it. */
const isValid = (schedule: Schedule): boolean =>
  settingProblems(schedule).length === 0 &&
  schedule.steps.every(
    (step) => stepSchema.safeParse(step).success && stepProblems(step, schedule.topology).length === 0,
  )

/**
 * Steps stand in the order of their instants, and machines are called m0, m1, … in the order in which the steps name them first,
 * then in the topology's. Steps that people take in turn keep their order.
 */
function inNormalForm(schedule: Schedule, keepTopology: boolean): Schedule {
  const steps = schedule.inTurn ? schedule.steps : schedule.steps.toSorted(earlierFirst)
  if (keepTopology) return { ...schedule, steps }
  const { machines } = schedule.topology
  const order = [...new Set([...steps.flatMap(namedBy), ...machines.map(({ id }) => id)])]
  const names = new Map(order.map((id, index) => [id, `m${index}`]))
  return {
    ...schedule,
    topology: {
      machines: order.flatMap((id) => {
        const machine = machines.find((each) => each.id === id)
        return machine ? [called(machine, names)] : []
      }),
    },
    steps: steps.map((step) => renamed(step, names)),
  }
}

/** The machine under its new name, which knows others by theirs. */
function called(machine: MachineSpec, names: ReadonlyMap<string, string>): MachineSpec {
  const to = (id: string): string => names.get(id) ?? id
  const { id, after, fleet } = machine
  return {
    ...machine,
    id: to(id),
    ...(after && { after: after.map(to).toSorted() }),
    ...(fleet?.id !== undefined && { fleet: { ...fleet, id: to(fleet.id) } }),
  }
}

function earlierFirst(one: Step, other: Step): number {
  const [a, b] = [one.when, other.when]
  if ('at' in a !== 'at' in b) return 'at' in a ? -1 : 1
  if ('on' in a && 'on' in b && a.on !== b.on) return placeOfTrigger(a.on) - placeOfTrigger(b.on)
  return delayOf(a) - delayOf(b) || placeOf(one.do) - placeOf(other.do)
}
