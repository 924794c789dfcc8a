// Compose files with those that override them and those that they include, as one.

import { type Context, noteUnset, pathOf } from './context.ts'
import { readEnvFile } from './env-file.ts'
import { Field } from './field.ts'
import type { Variables } from './interpolate.ts'
import { mergeFiles } from './merge.ts'
import { ComposeInvalid, parseTrees, type Tree } from './tree.ts'

/**
 * @param paths later ones override earlier ones
 * @param folder to which what is in them is relative
 */
export function load(paths: readonly string[], folder: string, context: Context, level = 0): Tree {
  const own = paths.map((path) => {
    const file = fileAt(path, folder, context)
    if (file) return file
    throw new ComposeInvalid(path, 'there is no such file')
  })
  const merged = own.reduce(mergeFiles)
  const includes = new Field('', merged).get('include')?.items() ?? []
  return [...includes.map((include) => included(include, context, level)), merged].reduce(mergeFiles)
}

/** Undefined: there is no such file. */
export function fileAt(path: string, folder: string, context: Context): Tree | undefined {
  const text = context.files.read(path)
  if (text === undefined) return undefined
  const source = { file: path, folder, variables: context.variables }
  const trees = parseTrees(text, source, (name, at) => noteUnset(context, name, at))
  const [first, ...more] = trees.filter(({ kind }) => kind !== 'nothing')
  if (first === undefined) throw new ComposeInvalid({ source, line: 1 }, 'the file is empty')
  if (first.kind !== 'mapping') throw new ComposeInvalid(first, 'this is no compose file, which begins with services:')
  return more.reduce<Tree>(mergeFiles, first)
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

function included(include: Field, context: Context, level: number): Tree {
  if (level > 20) include.refuse('leads back to itself')
  const isLong = include.kind === 'mapping'
  const named = isLong ? (include.get('path') ?? include.fail('one with its path')) : include
  const paths = named.items().map((item) => pathOf(item, context))
  const directory = isLong ? include.get('project_directory') : undefined
  const folder = directory ? pathOf(directory, context) : context.files.resolve(paths[0] ?? '', '..')
  const given = isLong ? include.get('env_file')?.items() : undefined
  const envFiles = given?.map((file) => fileThatIsThere(file, context)) ?? [context.files.resolve(folder, '.env')]
  const variables = variablesIn(envFiles, context.variables, context)
  return load(paths, folder, { ...context, variables }, level + 1)
}
