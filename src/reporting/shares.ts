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
  readonly about: Pick<HuntShare, 'seed' | 'options' | 'of'>
  /** For each share whether it was looked at to its end. */
  readonly parts: Map<number, boolean>
}

/**
 * Leaves out hunts of which another one looked at the same schedules, and as many or more.
 * @returns the others in an order of their own, and what they cover together
 * @throws HuntsOverlap
 */
export function joinShares<T extends WithHunt>(
  hunts: readonly T[],
): { readonly counted: readonly T[]; readonly shares: readonly HuntShare[] } {
  const all = new Map<string, Known>()
  const counted: T[] = []
  for (const hunted of hunts.toSorted(byExtent)) {
    const parts = (hunted.hunt.shares ?? []).flatMap(({ seed, options, of, done, cut = [] }) => {
      const key = JSON.stringify([seed, options, of])
      const known = all.get(key) ?? { about: { seed, options, of }, parts: new Map<number, boolean>() }
      all.set(key, known)
      return [...done, ...cut].map((index) => ({ known: known.parts, index, isWhole: done.includes(index) }))
    })
    const again = parts.filter(({ known, index }) => known.has(index)).length
    if (again > 0 && again < parts.length) {
      const { seed } = hunted.hunt
      throw new HuntsOverlap(`two results of seed ${seed} have some schedules in common, and each has some of its own`)
    }
    if (again > 0) continue
    for (const { known, index, isWhole } of parts) known.set(index, isWhole)
    counted.push(hunted)
  }
  return { counted: counted.toSorted(byPlace), shares: [...all.values()].map(shareOf) }
}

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
