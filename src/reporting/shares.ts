// The shares of a hunt: one looks at every third of its schedules, say, and three make the whole. Whoever joins hunts counts
// each share once.

import type { HuntShare, HuntSummary } from './result.ts'

/** Two results have some schedules in common, and each has some of its own: nobody can say what they saw together. */
export class HuntsOverlap extends Error {
  readonly code = 'HUNTS_OVERLAP'
}

interface WithHunt {
  readonly hunt: HuntSummary
}

interface Known {
  readonly about: Pick<HuntShare, 'seed' | 'options' | 'of' | 'runs'>
  /** For each share whether it was looked at to its end. */
  readonly parts: Map<number, boolean>
}

/**
 * Leaves out hunts of which another one is known to have looked at the same schedules, and as many or more.
 * @returns the others in an order of their own, and what they cover together
 * @throws HuntsOverlap
 */
export function joinShares<T extends WithHunt>(hunts: readonly T[]): Counted<T> {
  // what was joined before does not tell of what: it is taken to have those of its seeds
  const joined = new Set(hunts.filter(({ hunt }) => hunt.ended === undefined).flatMap(keysIn))
  const timed = hunts.filter((hunted) => hasGaps(hunted.hunt) && !keysIn(hunted).some((key) => joined.has(key)))
  const keys = new Set(timed.flatMap(keysIn))
  const isReplaced = (hunted: T): boolean => isGivenUp(hunted.hunt) && keysIn(hunted).some((key) => keys.has(key))
  const others = eachSplitOnce(hunts.filter((hunted) => !timed.includes(hunted) && !isReplaced(hunted)))
  const beside: T[] = []
  for (const hunted of timed.toSorted(byExtent)) {
    if (!isWithin(hunted, others) && !beside.some((other) => isSame(hunted, other))) beside.push(hunted)
  }
  return {
    counted: [...others.counted, ...beside].toSorted(byPlace),
    shares: [...others.shares, ...beside.flatMap(({ hunt }) => hunt.shares ?? [])],
  }
}

/** Undefined: it is a shard, or several hunts. */
const pieceOf = ({ shares: [share, ...more] = [] }: HuntSummary): HuntShare | undefined =>
  share?.of === 1 && more.length === 0 ? share : undefined

const isGivenUp = (hunt: HuntSummary): boolean => pieceOf(hunt)?.done.length === 0

/** Time stops each thread in a batch of its own, and each worker of a campaign in a share: its number of runs does not tell which. */
function hasGaps(hunt: HuntSummary): boolean {
  const piece = pieceOf(hunt)
  return hunt.ended === 'time' && piece?.done.length === 1 && piece.runs === undefined
}

const keysIn = ({ hunt }: WithHunt): readonly string[] => (hunt.shares ?? []).map(keyOf)

const isAlike = (one: WithHunt, other: WithHunt): boolean => keysIn(one).join() === keysIn(other).join()

/** Other schedules would not last the same to the millisecond. */
const isSame = (one: WithHunt, other: WithHunt): boolean =>
  one.hunt.runs === other.hunt.runs && one.hunt.virtualMs === other.hunt.virtualMs && isAlike(one, other)

/** Whether these have every schedule that a hunt with gaps may have come to. */
function isWithin<T extends WithHunt>(timed: T, { counted, shares }: Counted<T>): boolean {
  const { asked = Infinity, shares: its = [] } = timed.hunt
  const splits = shares.flatMap((share) =>
    its.map(rowOf).includes(rowOf(share)) ? (measure(share, counted) ?? []) : [],
  )
  return (
    splits.some(({ isWhole, reach }) => isWhole && reach >= asked) ||
    counted.some((other) => isSame(timed, other) || (isAlike(timed, other) && other.hunt.ended === 'whole'))
  )
}

function eachSplitOnce<T extends WithHunt>(hunts: readonly T[]): Counted<T> {
  const { counted, shares } = eachOnce(hunts)
  const splits = shares.flatMap((share) => measure(share, counted) ?? [])
  const within = new Set(
    splits.filter((one) => splits.some((other) => contains(other, one))).flatMap(({ hunts: its }) => its),
  )
  return within.size === 0 ? { counted, shares } : eachOnce(counted.filter((hunted) => !within.has(hunted)))
}

interface Counted<T> {
  readonly counted: readonly T[]
  readonly shares: readonly HuntShare[]
}

/** A seed and its options draw one row of schedules, into however many shares that is split. This is one such split. */
interface Split<T> {
  readonly share: HuntShare
  readonly hunts: readonly T[]
  /** It has looked at no schedule after this one. */
  readonly reach: number
  /** Whether it has looked at every one up to there. */
  readonly isWhole: boolean
}

/** Undefined where nobody can tell: time has ended it somewhere, or it is summed up with other hunts already. */
function measure<T extends WithHunt>(share: HuntShare, counted: readonly T[]): Split<T> | undefined {
  const hunts = counted.filter(({ hunt }) => hunt.shares?.some((each) => keyOf(each) === keyOf(share)))
  if (hunts.some(({ hunt }) => hunt.shares?.length !== 1)) return undefined
  const seen = hunts.reduce((sum, { hunt }) => sum + hunt.runs, 0)
  const reach = share.runs ?? (share.of === 1 && hunts[0]?.hunt.ended === 'runs' ? seen : 0)
  return reach === 0 ? undefined : { share, hunts, reach, isWhole: share.done.length === share.of && seen === reach }
}

/** Of two that looked at the very same, the one with fewer shares stands for both. */
function contains<T>(one: Split<T>, other: Split<T>): boolean {
  if (!one.isWhole || rowOf(one.share) !== rowOf(other.share)) return false
  return one.reach === other.reach ? !other.isWhole || one.share.of < other.share.of : one.reach > other.reach
}

const rowOf = ({ seed, options }: HuntShare): string => JSON.stringify([seed, options])

/** Where splits of the same schedules were all counted, since none is known to have all of another: which, in words. */
export const overlapsIn = (shares: readonly HuntShare[]): readonly string[] =>
  [...Map.groupBy(shares, rowOf).values()].flatMap((alike) => {
    const ways = alike.map(({ of }) => of).toSorted((a, b) => a - b)
    const pieces = ways.filter((of) => of === 1).length
    const inOne = pieces > 1 ? `in one piece ${pieces} times` : 'in one piece'
    const each = [...new Set(ways)].map((of) => (of === 1 ? inOne : `in ${of} shards`)).join(' and ')
    return ways.length > 1
      ? [`seed ${alike[0]?.seed} was hunted ${each}: schedules that these have in common count more than once`]
      : []
  })

/** Among hunts that are split alike. */
function eachOnce<T extends WithHunt>(hunts: readonly T[]): Counted<T> {
  const all = new Map<string, Known>()
  const counted: T[] = []
  const most = mostRuns(hunts.flatMap(({ hunt }) => hunt.shares ?? []))
  const measured = hunts.map((hunted) => ({
    hunted,
    hunt: { ...hunted.hunt, shares: (hunted.hunt.shares ?? []).map((share) => against(share, most.get(keyOf(share)))) },
  }))
  for (const { hunted, hunt } of withoutOutdone(measured).toSorted(byExtent)) {
    const parts = hunt.shares.flatMap(({ done, cut = [], ...about }) => {
      const key = keyOf(about)
      const known = all.getOrInsertComputed(key, () => ({ about, parts: new Map<number, boolean>() }))
      return [...done, ...cut].map((index) => ({ known: known.parts, index, isWhole: done.includes(index) }))
    })
    const again = parts.filter(({ known, index }) => known.has(index)).length
    if (again > 0 && again < parts.length) {
      const { seed } = hunt
      throw new HuntsOverlap(
        `two results of seed ${seed} have some schedules in common, and each has some of its own: join the hunts themselves`,
      )
    }
    if (again > 0) continue
    for (const { known, index, isWhole } of parts) known.set(index, isWhole)
    counted.push(hunted)
  }
  return { counted: counted.toSorted(byPlace), shares: [...all.values()].map(shareOf) }
}

/** A merge that has only the beginning of a share gives way where the others have that whole, and all of its other shares too. */
function withoutOutdone<T extends WithHunt>(hunts: readonly T[]): readonly T[] {
  const left = new Set(hunts)
  for (const hunted of hunts.toSorted(byExtent).toReversed()) {
    const { shares = [], ended } = hunted.hunt
    if (ended !== undefined || shares.every(({ cut = [] }) => cut.length === 0)) continue
    const others = [...left].flatMap((other) => (other === hunted ? [] : (other.hunt.shares ?? [])))
    if (areAmong(shares, others) && endsIn(others, shares).length > 0) left.delete(hunted)
  }
  return [...left]
}

/** Which of these shares were looked at to the end that the joined ones lack, in words. */
export const endsIn = (shares: readonly HuntShare[], joined: readonly HuntShare[]): readonly string[] =>
  shares.flatMap((share) => {
    const { seed, of, done, runs = Infinity } = share
    const alike = joined.filter((other) => keyOf(other) === keyOf(share) && runs >= (other.runs ?? 0))
    const ends = alike.flatMap(({ cut = [] }) => cut.filter((index) => done.includes(index)))
    return ends.length === 0 ? [] : [`${named(ends, of)} of seed ${seed}`]
  })

/** Whether nothing is missing among the joined shares of the hunts that these are parts of. */
export const areWholeIn = (shares: readonly HuntShare[], joined: readonly HuntShare[]): boolean =>
  shares.every((share) => joined.some((other) => keyOf(other) === keyOf(share) && other.done.length === other.of))

/** The same for all parts of one hunt. */
const keyOf = ({ seed, options, of }: Known['about']): string => JSON.stringify([seed, options, of])

function mostRuns(shares: readonly HuntShare[]): ReadonlyMap<string, number> {
  const most = new Map<string, number>()
  for (const share of shares) {
    if (share.runs !== undefined) most.set(keyOf(share), Math.max(share.runs, most.get(keyOf(share)) ?? 0))
  }
  return most
}

/** With fewer `--runs` a shard looks at the beginning of the same schedules, and so lacks its end. */
function against(share: HuntShare, runs: number | undefined): HuntShare {
  if (runs === undefined) return share
  const { done, cut = [], runs: own = runs } = share
  return own < runs ? { ...share, runs, done: [], cut: [...done, ...cut] } : { ...share, runs }
}

/** Where shards of one hunt were to look at different numbers of schedules: at how many, in words. */
export const unequalRunsIn = (shares: readonly HuntShare[]): readonly string[] =>
  [...Map.groupBy(shares, keyOf).values()].flatMap((alike) => {
    const each = [...Map.groupBy(alike, ({ runs }) => runs)].flatMap(([runs, same]) => {
      const indexes = same.flatMap(({ done, cut = [] }) => [...done, ...cut])
      return runs === undefined ? [] : [`${named(indexes, same[0]?.of ?? 1)} with ${runs === 0 ? 'none' : runs}`]
    })
    return each.length > 1 ? [`seed ${alike[0]?.seed} was hunted with different --runs: ${each.join('; ')}`] : []
  })

/** Whether each of these shares is among the others, with as many `--runs` or more, and no less of it looked at. */
export const areAmong = (shares: readonly HuntShare[], others: readonly HuntShare[]): boolean =>
  shares.every((share) => {
    const alike = others.filter((other) => keyOf(other) === keyOf(share))
    const asFar = alike.filter(({ runs = Infinity }) => runs >= (share.runs ?? 0))
    const isDone = (index: number): boolean => asFar.some(({ done }) => done.includes(index))
    const isThere = (index: number): boolean => alike.some(({ done, cut = [] }) => [...done, ...cut].includes(index))
    return share.done.every(isDone) && (share.cut ?? []).every(isThere)
  })

/** What it takes to make each hunt whole, in words. */
export const missingOf = (shares: readonly HuntShare[]): readonly string[] =>
  shares.flatMap(({ seed, of, done, cut = [] }) => {
    if (done.length === of) return []
    const there = new Set([...done, ...cut])
    const absent = Array.from({ length: of }, (_, index) => index + 1).filter((index) => !there.has(index))
    return [
      ...(absent.length === 0 ? [] : [`${named(absent, of)} of seed ${seed}`]),
      ...(cut.length === 0 ? [] : [`the end of ${named(cut, of)} of seed ${seed}`]),
    ]
  })

/** Where shards that lack each other were hunted with different options, and so are parts of different hunts: with which, in words. */
export function mismatchesIn(shares: readonly HuntShare[]): readonly string[] {
  const partial = shares.filter(({ of, done, cut = [] }) => done.length + cut.length < of)
  return [...Map.groupBy(partial, ({ seed, of }) => `${seed} ${of}`).values()].flatMap((alike) => {
    const typed = alike.map(({ options }) => options.split(/ (?=--)/))
    const each = alike.map(({ done, cut = [], of }, index) => {
      const own = typed[index]?.filter((option) => !typed.every((other) => other.includes(option))) ?? []
      return `${named([...done, ...cut], of)} with ${own.length === 0 ? 'none of its own' : own.join(' ')}`
    })
    return alike.length > 1 ? [`seed ${alike[0]?.seed} was hunted with different options: ${each.join('; ')}`] : []
  })
}

/** So many that are missing are named. */
const MOST_NAMED = 8

function named(indexes: readonly number[], of: number): string {
  if (of === 1) return 'the hunt'
  const more = indexes.length > MOST_NAMED ? ` and ${indexes.length - MOST_NAMED} more` : ''
  const shown = indexes.slice(0, MOST_NAMED).map((index) => `${index}/${of}`)
  return `shard ${shown.join(', ')}${more}`
}

function shareOf({ about, parts }: Known): HuntShare {
  const those = (isWhole: boolean): readonly number[] =>
    [...parts].flatMap(([index, whole]) => (whole === isWhole ? [index] : [])).toSorted((a, b) => a - b)
  const cut = those(false)
  return { ...about, done: those(true), ...(cut.length === 0 ? {} : { cut }) }
}

const wholeIn = ({ hunt }: WithHunt): number => (hunt.shares ?? []).reduce((sum, { done }) => sum + done.length, 0)

/** What looked at more comes first. */
const byExtent = (one: WithHunt, other: WithHunt): number =>
  wholeIn(other) - wholeIn(one) || other.hunt.runs - one.hunt.runs || byPlace(one, other)

function byPlace({ hunt: one }: WithHunt, { hunt: other }: WithHunt): number {
  const first = ({ shares = [] }: HuntSummary): number =>
    Math.min(...shares.flatMap(({ done, cut = [] }) => [...done, ...cut]))
  const [a, b] = [first(one), first(other)]
  return one.seed - other.seed || (a === b ? 0 : a - b)
}
