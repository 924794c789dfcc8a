// What is wrong with a file, in the words of its schema: the place, what was expected there, and what the field is for.

import type { z } from 'zod'
import { suggestion } from '../runtime/meant.ts'
import { fieldsBelow, jsonSchemaOf, schemasAt } from './schema-walk.ts'

interface WrongField {
  readonly path: readonly PropertyKey[]
  readonly message: string
}

/** The first thing to mend: a name that there is not may be why another one is missing. */
export function wrongField(schema: z.ZodType, raw: unknown, { issues }: z.ZodError): WrongField | undefined {
  const issue = issues.find(({ code }) => code === 'unrecognized_keys') ?? issues[0]
  return issue && worded(schema, raw, issue)
}

function worded(schema: z.ZodType, raw: unknown, issue: z.core.$ZodIssue): WrongField {
  const { path, message } = issue
  const inner = issue.code === 'invalid_union' ? likeliest(issue.errors) : undefined
  if (inner) return worded(schema, raw, { ...inner, path: [...path, ...inner.path] })
  if (issue.code === 'invalid_union' && message === 'Invalid input') {
    const forms = formsAt(schema, path)
    const wrong = valueAt(raw, path) === undefined ? 'is missing, ' : ''
    if (forms !== undefined) return { path, message: `${wrong}expected ${forms}` }
  }
  if (issue.code === 'unrecognized_keys') {
    const known = fieldsBelow(schemasAt(jsonSchemaOf(schema), path))
    const [name = ''] = issue.keys
    const forms = known.includes(name) ? formsAt(schema, path) : undefined
    if (forms !== undefined) return { path, message: `has "${name}" beside a field of another form, expected ${forms}` }
    return { path, message: `has no field "${name}"${suggestion(name, known) || `, expected ${known.join(', ')}`}` }
  }
  // What we say ourselves of a wrong value says enough.
  if (issue.code === 'custom' || !/^(?:Invalid|Too)/.test(message)) return { path, message }
  const said = schemasAt(jsonSchemaOf(schema), path).find(({ description }) => description !== undefined)?.description
  const purpose = said === undefined ? '' : ` (${said.replace(/(?:\. |^)Absent: .*/s, '')})`
  const isMissing = issue.code === 'invalid_type' && valueAt(raw, path) === undefined
  return { path, message: (isMissing ? `is missing, expected ${issue.expected}` : message) + purpose }
}

/** `{ at: … } or { on: …, plusMs: … }`. Undefined: not every form that the value may have is told by its fields. */
function formsAt(schema: z.ZodType, path: readonly PropertyKey[]): string | undefined {
  const forms = schemasAt(jsonSchemaOf(schema), path).filter(({ anyOf }) => anyOf === undefined)
  if (forms.length < 2 || forms.some(({ required }) => required === undefined)) return undefined
  return forms.map(({ required = [] }) => `{ ${required.map((name) => `${name}: …`).join(', ')} }`).join(' or ')
}

/** Of several forms that a value may have, the one that it has nearly: the first thing that is wrong there. */
function likeliest(forms: readonly (readonly z.core.$ZodIssue[])[]): z.core.$ZodIssue | undefined {
  const near = forms.filter(([first]) => first && !(first.code === 'invalid_type' && first.path.length === 0))
  const [best] = near.toSorted((one, other) => one.length - other.length)
  return best?.find(({ code }) => code === 'unrecognized_keys') ?? best?.[0]
}

const valueAt = (raw: unknown, path: readonly PropertyKey[]): unknown =>
  path.reduce<unknown>(
    (value, part) => (typeof value === 'object' && value !== null ? Reflect.get(value, part) : undefined),
    raw,
  )
