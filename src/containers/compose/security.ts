// `security_opt`, as the engine takes it. The engine reads no file of this host, so it is given what is in a profile.

import { type Context, pathOf } from './context.ts'
import type { Field } from './field.ts'

export const securityOf = (field: Field | undefined, context: Context): readonly string[] =>
  (field?.items() ?? []).map((item) => {
    const [, profile] = /^seccomp[=:](?!(?:unconfined|builtin)$)(.+)$/s.exec(item.text()) ?? []
    // with =, since the engine splits at the first one, also within a profile
    return profile === undefined
      ? item.text().replace(/^([\w-]+)=/, '$1:')
      : `seccomp=${profileOf(item, profile, context)}`
  })

function profileOf(field: Field, written: string, context: Context): string {
  if (written.startsWith('{')) return written
  const path = pathOf(field, context, written)
  if (context.files.kindOf(path) !== 'file') field.refuse(`names ${path}, which is no file`)
  const text = context.files.read(path) ?? ''
  try {
    return JSON.stringify(JSON.parse(text))
  } catch {
    return field.refuse(`names a profile that is no JSON: ${path}`)
  }
}
