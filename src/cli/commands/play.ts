// `seatrial play`: orders one step of a cluster that is up, an action of people or a fault, and says what came of it.

import { existsSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import type { Command } from 'commander'
import { z } from 'zod'
import { printableLine } from '../../reporting/printable.ts'
import { suggestion } from '../../runtime/meant.ts'
import { kinds } from '../../schedule/kinds.ts'
import { fieldsBelow, type JsonSchema, jsonSchemaOf, schemasAt } from '../../schedule/schema-walk.ts'
import { reachDirectly } from '../../worlds/docker/engine/direct.ts'
import { EXIT, type ExitCode, UsageError } from '../exit.ts'
import { notice } from '../notice.ts'
import { ownPromises } from '../own-promises.ts'
import { readText } from '../read-text.ts'
import { print } from '../terminal.ts'
import { UP_PORT } from './up-words.ts'

export const playOptions = (command: Command): Command =>
  command
    .argument('<step>', 'what to do, as in a schedule: publish, power-cut, hang, unlock, …')
    .argument('[fields...]', 'its fields, as name=value or name.inner=value; value @file: what is in the file')
    .option('--at <url>', 'where the cluster takes orders', `http://127.0.0.1:${UP_PORT}`)
    .addHelpText(
      'after',
      '\nLike: play publish version=1.1.0 channel=alpha\n      play power-cut machine=m1 forMs=10000\n' +
        '      play cut machine=m2 direction=both forMs=5000',
    )

const replySchema = z.union([
  z.object({ step: z.number(), done: z.boolean(), says: z.string() }),
  z.object({ error: z.string() }),
])

export async function playCommand(
  step: string,
  fields: readonly string[],
  { at }: { readonly at: string },
): Promise<ExitCode> {
  const schema = await schemaOf(step)
  for (const field of fields) refuseBarePath(step, field)
  const body = JSON.stringify(orderOf(step, fields, schema))
  const url = URL.canParse(at) ? new URL('/steps', at) : undefined
  if (url?.protocol !== 'http:') throw new UsageError(`"${at}" is no URL, expected http://host:port`)
  const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body }
  reachDirectly()
  const answered = await fetch(url, init).catch((cause: unknown) => {
    const why = cause instanceof Error && cause.cause instanceof Error ? `: ${cause.cause.message}` : ''
    throw new UsageError(`no cluster takes orders at ${at}${why}; seatrial up starts one`, { cause })
  })
  const reply = replySchema.safeParse(await answered.json().catch(() => undefined))
  if (!reply.success) throw new UsageError(`${at} does not answer as a cluster that is up does`)
  if ('error' in reply.data) throw new UsageError(printableLine(reply.data.error.replace(/^top:/, () => `${step}:`)))
  print(printableLine(reply.data.says))
  return reply.data.done ? EXIT.holds : EXIT.violated
}

function orderOf(step: string, fields: readonly string[], schema: JsonSchema): unknown {
  const read = fields.map((field) => fieldOf(field, schema))
  const last = new Map(read)
  for (const [name, value] of last) {
    refuseUnknown(step, name.replace(/\..*/, ''), schema)
    // a script may mean to overrule its defaults; a person may mean both
    if (read.some(([other, its]) => other === name && !isDeepStrictEqual(its, value)))
      notice('mind', `${name} is given more than once: only its last value is played`)
  }
  const nested = [...last].map(([name, value]) =>
    name.split('.').reduceRight((inner, part) => ({ [part]: inner }), value),
  )
  return nested.reduce((order, field) => merged(order, field, []), { do: step })
}

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

function merged(one: unknown, other: unknown, path: readonly string[]): unknown {
  if (one === undefined || isDeepStrictEqual(one, other)) return other
  if (!isObject(one) || !isObject(other))
    throw new UsageError(`${path.join('.')} is given twice, with different values`)
  const fields = new Map<string, unknown>(Object.entries(one))
  for (const [name, value] of Object.entries(other)) fields.set(name, merged(fields.get(name), value, [...path, name]))
  return Object.fromEntries(fields)
}

/** The cluster would refuse it too, but in the words of JSON that nobody has typed here. */
function refuseUnknown(step: string, name: string, schema: JsonSchema): void {
  const known = fieldsBelow([schema]).filter((field) => field !== 'do')
  if (schema.additionalProperties !== false || known.includes(name)) return
  const outer = known.find((field) => fieldsBelow(schemasAt(schema, [field])).includes(name))
  const meant = outer === undefined ? suggestion(name, known) : `, did you mean "${outer}.${name}"?`
  throw new UsageError(`${step} has no field "${name}"${meant || `, expected ${known.join(', ') || 'none'}`}`)
}

/** Where the `@` is forgotten, the cluster would take the path for the file's text, and the step would stay in its run. */
function refuseBarePath(step: string, field: string): void {
  const [, name, line] = /^(\w+)=([^@\n][^\n]*)$/.exec(field) ?? []
  if (line === undefined) return
  // no unit file has only one line; an update.conf may
  const isUnit = name === 'file' && ['submit-unit', 'load-unit', 'start-unit'].includes(step)
  if (!isUnit && !(step === 'configure' && name === 'text' && existsSync(line))) return
  const expected = `${name}=@${line.startsWith('[') ? 'PATH' : line}`
  throw new UsageError(`"${field}" is not the text of a ${isUnit ? 'unit file' : 'file'}, expected ${expected}`)
}

/** What the fields of a kind of step are. Of one that only the cluster knows nothing is said. */
async function schemaOf(step: string): Promise<JsonSchema> {
  if (!Object.hasOwn(kinds, step)) await ownPromises() // it may be a kind of one's own
  return Object.hasOwn(kinds, step) ? jsonSchemaOf(kinds[step as keyof typeof kinds].schema) : {}
}

/** How a value of each type but text is written. */
const WRITTEN: Readonly<Record<string, RegExp>> = {
  null: /^null$/,
  boolean: /^(?:true|false)$/,
  integer: /^-?\d+$/,
  number: /^-?\d+(?:\.\d+)?$/,
  array: /^\[/,
  object: /^\{/,
}

/** Where nothing is said of a field. `1.10` is more likely a version than a number. */
const GUESSED = ['string', 'null', 'boolean', 'integer', 'array', 'object']

/** A value is JSON where it is written as one of the types that the step takes there, and else text as it stands. */
export function fieldOf(field: string, step: JsonSchema = {}): readonly [string, unknown] {
  const [, name, typed] = /^(\w+(?:\.\w+)*)=(.*)$/s.exec(field) ?? []
  if (name === undefined || typed === undefined) throw new UsageError(`"${field}" is no field, expected name=value`)
  const said = schemasAt(step, name.split('.')).flatMap(({ type }) => type ?? [])
  const types = said.length > 0 ? said : GUESSED
  const isFile = typed.startsWith('@')
  const value = isFile ? readText(typed.slice(1)) : typed
  if (isFile && types.includes('string')) return [name, value]
  if (!types.some((type) => WRITTEN[type]?.test(isFile ? value.trim() : value))) return [name, value]
  try {
    return [name, JSON.parse(value)]
  } catch {
    throw new UsageError(`"${field}": not JSON`)
  }
}
