// Configs and secrets: files that a service finds in its container.

import { type Context, pathOf, variablesAt } from './context.ts'
import type { Field } from './field.ts'
import type { InnerFile } from './project.ts'

/** @param root the whole file, which says where their content is */
export const innerFilesOf = (service: Field, root: Field, context: Context): readonly InnerFile[] => [
  ...(service.get('configs')?.items() ?? []).flatMap((use) => fileOf(use, root.get('configs'), '/', context)),
  ...(service.get('secrets')?.items() ?? []).flatMap((use) =>
    fileOf(use, root.get('secrets'), '/run/secrets/', context),
  ),
]

function fileOf(use: Field, all: Field | undefined, folder: string, context: Context): readonly InnerFile[] {
  const isLong = use.kind === 'mapping'
  const name = (isLong ? (use.get('source') ?? use.fail('one with its source')) : use).text()
  const target = (isLong ? use.get('target')?.text() : undefined) ?? name
  const definition = all?.get(name) ?? use.fail(`one that stands below ${folder === '/' ? 'configs' : 'secrets'}:`)
  const path = target.startsWith('/') ? target : folder + target
  const file = definition.get('file')
  if (file) {
    const source = pathOf(file, context)
    return context.files.kindOf(source) === undefined ? file.fail('a file that is there') : [{ target: path, source }]
  }
  const content = contentOf(definition, context)
  if (content === undefined) {
    context.note(definition.place, `${definition.name} is not in this file: services that name it find no ${path}`)
    return []
  }
  const [mode, uid, gid] = isLong ? ['mode', 'uid', 'gid'].map((key) => use.get(key)) : []
  return [{ target: path, content, mode: mode?.mode() ?? 0o444, uid: uid?.count() ?? 0, gid: gid?.count() ?? 0 }]
}

/** Undefined: somebody else has it, such as a swarm. */
function contentOf(field: Field, context: Context): string | undefined {
  const variable = field.get('environment')
  if (variable) return variablesAt(field, context)[variable.text()] ?? variable.fail('a variable that is set')
  return field.get('content')?.text()
}
