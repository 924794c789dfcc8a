// Compose files with those that override them and those that they include, as one.

import { type Context, noteUnset, pathOf } from './context.ts'
import { readEnvFile } from './env-file.ts'
import { extended } from './extends.ts'
import { Field } from './field.ts'
import type { Variables } from './interpolate.ts'
import { noteUnknown } from './left-out.ts'
import { mergeFiles, settledFile } from './merge.ts'
import { ComposeInvalid, having, parseTrees, type Tree, without } from './tree.ts'

/**
 * Each file is made whole, by what it includes and then by what its services extend, before it comes over the earlier ones.
 * @param paths later ones override earlier ones
 * @param folder to which what is in them is relative
 */
export function load(paths: readonly string[], folder: string, context: Context, level = 0): Tree {
  const read = (path: string) => documentsAt(path, context.files.resolve(path, '..'), context)?.reduce(over)
  const whole = (document: Tree, earlier?: Tree): Tree => {
    const file = mergeFiles(includedBy(document, context, level), without(document, 'include'))
    const among = [servicesIn(file), servicesIn(earlier)]
    return withServices(file, (service) => extended(service, among, read, context))
  }
  const [first, ...more] = documentsOf(paths, folder, context)
  if (first === undefined) throw new ComposeInvalid(folder, 'no file is named')
  const merged = more.reduce((earlier, next) => over(earlier, whole(next, earlier)), settledFile(whole(first)))
  return withServices(merged, (service) => builtIn(folder, service))
}

/** The name that the files give their project. Those that they include have no say in it. */
export const nameIn = (paths: readonly string[], folder: string, context: Context): string | undefined =>
  new Field('', documentsOf(paths, folder, context).reduce(over)).get('name')?.text()

const over = (earlier: Tree, next: Tree): Tree => settledFile(mergeFiles(settledFile(earlier), next))

const servicesIn = (file: Tree | undefined): Field | undefined => file && new Field('', file).get('services')

function withServices(file: Tree, change: (service: Field) => Tree): Tree {
  const services = servicesIn(file)
  if (services === undefined) return file
  const entries = new Map(services.entries().map(([name, service]) => [name, change(service)]))
  return having(file, 'services', { ...services.tree, kind: 'mapping', entries })
}

/** A build without a context has the folder of its own project, also when another one includes and overrides it. */
function builtIn(folder: string, service: Field): Tree {
  const build = service.get('build')
  if (build?.kind !== 'mapping' || build.get('context')) return service.tree
  const context: Tree = { source: { ...build.source, folder }, line: build.place.line, kind: 'text', text: '.' }
  return having(service.tree, 'build', having(build.tree, 'context', context))
}

const documentsOf = (paths: readonly string[], folder: string, context: Context): readonly Tree[] =>
  paths.flatMap((path) => {
    const documents = documentsAt(path, folder, context)
    if (documents) return documents
    throw new ComposeInvalid(path, 'there is no such file')
  })

/** One at least. Undefined: there is no such file. */
function documentsAt(path: string, folder: string, context: Context): readonly Tree[] | undefined {
  const text = context.files.read(path)
  if (text === undefined) return undefined
  const source = { file: path, folder, variables: context.variables }
  const trees = parseTrees(text, source, (name, at) => noteUnset(context, name, at))
  const documents = trees.filter(({ kind }) => kind !== 'nothing')
  if (documents.length === 0) throw new ComposeInvalid({ source, line: 1 }, 'the file is empty')
  const other = documents.find(({ kind }) => kind !== 'mapping')
  if (other) throw new ComposeInvalid(other, 'this is no compose file, which begins with services:')
  return documents
}

/**
 * The variables of those files that are there, a later one over an earlier one. A folder is none: Python's are often called `.env`.
 * @param known come before them all
 */
export function variablesIn(
  paths: readonly string[],
  known: Variables,
  context: Pick<Context, 'files' | 'note'>,
): Variables {
  const found = {}
  for (const path of paths) {
    if (context.files.kindOf(path) === 'file')
      Object.assign(found, readEnvFile(path, { known, earlier: found }, context))
  }
  return { ...found, ...known }
}

function fileThatIsThere(field: Field, context: Context): string {
  const path = pathOf(field, context)
  return context.files.kindOf(path) === 'file' ? path : field.fail('a file that is there')
}

/** All that a file includes. Where two differ the first counts. */
function includedBy(file: Tree, context: Context, level: number): Tree | undefined {
  let all: Tree | undefined
  for (const include of new Field('', file).get('include')?.items() ?? []) {
    const next = included(include, context, level)
    for (const [name, service] of servicesIn(next)?.entries() ?? []) {
      const first = servicesIn(all)?.get(name)?.source.file
      if (first === undefined || first === service.source.file) continue
      const means =
        'the two are merged, and that one counts where they differ (releases of docker compose differ in this)'
      context.note(service.place, `${service.name} is in ${first} too: ${means}`)
    }
    // below it for the order of the services, and above it for their values
    all = all ? mergeFiles(mergeFiles(all, next), all) : next
  }
  return all
}

function included(include: Field, context: Context, level: number): Tree {
  if (level > 20) include.refuse('leads back to itself')
  const isLong = include.kind === 'mapping'
  if (isLong) noteUnknown(include, 'path project_directory env_file', context)
  const named = isLong ? (include.get('path') ?? include.fail('one with its path')) : include
  const paths = named.items().map((item) => pathOf(item, context))
  if (paths.length === 0) named.fail('one with a file in it')
  const directory = isLong ? include.get('project_directory') : undefined
  const folder = directory ? pathOf(directory, context) : context.files.resolve(paths[0] ?? '', '..')
  const given = isLong ? include.get('env_file')?.items() : undefined
  const envFiles = given?.map((file) => fileThatIsThere(file, context)) ?? [context.files.resolve(folder, '.env')]
  const variables = variablesIn(envFiles, context.variables, context)
  return without(load(paths, folder, { ...context, variables }, level + 1), 'name')
}
