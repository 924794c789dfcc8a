// What an update.conf says, as anybody reads it who knows no more than `KEY=value`: the machine's own reading of it is on trial.

export interface PlainConf {
  /** Null: the machine asks no update server. Undefined: as it was delivered. */
  readonly channel?: string | null | undefined
  readonly strategy?: string | undefined
  readonly hasWindow: boolean
  /** Of that window, as it was written, where that is known. Its start may be written in many ways. */
  readonly windowLength?: string | undefined
}

const KNOWN: ReadonlySet<string | undefined> = new Set(
  ['GROUP', 'SERVER', 'REBOOT_STRATEGY', 'LOCKSMITHD_GROUP'].concat(
    ['START', 'LENGTH', 'TIMEZONE'].map((part) => `REBOOT_WINDOW_${part}`),
  ),
)

/** What Flatcar's manual has people write to switch updates off. */
const NO_SERVER = 'disabled'

/** Undefined: the file is not that plain, and nobody can say. With the line ends of Windows update_engine reads other values. */
export function plainConf(text: string): PlainConf | undefined {
  if (text.includes('\r')) return undefined
  const said = new Map<string, string>()
  for (const line of text.split('\n').map((each) => each.trim())) {
    if (line === '' || line.startsWith('#')) continue
    const [, key, value] = /^([A-Z_]+)=([\w.:/-]+)$/.exec(line) ?? []
    if (key === undefined || value === undefined || !KNOWN.has(key) || said.has(key)) return undefined
    said.set(key, value)
  }
  const server = said.get('SERVER')
  if (server !== undefined && server !== NO_SERVER) return undefined
  return {
    channel: server === NO_SERVER ? null : said.get('GROUP'),
    strategy: said.get('REBOOT_STRATEGY'),
    hasWindow: said.has('REBOOT_WINDOW_START'),
  }
}
