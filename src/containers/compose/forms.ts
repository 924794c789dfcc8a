// One thing may be written in several ways: as a text, a list or a mapping, and as two items that mean the same.

import { targetOf } from './mounts.ts'
import type { Tree } from './tree.ts'

/** Written as lists or as mappings, and mappings either way. */
const PAIRS = /(?:^|\.)(?:environment|labels|args|sysctls|annotations)$/
const HOSTS = /^(?:build\.)?extra_hosts$/
/** Written as one text or as a list, and lists either way. */
const LISTS = /^(?:env_file|tmpfs|dns|dns_search|dns_opt|(?:build\.)?extra_hosts\..*)$/

type Entries = readonly (readonly [string, Tree])[]

const text = ({ source, line }: Tree, text: string): Tree => ({ source, line, kind: 'text', text })
const list = ({ source, line }: Tree, items: readonly Tree[]): Tree => ({ source, line, kind: 'list', items })
const nothing = ({ source, line }: Tree): Tree => ({ source, line, kind: 'nothing' })
const mapping = ({ source, line }: Tree, entries: Entries): Tree => ({
  source,
  line,
  kind: 'mapping',
  entries: new Map(entries),
})

const textIn = (tree: Tree | undefined): string | undefined => (tree?.kind === 'text' ? tree.text : undefined)

/** The form in which two can be merged. @param path names of fields from the service on, with dots */
export function inLongForm(tree: Tree, path: string): Tree {
  if (tree.kind === 'text' && LISTS.test(path)) return list(tree, [tree])
  if (tree.kind === 'text' && path === 'build') return mapping(tree, [['context', tree]])
  if (tree.kind !== 'list') return tree
  const each = (entryOf: (written: string, at: Tree) => Entries[number]): Tree =>
    mapping(
      tree,
      tree.items.map((item) => entryOf(textIn(item) ?? '', item)),
    )
  if (path === 'networks') return each((name, at) => [name, nothing(at)])
  if (path === 'depends_on') return each((name, at) => [name, started(at)])
  if (HOSTS.test(path)) return mapping(tree, hostsIn(tree.items))
  if (!PAIRS.test(path)) return tree
  return each((written, at) => {
    const [, name = written, value] = /^([^=]*)=(.*)$/s.exec(written) ?? []
    return [name, value === undefined ? nothing(at) : text(at, value)]
  })
}

/** What a dependency means that is only named: it overrides a condition too. */
const started = (at: Tree): Tree =>
  mapping(at, [
    ['condition', text(at, 'service_started')],
    ['required', text(at, 'true')],
  ])

/** A name may have several addresses. */
function hostsIn(items: readonly Tree[]): Entries {
  const hosts = new Map<string, readonly Tree[]>()
  for (const item of items) {
    const [, name = '', address = ''] = /^([^:=]*)[:=]?\[?(.*?)\]?$/.exec(textIn(item) ?? '') ?? []
    hosts.set(name, [...(hosts.get(name) ?? []), text(item, address)])
  }
  return [...hosts].flatMap(([name, [first, ...more]]) => (first ? [[name, list(first, [first, ...more])]] : []))
}

/** Of items that mean the same the later counts, in the place of the earlier. */
export function distinct(items: readonly Tree[], path: string): readonly Tree[] {
  const keyOf = KEYS.get(path) ?? textIn
  return [...new Map(items.map((item) => [keyOf(item) ?? item, item])).values()]
}

/** Whether two items of this list may mean the same though they are written differently. */
export const hasKeys = (path: string): boolean => KEYS.has(path)

const KEYS = new Map<string, (item: Tree) => string | undefined>([
  ['volumes', (item) => clean(item.kind === 'text' ? targetOf(item.text) : entry(item, 'target'))],
  ['tmpfs', (item) => clean(textIn(item)?.split(':')[0])],
  ['configs', (item) => from('/', entry(item, 'target') ?? entry(item, 'source') ?? textIn(item))],
  ['secrets', (item) => from('/run/secrets', entry(item, 'target') ?? entry(item, 'source') ?? textIn(item))],
  ['devices', (item) => entry(item, 'target') ?? textIn(item)?.split(':').slice(0, 2).at(-1)],
  ['env_file', (item) => from(item.source.folder, entry(item, 'path') ?? textIn(item))],
])

const entry = (item: Tree, key: string): string | undefined =>
  item.kind === 'mapping' ? textIn(item.entries.get(key)) : undefined

const from = (folder: string, path: string | undefined): string | undefined =>
  path && clean(path.startsWith('/') ? path : `${folder}/${path}`)

const clean = (path: string | undefined): string | undefined =>
  path
    ?.split('/')
    .filter((part) => part !== '' && part !== '.')
    .join('/')
