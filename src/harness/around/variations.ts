// One change of a schedule: a step comes at another moment, lasts longer, strikes elsewhere, twice or not at all, or has company.

import type { RandomStream } from '../../runtime/random.ts'
import { isFault, movedTo } from '../../schedule/kinds.ts'
import { delayed } from '../../schedule/releases-arbitrary.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { type Moments, oneOf } from './moments.ts'

/** What a change may draw from. */
export interface Means {
  readonly random: RandomStream
  /** Of the run of the schedule that is changed, or of one much like it. */
  readonly moments: Moments
  /** Steps that were drawn for its cluster, as a hunt draws them. */
  readonly others: readonly Step[]
}

/** What stands in the place of a step: nothing, one or two. */
type Change = (step: Step, schedule: Schedule, means: Means) => readonly Step[]

const nudged: Change = (step, { tuning }, { random }) => {
  const offMs = oneOf([5, 50, tuning.callTimeoutMs], random) ?? 0
  const by = random.between(-offMs, offMs)
  return [{ ...step, when: delayed(step.when, Math.max(by, -('at' in step.when ? step.when.at : step.when.plusMs))) }]
}

const atAnotherMoment: Change = (step, _, { random, moments }) => [{ ...step, when: { at: moments.draw(random).at } }]

const longerOrShorter: Change = (step, _, { random }) =>
  'forMs' in step && step.forMs !== undefined
    ? [{ ...step, forMs: Math.max(1, Math.round((step.forMs * random.between(25, 250)) / 100)) }]
    : [step]

const elsewhere: Change = (step, { topology }, { random }) => [
  movedTo(step, oneOf(topology.machines, random)?.id ?? '', topology),
]

const twice: Change = (step, schedule, means) => [
  step,
  ...atAnotherMoment(step, schedule, means).flatMap((again) =>
    means.random.below(2) === 0 ? again : elsewhere(again, schedule, means),
  ),
]

const dropped: Change = () => []

/** A fault for a fault and an action for an action, on the same machine where that can be. */
const exchanged: Change = (step, { topology }, { random, others }) => {
  const alike = others.filter((each) => isFault(each) === isFault(step))
  const other = { ...(oneOf(alike, random) ?? step), when: step.when }
  return ['machine' in step && step.machine !== undefined ? movedTo(other, step.machine, topology) : other]
}

/** One more step, at a moment of the run and mostly on the machine whose moment that is. */
const withCompany: Change = (step, schedule, means) => [step, ...oneMore(schedule, means)]

function oneMore({ topology }: Schedule, { random, moments, others }: Means): readonly Step[] {
  const [other, { at, machine }] = [oneOf(others, random), moments.draw(random)]
  if (other === undefined) return []
  const then = { ...other, when: { at } }
  return [machine === undefined || random.below(3) === 0 ? then : movedTo(then, machine, topology)]
}

/** Each as often as it stands here. */
const CHANGES = [
  ...[nudged, nudged, atAnotherMoment, longerOrShorter, elsewhere, twice, dropped, exchanged],
  ...Array.from({ length: 6 }, () => withCompany),
]

/** The schedule with one change, which may be none to speak of. */
export function varied(schedule: Schedule, means: Means): Schedule {
  const { steps } = schedule
  const index = means.random.below(steps.length)
  const [step, change] = [steps[index], oneOf(CHANGES, means.random)]
  const others = step && change ? change(step, schedule, means) : oneMore(schedule, means)
  return { ...schedule, steps: steps.toSpliced(index, 1, ...others) }
}
