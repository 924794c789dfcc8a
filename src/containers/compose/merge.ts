// How one file, or one service, overrides another.

import { targetOf } from './mounts.ts'
import type { Mapping, Tree } from './tree.ts'

/** Taken whole from what overrides. */
const REPLACED = /(?:^|\.)(?:command|entrypoint|healthcheck\.test)$/
/** Written as lists or as mappings, and mappings either way. */
const PAIRS = /(?:^|\.)(?:environment|labels|args|sysctls|annotations)$/
const NAMES = /(?:^|\.)(?:depends_on|networks)$/
/** Written as one text or as a list, and lists either way. */
const LISTS = /^(?:env_file|tmpfs|dns|dns_search|dns_opt)$/

/** A later file over an earlier one. */
export function mergeFiles(base: Tree, over: Tree): Tree {
  const [below, above] = [base, over].map((file) =>
    file.kind === 'mapping' ? file.entries.get('services') : undefined,
  )
  const merged = merge(base, over)
  if (merged.kind !== 'mapping' || below?.kind !== 'mapping' || above?.kind !== 'mapping') return merged
  const services = new Map(below.entries)
  for (const [name, service] of above.entries) services.set(name, merge(services.get(name), service))
  return { ...merged, entries: new Map([...merged.entries, ['services', { ...above, entries: services }]]) }
}

/** @param path names of fields from the service on, with dots */
export function merge(base: Tree | undefined, over: Tree, path = ''): Tree {
  // the tag stays: what the service extends comes below this later
  if (over.tag === 'reset') return { kind: 'nothing', tag: 'reset', source: over.source, line: over.line }
  if (base === undefined || over.tag === 'override' || REPLACED.test(path)) return over
  // a variable without a value has that of whoever starts the trial
  if (over.kind === 'nothing') return /^(?:environment|build\.args)\./.test(path) ? over : base
  const [below, above] = [inLongForm(base, path), inLongForm(over, path)]
  if (below.kind === 'mapping' && above.kind === 'mapping') {
    const entries = new Map(below.entries)
    for (const [key, tree] of above.entries) {
      entries.set(key, merge(entries.get(key), tree, path === '' ? key : `${path}.${key}`))
    }
    return { ...above, entries }
  }
  if (below.kind !== 'list' || above.kind !== 'list') return over
  const keyOf = KEYS[path.split('.').at(-1) ?? '']
  const items = new Map<unknown, Tree>()
  for (const item of [...below.items, ...above.items]) items.set(keyOf?.(item) ?? textIn(item) ?? item, item)
  return { ...above, items: [...items.values()] }
}

const textIn = (tree: Tree | undefined): string | undefined => (tree?.kind === 'text' ? tree.text : undefined)

function inLongForm(tree: Tree, path: string): Tree {
  if (LISTS.test(path) && tree.kind === 'text') return { ...placeOf(tree), kind: 'list', items: [tree] }
  if (path === 'build' && tree.kind === 'text') {
    return { ...placeOf(tree), kind: 'mapping', entries: new Map([['context', tree]]) }
  }
  if (tree.kind !== 'list') return tree
  const { source, line } = tree
  const texts = tree.items.map((item) => [textIn(item) ?? '', item] as const)
  const mapping = (entries: readonly (readonly [string, Tree])[]): Mapping => ({
    ...{ source, line, kind: 'mapping' },
    entries: new Map(entries),
  })
  if (NAMES.test(path)) return mapping(texts.map(([text, at]) => [text, { ...placeOf(at), kind: 'nothing' }]))
  if (!PAIRS.test(path)) return tree
  return mapping(
    texts.map(([text, at]) => {
      const [, name = text, value] = /^([^=]*)=(.*)$/s.exec(text) ?? []
      return [
        name,
        value === undefined ? { ...placeOf(at), kind: 'nothing' } : { ...placeOf(at), kind: 'text', text: value },
      ]
    }),
  )
}

const placeOf = ({ source, line }: Tree): Pick<Tree, 'source' | 'line'> => ({ source, line })

/** Items of the same key are one, and the later counts. */
const KEYS: Readonly<Record<string, (item: Tree) => string | undefined>> = {
  volumes: (item) => (item.kind === 'text' ? targetOf(item.text) : entry(item, 'target')),
  configs: (item) => entry(item, 'target') ?? entry(item, 'source') ?? textIn(item),
  secrets: (item) => entry(item, 'target') ?? entry(item, 'source') ?? textIn(item),
  devices: (item) => textIn(item)?.split(':')[1],
}

const entry = (item: Tree, key: string): string | undefined =>
  item.kind === 'mapping' ? textIn(item.entries.get(key)) : undefined
