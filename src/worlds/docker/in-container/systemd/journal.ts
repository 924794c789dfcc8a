// Reads from the journal why a unit failed: the last lines of the unit, or else systemd's own about it.

import { setTimeout as pause } from 'node:timers/promises'
import type { UnitName } from '../../../../fleet/unit.ts'
import { runInside } from './nsenter.ts'
import type { SystemdHandle } from './start.ts'

const LINES = 12
const KEPT_LINES = 3
const KEPT_CHARACTERS = 600
const WITHIN_MS = 3_000
const LOOK_AGAIN_MS = 100

/** `--sync` first, since the last lines may not be in the journal yet. */
const READ = 'journalctl --sync; exec journalctl "$@"'

interface Entry {
  readonly MESSAGE?: unknown
  readonly SYSLOG_IDENTIFIER?: unknown
  /** In microseconds. */
  readonly __REALTIME_TIMESTAMP?: unknown
}

/** @param since what was written before does not count, Unix time in milliseconds */
export async function lastWords(systemd: SystemdHandle, unit: UnitName, since: number): Promise<string> {
  const matches = [`_SYSTEMD_UNIT=${unit}`, '+', `UNIT=${unit}`]
  const query = ['--quiet', '--output=json', `--lines=${LINES}`, ...matches]
  for (const giveUpAt = performance.now() + WITHIN_MS; ;) {
    const { stdout } = await runInside(systemd, ['/bin/sh', '-c', READ, 'journalctl', ...query], WITHIN_MS)
    const words = tellingWords(stdout.split('\n').filter(Boolean), since)
    // early in a boot the journal may not have started yet, and its entries come later
    if (words !== '' || performance.now() > giveUpAt) return words
    await pause(LOOK_AGAIN_MS)
  }
}

/** Lines of the `docker` command that do not explain a failure: usage hints, and the progress of a pull. */
const SAYS_NOTHING = /^See '.* --help'\.$|^[0-9a-f]{12}: /

/** What systemd says of any unit that fails, before the reason and after it. */
const OF_EVERY_FAILURE = /^(?:Start|Stopp)(?:ing|ed) |: Failed with result '|^Failed to start /

/** Of the entries of a journal the last of the unit's own words; where it has said nothing, systemd's. */
export function tellingWords(entries: readonly string[], since: number): string {
  const parsed = entries
    .map((line) => JSON.parse(line) as Entry)
    .filter(({ __REALTIME_TIMESTAMP: at }) => Number(at) / 1_000 > since)
  const words = (of: readonly Entry[]): readonly string[] =>
    of.map(({ MESSAGE }) => String(MESSAGE).trim()).filter((line) => line !== '' && !SAYS_NOTHING.test(line))
  const own = words(parsed.filter(({ SYSLOG_IDENTIFIER: who }) => who !== 'systemd'))
  const reasons = words(parsed).filter((line) => !OF_EVERY_FAILURE.test(line))
  const told = [own, reasons].find((lines) => lines.length > 0) ?? words(parsed)
  return told.slice(-KEPT_LINES).join('\n').slice(0, KEPT_CHARACTERS)
}
