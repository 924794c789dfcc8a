// The variables that a service gets: from the files that it names, and above them its own.

import { type Context, pathOf, variablesAt } from './context.ts'
import { readEnvFile, readRawEnvFile } from './env-file.ts'
import type { Field } from './field.ts'
import type { Variables } from './interpolate.ts'

type Values = Readonly<Record<string, string>>

export function environmentOf(service: Field, context: Context): Values {
  const own = namedIn(service.get('environment'), context)
  const found = {}
  for (const field of service.get('env_file')?.items() ?? []) {
    Object.assign(found, fileOf(field, withValues(own), found, context))
  }
  // one that is named without a value takes away that of a file
  return withValues({ ...found, ...own })
}

/** One without a value has that of whoever starts the trial, or is not there. */
export const valuesOf = (field: Field | undefined, context: Context): Values => withValues(namedIn(field, context))

/** One without a value is empty. */
export const labelsOf = (field: Field | undefined): Values =>
  Object.fromEntries([...(field?.pairs() ?? [])].map(([name, value]) => [name, value ?? '']))

function namedIn(field: Field | undefined, context: Context): Variables {
  if (field === undefined) return {}
  for (const [, { name, place, written }] of field.kind === 'mapping' ? field.entries() : []) {
    if (written === undefined) continue
    const means = 'docker compose reads a number or a date there, and makes another text of it (put it in quotes)'
    context.note(place, `${name} is taken as it is written: ${means}`)
  }
  const variables = variablesAt(field, context)
  return Object.fromEntries([...field.pairs()].map(([name, value]) => [name, value ?? variables[name]]))
}

/** @param own the service's `environment` @param earlier those of its other files */
function fileOf(field: Field, own: Values, earlier: Values, context: Context): Values {
  const path = field.kind === 'mapping' ? (field.get('path') ?? field.fail('one with its path')) : field
  const isNeeded = field.kind !== 'mapping' || (field.get('required')?.flag() ?? true)
  const whole = pathOf(path, context)
  if (context.files.kindOf(whole) === undefined) return isNeeded ? path.fail('a file that is there') : {}
  const format = field.kind === 'mapping' ? field.get('format') : undefined
  if (format?.text() && format.text() !== 'raw') format.fail('raw, or no format')
  const known = { ...own, ...variablesAt(field, context) }
  return withValues((format?.text() ? readRawEnvFile : readEnvFile)(whole, { known, earlier }, context))
}

const withValues = (variables: Variables): Values =>
  Object.fromEntries(
    Object.entries(variables).flatMap(([name, value]) => (typeof value === 'string' ? [[name, value]] : [])),
  )
