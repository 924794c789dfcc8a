// Lines for a terminal. Its colours are control characters themselves, so a finished line cannot be made printable: each text is, as it
// goes into one. Not earlier: words are found in a result's texts as they are, with their line ends and tabs.

import { printableLine } from '../printable.ts'

/** Printable, but for its colours. */
export interface Shown {
  readonly shown: string
}

type Part = Shown | string | number

const shownOf = (part: Part): string => (typeof part === 'object' ? part.shown : printableLine(String(part)))

/** As a tag of a template. */
export const line = (fixed: TemplateStringsArray, ...parts: readonly Part[]): Shown => ({
  shown: String.raw({ raw: fixed }, ...parts.map(shownOf)),
})

export type Tint = (part: Part) => Shown

export const tint =
  (colour: (text: string) => string): Tint =>
  (part) => ({ shown: colour(shownOf(part)) })
