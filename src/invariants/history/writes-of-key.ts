// What the store did to one key.

import { memoised } from './memo.ts'
import { countWhere } from './timeline.ts'
import type { View, Write } from './view.ts'

/** Oldest first. */
export const writesOf = (view: View, key: string): readonly Write[] => writesByKey(view).get(key) ?? []

/** The last one up to a revision, itself included. */
export const lastWrite = (view: View, key: string, revision: number): Write | undefined =>
  writesOf(view, key)[countUpTo(view, key, revision) - 1]

/** The first one after a revision. */
export const nextWrite = (view: View, key: string, revision: number): Write | undefined =>
  writesOf(view, key)[countUpTo(view, key, revision)]

const countUpTo = (view: View, key: string, revision: number): number =>
  countWhere(writesOf(view, key), (write) => write.revision <= revision)

const writesByKey = memoised((view: View) => Map.groupBy(view.writes, ({ key }) => key))
