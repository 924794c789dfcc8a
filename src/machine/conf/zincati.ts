// The files of zincati, as it reads and merges them. It passes over what it does not know, and does not start where a value is of
// the wrong kind.
//
// Source: zincati 0.0.30, src/config/{fragments,inputs}.rs, src/strategy, src/weekly/utils.rs, src/identity/mod.rs.

import type { ConfFile } from '../../updates/engine/update-conf-text.ts'
import { closestName } from '../../runtime/meant.ts'
import type { GivenFile } from './kind.ts'
import type { Remark } from './remark.ts'
import { parseToml, TomlInvalid, type TomlKind, type TomlValue } from './toml.ts'

/** What zincati knows, and of which kind it has to be. A window is one entry of a list. */
const SETTINGS: Readonly<Record<string, TomlKind>> = {
  'agent.timing.steady_interval_secs': 'integer',
  'cincinnati.base_url': 'string',
  'identity.group': 'string',
  'identity.node_uuid': 'string',
  'identity.rollout_wariness': 'float',
  'updates.allow_downgrade': 'boolean',
  'updates.enabled': 'boolean',
  'updates.strategy': 'string',
  'updates.fleet_lock.base_url': 'string',
  'updates.periodic.time_zone': 'string',
  'updates.periodic.window': 'array',
}
const WINDOW: Readonly<Record<string, TomlKind>> = { days: 'array', start_time: 'string', length_minutes: 'integer' }

export const NO_START = 'zincati does not start'

/** One value, where it stands. */
export interface ZincatiSetting {
  readonly file: string
  readonly line: number
  readonly name: string
  readonly text: string
  readonly value: TomlValue
}

export interface ZincatiConf {
  /** All that were read, in order; of equal names the last counts, but for windows, which add up. */
  readonly settings: readonly ZincatiSetting[]
  readonly windows: readonly ZincatiSetting[]
  readonly remarks: readonly Remark[]
  /** Of settings that stand below a window, and so are a part of that. */
  readonly strays: readonly Remark[]
}

/** The one that counts. */
export const settingOf = ({ settings }: ZincatiConf, name: string): ZincatiSetting | undefined =>
  settings.findLast((setting) => setting.name === name)

/** A URL with a word in the place of each variable that zincati knows. */
export const filledIn = (url: string): string => url.replaceAll(/\$\{(basearch|group|platform|stream)\}/g, '$1')

const base = (name: string): string => name.slice(name.lastIndexOf('/') + 1)

/** Also in a copy of a machine's tree. */
function rank({ name }: ConfFile): number {
  const [, top] =
    /(?:^|\/)(usr|run|etc)\/(?:lib\/)?zincati\/config\.d\/[^/]*$/.exec(name) ?? /^\/(usr|run)\//.exec(name) ?? []
  return top === 'usr' ? 0 : top === 'run' ? 1 : 2
}

/** By their names, wherever they are; of the same name only that in /etc, then /run, counts. */
export function zincatiOrder(files: readonly GivenFile[]): { read: readonly ConfFile[]; masked: readonly ConfFile[] } {
  const sorted = files.toSorted(
    (a, b) =>
      Number(a.isLast ?? false) - Number(b.isLast ?? false) ||
      (base(a.name) === base(b.name) ? rank(a) - rank(b) : base(a.name) < base(b.name) ? -1 : 1),
  )
  const isMasked = (file: ConfFile, index: number): boolean => {
    const next = sorted[index + 1]
    return next !== undefined && base(next.name) === base(file.name) && rank(next) > rank(file)
  }
  return { read: sorted.filter((file, index) => !isMasked(file, index)), masked: sorted.filter(isMasked) }
}

export function readZincati(files: readonly ConfFile[]): ZincatiConf {
  const settings: ZincatiSetting[] = []
  const windows: ZincatiSetting[] = []
  const remarks: Remark[] = []
  const strays: Remark[] = []
  for (const { name: file, text } of files) {
    const root = tomlOf(text)
    if (root instanceof TomlInvalid) {
      const says = `${root.message}: ${NO_START}`
      remarks.push({
        file,
        line: root.line,
        says,
        remedy: 'texts stand in "quotes", and sections in [brackets]',
        nature: 'refused',
      })
      continue
    }
    const refuse = (line: number, says: string, remedy?: string): void => {
      remarks.push({ file, line, says: `${says}: ${NO_START}`, ...(remedy && { remedy }), nature: 'refused' })
    }
    for (const [name, value] of leaves(root)) {
      const kind = SETTINGS[name]
      if (kind === undefined) {
        if (!isPart(name) || value.kind !== 'table') remarks.push(unknown(file, name, value))
      } else if (!fits(value.kind, kind))
        refuse(
          value.line,
          `has ${name} as ${WORDS[value.kind]}, and not as ${WORDS[kind]}`,
          wordsFor(name, value, kind),
        )
      else if (name === 'updates.periodic.window') {
        for (const window of value.items) {
          for (const [key, inner] of Object.entries(WINDOW)) {
            const found = window.members.get(key)
            if (!found) refuse(window.line, `has a window without ${key}`, `add ${key}`)
            else if (!fits(found.kind, inner)) {
              refuse(
                found.line,
                `has ${key} as ${WORDS[found.kind]}, and not as ${WORDS[inner]}`,
                wordsFor(key, found, inner),
              )
            }
          }
          for (const [key, found] of window.members) {
            if (Object.hasOwn(WINDOW, key)) continue
            const astray = straysIn(file, { ...window, members: new Map([[key, found]]) })
            strays.push(...astray)
            if (astray.length === 0) remarks.push(unknown(file, key, found, Object.keys(WINDOW)))
          }
          windows.push({ file, line: window.line, name, text: windowText(window), value: window })
        }
      } else settings.push({ file, line: value.line, name, text: value.text, value })
    }
  }
  return { settings, windows, remarks, strays }
}

function tomlOf(text: string): TomlValue | TomlInvalid {
  try {
    return parseToml(text)
  } catch (error) {
    if (error instanceof TomlInvalid) return error
    throw error
  }
}

const WORDS: Readonly<Record<TomlKind, string>> = {
  ...{ string: 'a text', integer: 'a whole number', float: 'a number', boolean: 'true or false' },
  ...{ date: 'a time', array: 'a list', table: 'a section' },
}

const fits = (kind: TomlKind, wanted: TomlKind): boolean =>
  kind === wanted || (wanted === 'float' && kind === 'integer')

function wordsFor(name: string, { text, kind }: TomlValue, wanted: TomlKind): string | undefined {
  const key = keyOf(name)
  if (name === 'updates.periodic.window') return 'write [[updates.periodic.window]], in two brackets'
  if (wanted === 'array' && kind === 'string') return `write ${key} = ["${text}"]`
  if (wanted === 'string') return `write ${key} = "${text}"`
  return kind === 'string' ? `write ${key} = ${text.toLowerCase()}, without quotes` : undefined
}

/** The values below a table, by their full names. Lists are values. */
function* leaves(table: TomlValue, above = ''): Generator<readonly [string, TomlValue]> {
  for (const [key, value] of table.members) {
    const name = `${above}${key}`
    if (value.kind === 'table' && value.members.size > 0 && SETTINGS[name] === undefined)
      yield* leaves(value, `${name}.`)
    else yield [name, value]
  }
}

const isPart = (name: string): boolean => Object.keys(SETTINGS).some((known) => known.startsWith(`${name}.`))

function unknown(file: string, name: string, { line }: TomlValue, known = Object.keys(SETTINGS)): Remark {
  const key = keyOf(name)
  const better =
    closestName(name, known) ??
    known.find((each) => keyOf(each) === key) ??
    known.find((each) => closestName(key, [keyOf(each)]) !== undefined)
  if (better === undefined) return { file, line, says: `sets ${name}, which zincati does not know`, nature: 'note' }
  return {
    file,
    line,
    says: `sets ${name}, which zincati passes over, did you mean "${better}"?`,
    remedy: `write ${better}`,
  }
}

/** In TOML all that follows the heading of a window belongs to it, up to the next heading. */
const straysIn = (file: string, window: TomlValue): readonly Remark[] =>
  [...leaves(window)].flatMap(([name, { line }]) => {
    const key = keyOf(name)
    const home = Object.keys(SETTINGS).findLast((each) => keyOf(each) === key || closestName(key, [keyOf(each)]))
    if (home === undefined) return []
    const section = home.slice(0, home.lastIndexOf('.'))
    const remedy = `${keyOf(home) === name ? 'move it' : `write ${keyOf(home)}`} below [${section}]`
    return { file, line, says: `sets ${name} as a part of the window above it, which zincati passes over`, remedy }
  })

const keyOf = (name: string): string => name.slice(name.lastIndexOf('.') + 1)

function windowText({ members }: TomlValue): string {
  const [days, start, length] = Object.keys(WINDOW).map((key) => members.get(key))
  return `${(days?.items ?? []).map(({ text }) => text).join(', ')} ${start?.text ?? '?'} for ${length?.text ?? '?'} min`
}
