// The bugs that the threads of a hunt found, each once, and made small by all threads together.

import type { Caught } from '../../harness/hunt.ts'
import { causeOf } from '../../invariants/fingerprint.ts'
import { deathOf } from './died.ts'
import type { Died, Hand } from './hand.ts'
import type { News } from './news.ts'
import type { Found } from './thread.ts'

/** On a platform that breaks everything, shrinking everything would take longer than the hunt. */
export const MOST_SHRUNK = 24

/** Not shrunk. */
export const asDrawn = ({ run, invariant = '', tried }: Found): Caught => ({
  run,
  invariant,
  original: tried.schedule,
  minimal: tried,
  shrink: { runs: 0, ms: 0 },
})

export class Catch {
  readonly #news: News
  readonly #invariant: string | undefined
  /** By fingerprint the run that was drawn first. */
  readonly #first = new Map<string, Found>()
  #last: Found | Died | undefined

  /** @param invariant the one that is looked for; absent: any */
  constructor(news: News, invariant?: string) {
    this.#news = news
    this.#invariant = invariant
  }

  /** The run that ended the hunt: its only find, one in which the harness failed, or the platform's last. */
  get last(): Found | Died | undefined {
    return this.#last
  }

  add(found: Found | Died): void {
    if ('died' in found || found.ends) {
      if (found.run < (this.#last?.run ?? Infinity)) this.#last = found
      return
    }
    this.#news.find(found.run, found.fingerprint)
    if (found.run < (this.#first.get(found.fingerprint)?.run ?? Infinity)) this.#first.set(found.fingerprint, found)
  }

  /**
   * All that count, small, in the order in which they were drawn. Those that turn out to be the same bug become one.
   * @param over resolves when there is no more time: then they stay as they were found
   */
  async small(hands: readonly Hand[], over: Promise<void>): Promise<readonly Caught[]> {
    const finds = this.#finds()
    const waiting = [...finds.slice(0, MOST_SHRUNK).entries()]
    const small = finds.map((found) => this.#asFound(found))
    const work = async (hand: Hand): Promise<void> => {
      for (let next; !hand.hasEnded && (next = waiting.shift());) {
        const [place, found] = next
        const shrunk = await Promise.race([over, hand.shrink(found)])
        if (!shrunk) return
        small[place] = 'died' in shrunk ? deathOf(shrunk) : { ...this.#asFound(found), ...shrunk }
      }
    }
    await Promise.all(hands.map(work))
    if (this.#last && 'died' in this.#last) small.push(deathOf(this.#last))
    return this.#eachOnce(small)
  }

  #finds(): readonly Found[] {
    const last = this.#last
    const end = Math.min(last?.run ?? Infinity, this.#news.endsAt)
    const before = [...this.#first.values()].filter(({ run }) => run <= end)
    const only = last && 'invariant' in last ? [last] : []
    return [...before, ...only].toSorted((one, other) => one.run - other.run)
  }

  #asFound(found: Found): Caught {
    return { ...asDrawn(found), times: Math.max(1, this.#news.timesOf(found.fingerprint)) }
  }

  #eachOnce(all: readonly Caught[]): readonly Caught[] {
    const bugs = new Map<string, Caught>()
    for (const next of all) {
      const { judgement, recording } = next.minimal
      const { fingerprint = '' } = causeOf(judgement, recording.events, this.#invariant) ?? {}
      const known = bugs.get(fingerprint) ?? next
      const smaller = next.minimal.schedule.steps.length < known.minimal.schedule.steps.length ? next : known
      const times = next === known ? next.times : (known.times ?? 1) + (next.times ?? 1)
      bugs.set(fingerprint, { ...smaller, fingerprint, ...(times !== undefined && { times }) })
    }
    return [...bugs.values()]
  }
}
