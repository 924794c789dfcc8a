// Results as text. A stored result can be shown again by any format, and judged again by a newer judge; what is foreign
// or from a newer version is refused with one line.

import { z } from 'zod'
import { scheduleSchema } from '../schedule/schedule.ts'
import { eventSchema } from '../history/codec.ts'
import { JsonInvalid, parseJson } from '../runtime/json.ts'
import { escapedInJson } from './printable.ts'
import type { RunResult } from './result.ts'

const VERSION = 1

/** The text is not a result that this version can show. The message says where, what, and what was expected. */
export class ResultInvalid extends Error {
  readonly code = 'RESULT_INVALID'
}

const ids = z.array(z.string())

const verdict = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('holds'), judged: z.number().exactOptional() }),
  z.object({ kind: z.literal('violated'), violation: z.object({ says: z.string(), at: z.number(), events: ids }) }),
  z.object({ kind: z.literal('undecided'), why: z.string() }),
])

const judgement = z.object({
  verdict: z.enum(['holds', 'violated', 'undecided', 'harness-fault']),
  assumptions: z.array(
    z.object({
      id: z.string(),
      says: z.string(),
      broken: z.object({ why: z.string(), events: ids }).exactOptional(),
    }),
  ),
  invariants: z.array(
    z.object({
      id: z.string(),
      promise: z.string(),
      nature: z.enum(['safety', 'liveness']),
      cases: z.string().exactOptional(),
      verdict,
    }),
  ),
  goals: z.array(z.object({ id: z.string(), says: z.string(), met: z.boolean(), event: z.string().exactOptional() })),
  waits: z
    .array(z.object({ machines: ids, says: z.string(), forGood: z.boolean(), remedy: z.string().exactOptional() }))
    .exactOptional(),
  shutWindows: ids.exactOptional(),
  notKnown: ids.exactOptional(),
  except: ids.exactOptional(),
})

const counts = z.record(z.string(), z.number())

const find = z.object({
  fingerprint: z.string(),
  invariant: z.string(),
  says: z.string(),
  seed: z.number(),
  run: z.number(),
  times: z.number(),
  steps: z.number(),
  folder: z.string().exactOptional(),
})

const share = z.object({
  seed: z.number(),
  options: z.string(),
  of: z.number(),
  runs: z.number().exactOptional(),
  done: z.array(z.number()),
  cut: z.array(z.number()).exactOptional(),
})

const hunt = z.object({
  seed: z.number(),
  runs: z.number(),
  ms: z.number(),
  virtualMs: z.number(),
  goals: counts,
  steps: counts,
  inVain: counts.exactOptional(),
  violated: ids,
  undecided: z.number(),
  waiting: z.number().exactOptional(),
  shortestUndecided: z.object({ schedule: scheduleSchema, invariant: z.string(), why: z.string() }).exactOptional(),
  open: counts.exactOptional(),
  judged: counts.exactOptional(),
  broken: counts.exactOptional(),
  finds: z.array(find).exactOptional(),
  ended: z.enum(['time', 'runs', 'quiet', 'enough', 'interrupted', 'harness-fault', 'whole']).exactOptional(),
  asked: z.number().exactOptional(),
  covered: z.object({ steps: z.number(), situations: z.number() }).exactOptional(),
  shares: z.array(share).exactOptional(),
  missing: ids.exactOptional(),
  caveats: z.array(z.string()).exactOptional(),
})

const origin = z.object({
  seed: z.number(),
  run: z.number(),
  shrunk: z.object({ fromSteps: z.number(), runs: z.number(), ms: z.number() }).exactOptional(),
  drawn: scheduleSchema.exactOptional(),
  invariant: z.string().exactOptional(),
  fingerprint: z.string().exactOptional(),
  times: z.number().exactOptional(),
  flaky: z.literal(true).exactOptional(),
})

const resultSchema: z.ZodType<RunResult> = z.object({
  seatrial: z.literal('result'),
  version: z.literal(VERSION),
  id: z.string(),
  world: z.enum(['sim', 'docker']),
  platform: z.string(),
  platformPath: z.string().exactOptional(),
  schedule: scheduleSchema,
  judgement,
  events: z.array(eventSchema),
  origin: origin.exactOptional(),
  hunt: hunt.exactOptional(),
  environment: z.object({
    seatrial: z.string(),
    node: z.string(),
    startedAt: z.string(),
    details: z.record(z.string(), z.string()),
  }),
  duration: z.object({ wallMs: z.number(), virtualMs: z.number() }),
  replay: z.string(),
})

/** Writes a result as JSON: a line for each event, so that a diff and a pager can work with it. */
export function formatResult({ events, ...head }: RunResult): string {
  const fields = Object.entries(head).map(([name, value]) => `  ${JSON.stringify(name)}: ${written(value)}`)
  const lines = events.map((event) => `    ${written(event)}`)
  const history = lines.length === 0 ? '[]' : `[\n${lines.join(',\n')}\n  ]`
  return `{\n${[...fields, `  "events": ${history}`].join(',\n')}\n}\n`
}

export type ResultHead = Partial<Pick<RunResult, 'judgement' | 'hunt' | 'platformPath'>>

const headSchema = z.object({
  judgement: judgement.exactOptional(),
  hunt: hunt.exactOptional(),
  platformPath: z.string().exactOptional(),
})

/** What one line of a result says of these: so nobody reads a long history for them. */
export function headInLine(line: string): ResultHead {
  const [, field] = /^ {2}("(?:judgement|hunt|platformPath)": .*),\s*$/.exec(line) ?? []
  try {
    return field === undefined ? {} : (headSchema.safeParse(parseJson(`{${field}}`)).data ?? {})
  } catch (error) {
    if (error instanceof JsonInvalid) return {}
    throw error
  }
}

const written = (value: unknown): string => escapedInJson(JSON.stringify(value))

/**
 * Reads a result from JSON text.
 * @throws ResultInvalid
 */
export function parseResult(text: string): RunResult {
  let raw: unknown
  try {
    raw = parseJson(text)
  } catch (cause) {
    if (!(cause instanceof JsonInvalid)) throw cause
    throw new ResultInvalid(`top: not JSON (${cause.message}), expected a seatrial result`, { cause })
  }
  const { seatrial, version } = (typeof raw === 'object' && raw !== null ? raw : {}) as Record<string, unknown>
  if (seatrial !== 'result') {
    const what = seatrial === undefined ? 'missing' : `is ${quoted(seatrial)}`
    throw new ResultInvalid(`seatrial: ${what}, expected "result"`)
  }
  if (version !== VERSION) {
    const hint = typeof version === 'number' && version > VERSION ? '; a newer seatrial wrote it' : ''
    throw new ResultInvalid(`version: is ${quoted(version)}, expected ${VERSION}${hint}`)
  }
  const parsed = resultSchema.safeParse(raw)
  if (!parsed.success) throw new ResultInvalid(firstIssue(parsed.error))
  return parsed.data
}

function firstIssue(error: z.ZodError): string {
  const issue = error.issues[0]
  if (!issue) return `top: not a result of version ${VERSION}`
  const more = error.issues.length > 1 ? ` (and ${error.issues.length - 1} more)` : ''
  const message = issue.message.replaceAll(/\s+/g, ' ')
  return `${placeOf(issue.path)}: ${message}${more}; expected a seatrial result of version ${VERSION}`
}

/** `events[12].kind` */
function placeOf(path: readonly PropertyKey[]): string {
  const parts = path.map((part) => (typeof part === 'number' ? `[${part}]` : `.${String(part)}`))
  return parts.join('').replace(/^\./, '') || 'top'
}

const quoted = (value: unknown): string => (value === undefined ? 'missing' : JSON.stringify(value).slice(0, 100))
