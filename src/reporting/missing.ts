// What a hunt lacks, beside shards, and whether it still does once it is joined with others. A stored result has only the words,
// so they are made and told apart here, and those that were released stay.

import type { HuntShare, HuntSummary } from './result.ts'
import { areWholeIn, missingOf } from './shares.ts'

export const LOST = {
  vanished: 'what was left when the campaign vanished from the server',
  unanswered: 'what the server had when it stopped answering',
  unled: (why: string): string => `what was left when the campaign could not be led on (${why})`,
  share: (share: number, why: string): string => `share ${share} (${why})`,
  run: (seed: number, why: string): string => `a run of seed ${seed}, in which the harness failed (${why})`,
}

const REST_OF_CAMPAIGN = /^what (was left when the campaign|the server had when) /
const SHARE_OF_CAMPAIGN = /^share \d+ \(.*\)$/s
const RUN = /^a run of seed /
const FIND = /[\\/]finds[\\/]\d+-/

function notesOf({ missing = [], shares = [] }: HuntSummary): readonly string[] {
  const ofShares = missingOf(shares)
  return missing.filter((what) => !ofShares.includes(what))
}

/** All else is why a merge could not read one of its hunts. */
const isUnread = (what: string): boolean =>
  ![REST_OF_CAMPAIGN, SHARE_OF_CAMPAIGN, RUN, FIND].some((words) => words.test(what))

/**
 * What a merge could not read, and no later one can make up for, since nobody knows which hunts those were. None where it had
 * shards of one hunt alone, and lacked as many or more: they are taken for those, which are missing by their numbers.
 */
export function unknownIn(hunt: HuntSummary): readonly string[] {
  const unread = notesOf(hunt).filter(isUnread)
  const [share, ...others] = hunt.shares ?? []
  const absent = share && others.length === 0 ? share.of - share.done.length - (share.cut?.length ?? 0) : 0
  return unread.length <= absent ? [] : unread
}

/** Its other notes that still hold, where it counts among hunts that have these shares together. */
export function stillLackedBy(hunt: HuntSummary, joined: readonly HuntShare[]): readonly string[] {
  const { shares = [] } = hunt
  const isWhole = shares.length > 0 && areWholeIn(shares, joined)
  // a campaign that time has ended is one piece, which does not tell its shares
  const mayHaveGaps = shares.some(({ of, runs }) => of === 1 && runs === undefined)
  const isFilled = (what: string): boolean =>
    isWhole && (REST_OF_CAMPAIGN.test(what) || (SHARE_OF_CAMPAIGN.test(what) && !mayHaveGaps))
  return notesOf(hunt).filter((what) => !isUnread(what) && !isFilled(what))
}
