// Which daemons a file is for, by its name and by what stands in it.

import { isFleetOption } from '../../fleet/fleet-conf.ts'
import type { ConfFile } from '../../updates/engine/update-conf-text.ts'
import type { Remark } from './remark.ts'
import { keyMeant, KEYS } from './update-conf-remarks.ts'

/** By the names under which people know them. */
export const CONF_KINDS = ['update.conf', 'locksmithd.service', 'fleet.conf', 'zincati'] as const
export type ConfKind = (typeof CONF_KINDS)[number]

/** A file, and what is known of it from the config that puts it on a machine. */
export interface GivenFile extends ConfFile {
  readonly kind?: ConfKind
  readonly remarks?: readonly Remark[]
  /** It stands for what is done to a daemon, which no file overrules by its name. */
  readonly isLast?: boolean
  /** It stands for variables of a daemon, which may have a file as well. */
  readonly isEnvironment?: boolean
}

/** Undefined: it could be anything. */
export function confKind({ name, text, kind }: GivenFile): ConfKind | undefined {
  if (kind !== undefined) return kind
  const path = name.replaceAll('\\', '/').toLowerCase()
  if (/(?:^|[/._-])update\.conf(?:\.|$)/.test(path)) return 'update.conf'
  if (path.endsWith('.toml') || path.includes('zincati')) return 'zincati'
  if (/(?:^|[/._-])fleet\.conf(?:\.|$)/.test(path)) return 'fleet.conf'
  if (/\.service\.d\/[^/]*$|locksmithd\.service$/.test(path) || /^\s*\[(?:Service|Unit)\]/im.test(text)) {
    return 'locksmithd.service'
  }
  if (isOfZincati(text)) return 'zincati'
  const keys = text.split('\n').flatMap((line) => /^\s*(?:export\s+)?([\w-]+)\s*=/.exec(line)?.[1] ?? [])
  if (keys.some((key) => isFleetOption(key.toLowerCase()))) return 'fleet.conf'
  return keys.some((key) => KEYS.includes(key) || keyMeant(key) !== undefined) ? 'update.conf' : undefined
}

const SECTION = `["']?(?:updates|identity|cincinnati|agent)\\b["']?`
/** In brackets, before a dot, or as a table in one line. */
const OF_ZINCATI = new RegExp(String.raw`^\s*(?:\[{1,2}[ \t]*${SECTION}|${SECTION}[ \t]*(?:\.|=[ \t]*\{))`, 'm')

/** Its sections are nobody else's. */
export const isOfZincati = (text: string): boolean => OF_ZINCATI.test(text)
