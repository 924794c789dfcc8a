// The trial's calendar for a program that knows only the system's clock: a time zone so far from UTC that local times are those
// of the trial, to the second. Source: RFC 9636, version 1 of the format.

/** Before the counts: the magic, the version and what is reserved. */
const HEAD = Buffer.from('TZif'.padEnd(20, '\0'))
/** No leap seconds and no transitions; one type of local time, and four characters for its name. */
const COUNTS = [0, 0, 0, 0, 1, 4]
const NAME = Buffer.from('RUN\0')

/**
 * The file of such a zone.
 * @param trialAt what the calendar of the trial shows at the system's `systemAt`, both Unix time in milliseconds
 * @param zone the IANA name of the zone whose clock the machine has
 */
export function zoneFile(trialAt: number, systemAt: number, zone: string): Buffer {
  const local = Temporal.Instant.fromEpochMilliseconds(Math.round(trialAt)).toZonedDateTimeISO(zone)
  const type = Buffer.alloc(6) // the offset, whether it is summer time, and where its name begins
  type.writeInt32BE(Math.round((trialAt - systemAt) / 1000 + local.offsetNanoseconds / 1e9))
  const counts = Buffer.alloc(4 * COUNTS.length)
  for (const [index, count] of COUNTS.entries()) counts.writeUInt32BE(count, 4 * index)
  return Buffer.concat([HEAD, counts, type, NAME])
}
