// How one file, or one service, overrides another.

import { distinct, hasKeys, inLongForm } from './forms.ts'
import type { Tree } from './tree.ts'

/** Taken whole from what overrides. */
const REPLACED = /^(?:command|entrypoint|healthcheck\.test)$/
/** The path of a whole file. What is below it begins with a slash, up to a service, where paths begin anew. */
const FILE = '/'

const below = (path: string, key: string): string => (path === '/.services' ? '' : path === '' ? key : `${path}.${key}`)

/** A later file over an earlier one. */
export const mergeFiles = (base: Tree | undefined, over: Tree): Tree => merge(base, over, FILE)

/**
 * The tags of what overrides stay, since more may come below it.
 * @param base has no tags left: see `settled`
 * @param path names of fields from the service on, with dots
 */
export function merge(base: Tree | undefined, over: Tree, path = ''): Tree {
  if (base === undefined || over.tag !== undefined || REPLACED.test(path)) return over
  // a variable without a value has that of whoever starts the trial
  if (over.kind === 'nothing') return /^(?:environment|build\.args)\./.test(path) ? over : base
  const [lower, upper] = [inLongForm(base, path), inLongForm(over, path)]
  if (lower.kind === 'mapping' && upper.kind === 'mapping') {
    const entries = new Map(lower.entries)
    for (const [key, tree] of upper.entries) entries.set(key, merge(entries.get(key), tree, below(path, key)))
    return { ...upper, entries }
  }
  if (lower.kind !== 'list' || upper.kind !== 'list') return over
  return { ...upper, items: distinct([...lower.items, ...upper.items], path) }
}

export const settledFile = (file: Tree): Tree => settled(file, FILE)

/** Once all is below it that its tags are about: without them, without what they reset, and with nothing in it twice. */
export function settled({ tag: _, ...tree }: Tree, path = ''): Tree {
  if (tree.kind === 'list') {
    const items = tree.items.filter(stays).map((item) => settled(item, `${path}[]`))
    return { ...tree, items: hasKeys(path) ? distinct(items, path) : items }
  }
  if (tree.kind !== 'mapping') return tree
  const entries = [...tree.entries].filter(([, inner]) => stays(inner))
  return { ...tree, entries: new Map(entries.map(([key, inner]) => [key, settled(inner, below(path, key))])) }
}

const stays = ({ tag }: Tree): boolean => tag !== 'reset'
