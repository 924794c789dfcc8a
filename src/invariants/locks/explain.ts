// Which attempt made which version of a semaphore. An attempt whose answer came back names its revision; one whose answer
// was lost may have made any version that fits what it would have written. An attempt makes at most one version.

import type { LockOperation, MachineId } from '../../history/event.ts'
import type { Semaphore } from '../../locksmith/semaphore.ts'
import { memoised } from '../history/memo.ts'
import type { Attempt, Version, View } from '../history/view.ts'

export interface Explanation {
  readonly version: Version
  /** Undefined: nobody's attempt explains it. */
  readonly attempt: Attempt | undefined
  /** Set where the attempt that made it should not have been able to: it does not follow from what stood there. */
  readonly contradiction?: string
}

/** An explanation for each version, group by group, in revision order. What somebody else's server keeps has none. */
export const explanations = memoised(explain)

function explain(view: View): readonly Explanation[] {
  const byRevision = new Map<number, Attempt>()
  const open = new Set<Attempt>()
  for (const attempt of view.attempts) {
    const { ended } = attempt
    if (ended?.outcome === 'ok' && ended.revision !== undefined) byRevision.set(ended.revision, attempt)
    else if (ended === undefined || ended.outcome === 'unknown') open.add(attempt)
  }
  const all: Explanation[] = []
  for (const versions of view.versions.values()) {
    for (const version of versions) {
      if (version.theirs) continue
      const attempt = byRevision.get(version.revision) ?? likeliest(open, version) ?? ofNewHolder(view, open, version)
      if (attempt) open.delete(attempt)
      const contradiction = attempt && contradicts(version, attempt)
      all.push({ version, attempt, ...(contradiction === undefined ? {} : { contradiction }) })
    }
  }
  return all
}

/** Of several that fit, the last one before it: an earlier one, as of a boot that lost its power, has mostly never arrived. */
function likeliest(open: ReadonlySet<Attempt>, version: Version): Attempt | undefined {
  const fitting = [...open].filter(
    (attempt) => attempt.begun.group === version.group && contradicts(version, attempt) === undefined,
  )
  return fitting.findLast(({ begun }) => begun.at <= version.event.at) ?? fitting[0]
}

/** Where none fits: a machine that is newly listed had asked for just that, and had no answer. It has taken its slot wrongly. */
function ofNewHolder(view: View, open: ReadonlySet<Attempt>, { group, added, event }: Version): Attempt | undefined {
  const last = view.attempts.findLast(
    ({ begun }) => begun.group === group && added.includes(begun.by) && begun.at <= event.at,
  )
  return last?.begun.operation === 'acquire' && open.has(last) ? last : undefined
}

/** Why this attempt cannot have made this version; undefined: it can. */
function contradicts(version: Version, { begun }: Attempt): string | undefined {
  if (begun.base !== version.previousRevision && begun.sameValue !== true) {
    return `it was made from revision ${begun.base}, but revision ${version.previousRevision} stood there`
  }
  const expected = effect(version.previous ?? UNWRITTEN, begun)
  if (expected === undefined || version.semaphore === undefined || !same(expected, version.semaphore)) {
    return `the ${begun.operation} by ${begun.by} should have written ${expected ? `"${show(expected)}"` : 'nothing'}`
  }
  return undefined
}

/** What a group has before anybody has written. */
const UNWRITTEN: Semaphore = { free: 1, max: 1, holders: [] }

/**
 * What the operation should write; undefined: nothing. A holder that acquires again rewrites the same document, and so does a
 * machine that makes sure that it holds nothing. Said here in the judge's own words: with the lock's own code a mistake in there
 * would be measured by itself.
 */
function effect(semaphore: Semaphore, asked: LockOperation): Semaphore | undefined {
  const { max, holders } = semaphore
  switch (asked.operation) {
    case 'create':
      return UNWRITTEN
    case 'set-max':
      return asked.max === max ? undefined : of(asked.max, holders)
    case 'acquire':
      if (holders.includes(asked.holder)) return semaphore
      return holders.length < max ? of(max, [...holders, asked.holder]) : undefined
    case 'release':
    case 'unlock':
      if (!holders.includes(asked.holder)) return asked.operation === 'release' ? semaphore : undefined
      return of(
        max,
        holders.filter((holder) => holder !== asked.holder),
      )
  }
}

const of = (max: number, holders: readonly MachineId[]): Semaphore => ({ free: max - holders.length, max, holders })

/** Holders have no order here. */
const same = (a: Semaphore, b: Semaphore): boolean =>
  a.free === b.free &&
  a.max === b.max &&
  a.holders.length === b.holders.length &&
  a.holders.every((holder) => b.holders.includes(holder))

/** `max 1, held by m0` */
export const show = (semaphore: Semaphore | undefined): string =>
  semaphore === undefined
    ? 'no semaphore'
    : `max ${semaphore.max}, ${semaphore.holders.length === 0 ? 'held by nobody' : `held by ${semaphore.holders.join(', ')}`}`
