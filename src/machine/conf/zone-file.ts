// A real machine looks a time zone up as a file below /usr/share/zoneinfo: letter case counts, and no offset has a file.
//
// Source: the crate tzfile, `Tz::named`, which zincati calls in src/strategy/periodic.rs.

import { isZone } from '../window.ts'

/** The name of the zone as its file has it; undefined: it has none, however it is spelt. */
export const zoneFile = (zone: string): string | undefined =>
  /^[a-z]/i.test(zone) && isZone(zone) ? new Temporal.ZonedDateTime(0n, zone).timeZoneId : undefined
