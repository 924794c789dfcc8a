// What an operator asks for, read from a request: the fields of its JSON body, and those of its query as texts beside them.

import type { Json } from '../../../runtime/wire.ts'
import type { HttpRequest } from './program-server.ts'

/** No content type, JSON, or what `curl -d` sends by default. */
export const JSON_TYPES = /^(?:application\/(?:json|x-www-form-urlencoded)\b.*)?$/i

export function adminFields({
  query,
  body = '',
  isText,
}: HttpRequest): { readonly asked: Json } | { readonly wrong: string } {
  if (!isText) return { wrong: 'the body is not UTF-8' }
  let asked: Json
  try {
    asked = body === '' ? {} : (JSON.parse(body) as Json)
  } catch {
    return { wrong: 'the body is not JSON' }
  }
  if (typeof asked !== 'object' || asked === null || Array.isArray(asked)) return { asked } // the service refuses it
  const fields = new Map<string, Json>(Object.entries(asked))
  for (const [name, value] of query) {
    const before = fields.get(name)
    if (before === undefined) fields.set(name, value)
    else if (before !== value && JSON.stringify(before) !== value) {
      return { wrong: `the field ${JSON.stringify(name.slice(0, 50))} is given twice, with different values` }
    }
  }
  return { asked: Object.fromEntries(fields) }
}
