// How far the clocks of a time zone are ahead of UTC. The calendar takes 20 µs to say so, and all machines of a cluster ask it
// about the same few moments, at each boot: so what it said lately is kept.

const LATELY = 1_000

/** By zone and Unix time. */
const said = new Map<string, number>()

/** @param at Unix time in milliseconds */
export function offsetMs(at: number, zone: string): number {
  if (zone === 'UTC') return 0
  const question = `${zone} ${at}`
  let offset = said.get(question)
  if (offset === undefined) {
    offset = Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone).offsetNanoseconds / 1_000_000
    if (said.size === LATELY) said.clear()
    said.set(question, offset)
  }
  return offset
}
