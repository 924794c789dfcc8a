// A start that fails for a dependency counts against no start limit. So where its OnFailure= leads back to it, systemd goes round
// for ever at full speed. The model would do so without time passing: it breaks the circle off, and says so.
//
// Source: systemd/systemd #12353.

import type { UnitName } from '../../unit.ts'

/** Many units may have one started at the same moment without any circle, but not so many. */
const MOST_AT_ONCE = 100

const SETTING = { onFailure: 'OnFailure=', onSuccess: 'OnSuccess=' } as const

/** Counts how often each unit has had others started in one and the same millisecond. */
export class Rounds {
  readonly #rounds = new Map<UnitName, number>()
  #at = -Infinity

  /** Counts a round. Undefined: it is not one too many. */
  whyEndless(name: UnitName, link: keyof typeof SETTING, now: number): string | undefined {
    if (now !== this.#at) this.#rounds.clear()
    this.#at = now
    const rounds = (this.#rounds.get(name) ?? 0) + 1
    this.#rounds.set(name, rounds)
    if (rounds <= MOST_AT_ONCE) return undefined
    return `its ${SETTING[link]} leads back to it, and systemd would go round that circle for ever`
  }
}
