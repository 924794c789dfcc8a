// Finding by time, without going through a history for each question. Between sources a history is only nearly in the order of
// time, so a search for the last one before an instant goes by the earliest time from each place on, which never falls.

/** How many of them it holds for: all that come before the first for which it does not. */
export function countWhere<T>(ascending: ArrayLike<T>, holds: (one: T) => boolean): number {
  let [low, high] = [0, ascending.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (holds(ascending[middle] as T)) low = middle + 1
    else high = middle
  }
  return low
}

/** What has one time each, in an order that stays as it is. */
export class Timeline<T> {
  readonly #all: readonly T[]
  readonly #times: Float64Array
  /** The earliest time from each place on. */
  readonly #earliest: Float64Array
  /** The latest time up to each place. */
  readonly #latest: Float64Array
  /** The places by their times, made when somebody asks for it. */
  #sorted: readonly number[] | undefined

  constructor(all: readonly T[], timeOf: (one: T) => number) {
    this.#all = all
    this.#times = timesOf(all, timeOf)
    this.#earliest = earliestFrom(this.#times)
    this.#latest = latestUntil(this.#times)
  }

  /** The last in the order whose time is not after the instant. */
  lastUntil(at: number): T | undefined {
    return this.#all[countWhere(this.#earliest, (time) => time <= at) - 1]
  }

  lastBefore(at: number): T | undefined {
    return this.#all[countWhere(this.#earliest, (time) => time < at) - 1]
  }

  /** The first in the order whose time is not before the instant. */
  firstFrom(at: number): T | undefined {
    return this.#all[countWhere(this.#latest, (time) => time < at)]
  }

  firstAfter(at: number): T | undefined {
    return this.#all[countWhere(this.#latest, (time) => time <= at)]
  }

  /** Those from one instant to another, both included, by their times. */
  *between(from: number, until: number): Generator<T> {
    const sorted = this.#byTime()
    for (let i = this.#countBefore(from); i < sorted.length; i++) {
      const place = sorted[i] as number
      if (this.#timeAt(place) > until) return
      yield this.#all[place] as T
    }
  }

  hasBetween(from: number, until: number): boolean {
    const place = this.#byTime()[this.#countBefore(from)]
    return place !== undefined && this.#timeAt(place) <= until
  }

  #byTime(): readonly number[] {
    return (this.#sorted ??= this.#all.map((_, place) => place).sort((a, b) => this.#timeAt(a) - this.#timeAt(b)))
  }

  #countBefore(at: number): number {
    return countWhere(this.#byTime(), (place) => this.#timeAt(place) < at)
  }

  #timeAt(place: number): number {
    return this.#times[place] as number
  }
}

/** The same as `Float64Array.from`, which first copies the list by its iterator. */
export function timesOf<T>(all: readonly T[], timeOf: (one: T) => number): Float64Array {
  const times = new Float64Array(all.length)
  for (let place = 0; place < all.length; place++) times[place] = timeOf(all[place] as T)
  return times
}

/** The earliest time from each place on; the same list where the times never fall, as most do. */
export function earliestFrom(times: Float64Array): Float64Array {
  if (isAscending(times)) return times
  const earliest = times.slice()
  for (let i = times.length - 2; i >= 0; i--) earliest[i] = Math.min(earliest[i + 1] as number, times[i] as number)
  return earliest
}

/** The latest time up to each place; the same list, too. */
function latestUntil(times: Float64Array): Float64Array {
  if (isAscending(times)) return times
  const latest = times.slice()
  for (let i = 1; i < times.length; i++) latest[i] = Math.max(latest[i - 1] as number, times[i] as number)
  return latest
}

function isAscending(times: Float64Array): boolean {
  for (let i = 1; i < times.length; i++) if (!((times[i - 1] as number) <= (times[i] as number))) return false
  return true
}
