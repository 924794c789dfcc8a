// The variables that a service gets: from the files that it names, and above them its own.

import { type Context, pathOf, variablesAt } from './context.ts'
import { readEnvFile } from './env-file.ts'
import type { Field } from './field.ts'

type Values = Readonly<Record<string, string>>

export function environmentOf(service: Field, context: Context): Values {
  const own = valuesOf(service.get('environment'), context)
  const found = {}
  for (const field of service.get('env_file')?.items() ?? []) {
    Object.assign(found, fileOf(field, own, found, context))
  }
  return { ...found, ...own }
}

/** One without a value has that of whoever starts the trial, or is not there. */
export function valuesOf(field: Field | undefined, context: Context): Values {
  if (field === undefined) return {}
  const variables = variablesAt(field, context)
  return withValues([...field.pairs()].map(([name, value]) => [name, value ?? variables[name]]))
}

/** @param own the service's `environment` @param earlier those of its other files */
function fileOf(field: Field, own: Values, earlier: Values, context: Context): Values {
  const path = field.kind === 'mapping' ? (field.get('path') ?? field.fail('one with its path')) : field
  const isNeeded = field.kind !== 'mapping' || (field.get('required')?.flag() ?? true)
  const whole = pathOf(path, context)
  const text = context.files.read(whole)
  if (text === undefined) return isNeeded ? path.fail('a file that is there') : {}
  if (field.kind === 'mapping' && field.get('format')?.text() === 'raw') {
    const lines = text.split(/\r\n|\n/).filter((line) => /^[^#=]+=/.test(line))
    return Object.fromEntries(
      lines.map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]),
    )
  }
  const known = { ...own, ...variablesAt(field, context) }
  return withValues(Object.entries(readEnvFile(whole, { known, earlier }, context)))
}

const withValues = (pairs: readonly (readonly [string, string | undefined])[]): Values =>
  Object.fromEntries(pairs.flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])))
