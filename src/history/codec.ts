// Histories as text: JSON lines. The first says what was run, the last how many events there are, and between them stands
// one event a line. A file without its last line was cut short, and is told as such.

import { z } from 'zod'
import { fileText, JsonInvalid, parseJson } from '../runtime/json.ts'
import { withDerivedId } from './derived-id.ts'
import type { Event } from './event.ts'
import { factSchema } from './fact-schema.ts'
import { isOwn, ownSchema } from './own-events.ts'

/** What a history is of. `schedule` is checked by whoever knows schedules. */
export interface HistoryHeader {
  readonly seatrial: 'history'
  readonly version: 1
  readonly world: 'sim' | 'docker'
  readonly platform: string
  /** Of the platform's module, as it was typed; absent: the reference, or an older version wrote it. */
  readonly platformPath?: string
  readonly schedule: unknown
}

export interface History {
  readonly header: HistoryHeader
  readonly events: readonly Event[]
}

export interface ReadHistory extends History {
  /** The last line that there is, of one that lacks its end. */
  readonly cutAtLine?: number
}

/** The text is not a whole history of this version. The message says where and what was expected. */
export class HistoryInvalid extends Error {
  readonly code = 'HISTORY_INVALID'
}

export const formatHistory = (history: History): string => [...historyLines(history)].join('')

/** The same text in pieces, each of some lines: a long history is more than one string can hold. */
export function* historyLines({ header, events }: History): Generator<string> {
  yield formatLine(header)
  for (let from = 0; from < events.length; from += TOGETHER) {
    yield events
      .slice(from, from + TOGETHER)
      .map(formatLine)
      .join('')
  }
  yield `${JSON.stringify({ seatrial: 'end', events: events.length })}\n`
}

const TOGETHER = 1_000

export const formatLine = (line: HistoryHeader | Event): string => `${JSON.stringify(line)}\n`

/**
 * Reads a whole history, which may begin with a byte-order mark.
 * @throws HistoryInvalid
 */
export const parseHistory = (text: string): History => readLines(fileText(text, 'parseHistory').split('\n'))

/**
 * Reads a history line by line, so that a long one need not be in memory twice.
 * @param partial of a run that was killed: it may end anywhere, and its last line may not be whole
 * @param derivedIds keeps no ids, which takes less memory; each event has its id nevertheless, as its last field
 * @throws HistoryInvalid
 */
export function readLines(lines: Iterable<string>, { partial = false, derivedIds = false } = {}): ReadHistory {
  let header: HistoryHeader | undefined
  let ended: number | undefined
  let number = 0
  const events: Event[] = []
  const texts = new Texts()
  let unread: HistoryInvalid | undefined
  for (const line of lines) {
    if (line === '' && number > 0) continue // what follows the last line end
    number++
    if (unread) throw unread
    const raw = (derivedIds ? withDerivedId(line, parsed) : undefined) ?? parsed(line)
    if (raw === undefined) unread = new HistoryInvalid(`line ${number}: not JSON, expected one JSON object a line`)
    else if (!header) header = checked(headerSchema, raw, number, HEADER)
    else if (ended !== undefined) throw new HistoryInvalid(`line ${number}: expected nothing after the history's end`)
    else if (isEnd(raw)) ended = checked(endSchema, raw, number, 'the end of a history').events
    else events.push(texts.share(checkedEvent(raw, number)))
  }
  if (!header) throw unread ?? new HistoryInvalid(`line 1: not JSON, expected one JSON object a line`)
  if (unread && !partial) throw unread
  if (ended === undefined && !partial) {
    throw new HistoryInvalid(`line ${number}: the history is cut short, expected its last line, {"seatrial":"end", …}`)
  }
  if (ended !== undefined && events.length !== ended) {
    throw new HistoryInvalid(`line ${number}: expected ${ended} events, found ${events.length}`)
  }
  return ended === undefined ? { header, events, cutAtLine: number } : { header, events }
}

const HEADER = 'the header of a seatrial history, version 1'

const isEnd = (raw: unknown): boolean => typeof raw === 'object' && raw !== null && 'seatrial' in raw

/** The value itself: the schemas change nothing, and a copy would take twice the room. */
function checked<T>(schema: z.ZodType<T>, raw: unknown, number: number, expected: string): T {
  const result = schema.safeParse(raw)
  if (result.success) return raw as T
  const issue = result.error.issues[0]
  const place = issue && issue.path.length > 0 ? ` (${issue.path.join('.')}: ${issue.message})` : ''
  throw new HistoryInvalid(`line ${number}: not ${expected}${place}`)
}

/** One half after the other: both at once would be copied into one. */
function checkedEvent(raw: unknown, number: number): Event {
  checked(stampSchema, raw, number, 'an event')
  return checked(schemaOf(raw), raw, number, 'an event') as Event
}

const schemaOf = (raw: unknown): z.ZodType => (isOwn(raw) ? ownSchema : factSchema)

function parsed(line: string): unknown {
  try {
    return parseJson(line)
  } catch (error) {
    if (!(error instanceof JsonInvalid)) throw error
    return undefined
  }
}

/** Most texts of a history are in it many times: names, keys, documents. Here each is kept once. */
class Texts {
  readonly #texts = new Map<string, string>()

  /** The same event, its texts shared with those before it. */
  share<T extends object>(event: T): T {
    const fields = event as Record<string, unknown>
    for (const name in fields) {
      const text = fields[name]
      if (name === 'id' || typeof text !== 'string') continue
      const known = this.#texts.get(text)
      if (known === undefined) this.#texts.set(text, text)
      else fields[name] = known
    }
    return event
  }
}

const headerSchema: z.ZodType<HistoryHeader> = z.looseObject({
  seatrial: z.literal('history'),
  version: z.literal(1),
  world: z.enum(['sim', 'docker']),
  platform: z.string(),
  platformPath: z.string().exactOptional(),
  schedule: z.unknown(),
})

const endSchema = z.looseObject({ seatrial: z.literal('end'), events: z.int().nonnegative() })

const stampSchema = z.looseObject({ id: z.string(), at: z.number(), source: z.string(), seq: z.int().positive() })

export const eventSchema: z.ZodType<Event> = z.custom<Event>().superRefine((raw, context) => {
  const error = stampSchema.safeParse(raw).error ?? schemaOf(raw).safeParse(raw).error
  for (const issue of error?.issues ?? []) context.addIssue({ ...issue })
})
