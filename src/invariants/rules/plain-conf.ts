// What an update.conf says, as anybody reads it who knows no more than `KEY=value`: the machine's own reading of it is on trial.

export interface PlainConf {
  /** Null: the machine asks no update server. Undefined: as it was delivered. */
  readonly channel?: string | null | undefined
  readonly strategy?: string | undefined
  /** Of the reboot lock. */
  readonly group?: string | undefined
  readonly window?: PlainWindow | undefined
  /** Why nobody can go by its window, as half a sentence. Absent: nothing is plainly wrong. */
  readonly flaw?: string | undefined
}

interface PlainWindow {
  readonly start: string
  readonly length: string
  readonly zone?: string | undefined
}

/**
 * Whether the second one is the window that was asked for. Nothing is said of a start that is more than a day, hours and minutes.
 * @param ownZone the machine's, for a window that names none
 */
export function isSameWindow(asked: PlainWindow, other: PlainWindow, ownZone = 'UTC'): boolean {
  const start = plainStart(asked.start)
  return (
    (start === undefined || start === plainStart(other.start)) &&
    asked.length.trim() === other.length.trim() &&
    (asked.zone ?? ownZone) === (other.zone ?? ownZone)
  )
}

function plainStart(start: string): string | undefined {
  const [, day = '', hour, minute] = /^(?:([a-z]{3}) )?(\d+):(\d+)$/.exec(start.trim().toLowerCase()) ?? []
  return hour === undefined ? undefined : `${day} ${Number(hour)}:${Number(minute)}`
}

const WINDOW = ['START', 'LENGTH', 'TIMEZONE'].map((part) => `REBOOT_WINDOW_${part}`)
const KNOWN: ReadonlySet<string> = new Set(['GROUP', 'SERVER', 'REBOOT_STRATEGY', 'LOCKSMITHD_GROUP', ...WINDOW])

/** What Flatcar's manual has people write to switch updates off. */
const NO_SERVER = 'disabled'

/** A machine need not read more characters than these. */
const LONGEST = 65_536

/**
 * Undefined: the file is not that plain, and nobody can say. With the line ends of Windows update_engine reads other values,
 * and a byte order mark or a space belongs to the key or the value that it stands by.
 */
export function plainConf(text: string): PlainConf | undefined {
  if (text.length > LONGEST || /[^\S \t\n]/.test(text)) return undefined
  const said = new Map<string, string>()
  for (const line of text.split('\n')) {
    if (/^\s*(?:#|$)/.test(line)) continue
    const [, key, value] = /^([A-Z_]+)=([\w.:/-]+)$/.exec(line) ?? []
    if (key === undefined || value === undefined || !KNOWN.has(key) || said.has(key)) return undefined
    said.set(key, value)
  }
  const server = said.get('SERVER')
  if (server !== undefined && server !== NO_SERVER) return undefined
  const [start, length, zone] = WINDOW.map((key) => said.get(key))
  return {
    channel: server === NO_SERVER ? null : said.get('GROUP'),
    strategy: said.get('REBOOT_STRATEGY'),
    group: said.get('LOCKSMITHD_GROUP'),
    window: start === undefined || length === undefined ? undefined : { start, length, zone },
    flaw: flawOf(start, length),
  }
}

function flawOf(start: string | undefined, length: string | undefined): string | undefined {
  if (start === undefined) return length === undefined ? undefined : 'has no start'
  if (length === undefined) return 'has no length'
  const [, hour, minute] = /^(\d\d?):(\d\d)$/.exec(start) ?? []
  return Number(hour) > 23 || Number(minute) > 59 ? `starts at ${start}` : undefined
}
