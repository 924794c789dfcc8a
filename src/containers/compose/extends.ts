// Services that take over what another one has, of the same file or of another.

import { type Context, pathOf } from './context.ts'
import { Field } from './field.ts'
import { noteUnknown } from './left-out.ts'
import { merge, settled } from './merge.ts'
import { type Tree, without } from './tree.ts'

/** @returns what is in the file; undefined: there is no such file */
export type ReadFile = (path: string) => Tree | undefined

/** Where a service is looked for that is named without a file: in the first of them that has it. */
type Among = readonly (Field | undefined)[]

/** The service with all that it takes over, and without its `extends`. */
export function extended(service: Field, among: Among, read: ReadFile, context: Context, level = 0): Tree {
  const from = service.get('extends')
  if (from === undefined) return service.tree
  if (level > 20) from.refuse('leads back to itself')
  const isLong = from.kind === 'mapping'
  if (isLong) noteUnknown(from, 'service file', context)
  const named = (isLong ? from.get('service') : from) ?? from.fail('one with a service')
  const file = isLong ? from.get('file') : undefined
  const others = file ? [servicesOf(file, read, context)] : among
  const base =
    others.map((services) => services?.get(named.text())).find((found) => found !== undefined) ??
    named.fail(`a service of ${file?.text() ?? 'this file'}`)
  return merge(settled(extended(base, others, read, context, level + 1)), without(service.tree, 'extends'))
}

function servicesOf(file: Field, read: ReadFile, context: Context): Field {
  const tree = read(pathOf(file, context)) ?? file.fail('a file that is there')
  return new Field('', tree).get('services') ?? file.fail('a file with services')
}
