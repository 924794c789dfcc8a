// Events of kinds that somebody's platform has made up. They carry `own: true`, so that an event of ours whose kind was damaged
// is not taken for one of them.

import { z } from 'zod'
import { MAX_DEPTH } from '../runtime/json.ts'
import { type Operation, record as plainRecord, type Recordable } from '../runtime/operation.ts'
import { remembered } from '../runtime/remembered.ts'
import { fieldOf, fields, optional, refuse, tagOf, TEXT, type Wrong, wrong, wrongAmong } from '../runtime/shapes.ts'
import type { Event, Stamp } from './event.ts'
import { factSchema } from './fact-schema.ts'

export type OwnEvent = Stamp & Recordable & { readonly own: true; readonly [field: string]: unknown }

/** The events that the platform has recorded under kinds of its own, in the history's order. */
export const ownEvents = (events: readonly Event[]): readonly OwnEvent[] =>
  events.filter((event) => isOwn(event)) as readonly Stamp[] as readonly OwnEvent[]

const isOwnKind = remembered((kind) => factSchema.safeParse({ kind }).error?.issues[0]?.path[0] === 'kind')

export function isOwn(raw: unknown): boolean {
  if (fieldOf(raw, 'own') !== true) return false
  const kind = fieldOf(raw, 'kind')
  return typeof kind === 'string' && isOwnKind(kind)
}

/** Whoever reads a history takes `machine` for the name of one, whatever the kind. */
export const ownSchema = z.looseObject({ machine: z.string().nullish() })
const FACT = fields({ kind: TEXT, machine: optional(TEXT) })

/** Fields of the history. Programs have always been able to set a stamp, as by `at: yield* now()`: only not to what no history takes. */
const TAKEN: Readonly<Record<string, (value: unknown) => boolean>> = {
  id: (value) => typeof value === 'string',
  at: (value) => typeof value === 'number',
  source: (value) => typeof value === 'string',
  seq: (value) => Number.isSafeInteger(value) && Number(value) > 0,
  own: () => false,
  seatrial: () => false,
}

/** Writes an event into the run's history, as it is now. It has a `kind`, which may be one's own, and survives JSON. */
export function record<E extends Recordable>(event: E): Operation<void> {
  refuse('record: event', FACT(event) ?? lostInJson(event, []), record)
  const fact = JSON.parse(JSON.stringify({ ...event, kind: event.kind })) as Recordable
  const [taken] = Object.entries(TAKEN).find(([name, fits]) => name in fact && !fits(fieldOf(fact, name))) ?? []
  if (taken !== undefined)
    refuse('record: event', { path: `.${taken}`, why: 'is a field of the history, expected another name' }, record)
  if (isOwnKind(fact.kind)) return plainRecord({ ...fact, own: true })
  const [issue] = factSchema.safeParse(fact).error?.issues ?? []
  const why = issue && `is a kind of seatrial, and its ${issue.path.join('.')} is wrong (${issue.message})`
  refuse(`record: ${fact.kind}`, why === undefined ? undefined : { path: '', why }, record)
  return plainRecord(fact)
}

/** What JSON would refuse, or drop without a word. @param above the objects and lists that the value is in */
function lostInJson(value: unknown, above: readonly unknown[]): Wrong | undefined {
  if (value === undefined || value === null || typeof value === 'string' || typeof value === 'boolean') return undefined
  if (Number.isFinite(value) || tagOf(value) === 'Date') return undefined
  if (!['Object', 'Array'].includes(tagOf(value))) return wrong(value, 'what survives JSON')
  if (above.includes(value)) return { path: '', why: 'is circular, expected what survives JSON' }
  // with room for the result that has the event in it
  if (above.length > MAX_DEPTH / 2) return { path: '', why: 'lies too deep in lists and objects' }
  return wrongAmong(value, (part) => lostInJson(part, [...above, value]))
}
