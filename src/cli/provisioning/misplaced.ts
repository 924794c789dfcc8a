// Sections and fields that are misspelt, or indented wrongly. A machine passes over a key that it does not know, with all below it.
// Such a key is told by its name and by what it holds, so that those of other programs pass.
//
// Source: coreos-cloudinit, config/config.go.

import { isMap, isNode, isScalar } from 'yaml'
import { closestName } from '../../runtime/meant.ts'
import { UsageError } from '../exit.ts'
import type { Parsed } from './fields.ts'

type Path = readonly (string | number)[]

/** By the path of each section: its fields, or those of the entries of its list. */
export type Homes = Readonly<Record<string, readonly string[]>>

/** Below `coreos`, and about other daemons. */
const OTHERS = new Set(['etcd', 'etcd2', 'flannel', 'fleet', 'oem'])

/** @throws UsageError at the first */
export function refuseMisplaced(parsed: Parsed, homes: Homes): void {
  const visit = (value: unknown, path: Path): void => {
    for (const [key, inner] of entriesOf(value)) {
      const at = [...path, key]
      if (isHome(at, homes) || isForAliases(parsed, at)) continue
      const meant =
        typeof key === 'string' ? (sectionMeant(at, inner, homes) ?? fieldMeant(at, inner, homes)) : undefined
      if (meant !== undefined) {
        const line = lineOfKey(parsed, at)
        throw new UsageError(`line ${line}: ${at.join('.')} has no effect, did you mean "${meant}"?`)
      }
      visit(inner, at)
    }
  }
  visit(parsed.value, [])
}

/** cloud-config takes either sign. Elsewhere the other one is a slip. */
const plain = (key: string | number | undefined): string => String(key).replaceAll('-', '_')

const isHome = (path: Path, homes: Homes): boolean => Object.hasOwn(homes, plain(path.join('.')))

function entriesOf(value: unknown): readonly (readonly [string | number, unknown])[] {
  if (Array.isArray(value)) return [...value.entries()]
  return typeof value === 'object' && value !== null && !ArrayBuffer.isView(value) ? Object.entries(value) : []
}

function isForAliases({ document }: Parsed, path: Path): boolean {
  const node = document.getIn(path, true)
  return isNode(node) && node.anchor !== undefined
}

const keysIn = (value: unknown): readonly string[] =>
  entriesOf(value).flatMap(([key, inner]) => (typeof key === 'string' ? plain(key) : keysIn(inner)))

function sectionMeant(path: Path, value: unknown, homes: Homes): string | undefined {
  const name = plain(path.at(-1))
  const held = keysIn(value)
  const fitting = Object.entries(homes).flatMap(([home, fields]) =>
    held.some((key) => fields.includes(key)) ? home : [],
  )
  const named = fitting.find((home) => {
    const own = home.replace('coreos.', '')
    return name === own || closestName(name, [own]) !== undefined
  })
  // no other program has its keys below coreos
  const isUnknown = path.length === 2 && path[0] === 'coreos' && !OTHERS.has(name)
  return named ?? (isUnknown ? fitting[0] : undefined)
}

/** A field that stands beside its section, or above it. */
function fieldMeant(path: Path, value: unknown, homes: Homes): string | undefined {
  if (typeof value === 'object' || path.length > (path[0] === 'coreos' ? 2 : 1)) return undefined
  const key = path.at(-1)
  const [home] = Object.entries(homes).find(([, fields]) => fields.includes(plain(key))) ?? []
  return home && `${home}.${key}`
}

/** Where it stands, or else the key whose alias brings it. */
export function lineOfKey(parsed: Parsed, path: Path): number {
  const around = parsed.document.getIn(path.slice(0, -1), true)
  const key = isMap(around) && around.items.find((item) => isScalar(item.key) && item.key.value === path.at(-1))?.key
  if (isNode(key) && key.range) return parsed.lines.linePos(key.range[0]).line
  return path.length > 1 ? lineOfKey(parsed, path.slice(0, -1)) : 1
}
