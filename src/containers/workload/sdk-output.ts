// What programs write by the Antithesis SDK where ANTITHESIS_SDK_LOCAL_OUTPUT names a file: a JSON object on each line. Read
// leniently: a program that was killed leaves half a line, and SDKs differ in what they leave out.
// https://antithesis.com/docs/using_antithesis/sdk/fallback/

import { z } from 'zod'
import { JsonInvalid, parseJson } from '../../runtime/json.ts'
import type { Assertion, AssertionTold, Milestone } from './events.ts'
import { WorkloadInvalid } from './template.ts'

/** The environment variable that tells the SDKs where to write. */
export const SDK_OUTPUT = 'ANTITHESIS_SDK_LOCAL_OUTPUT'

/** What the SDKs write, and what their functions are called. */
const TYPES: Readonly<Record<string, { readonly type: Assertion['type']; readonly mustHit?: boolean }>> = {
  always: { type: 'always' },
  always_or_unreachable: { type: 'always', mustHit: false },
  sometimes: { type: 'sometimes' },
  reachability: { type: 'reachability' },
  reachable: { type: 'reachability', mustHit: true },
  unreachable: { type: 'reachability', mustHit: false },
}

/** A script prints them as it can: `true`, `"True"`, `1`. */
const FLAG = z.union([z.boolean(), z.coerce.string().pipe(z.stringbool())], 'expected true or false').nullish()
const NAME = z.union([z.string(), z.number().transform(String)], 'expected a text').nullish()

const ASSERTION = z.object({
  id: NAME,
  message: NAME,
  assert_type: z.string().transform((type) => type.trim().toLowerCase()),
  hit: FLAG,
  must_hit: FLAG,
  condition: FLAG,
  location: z
    .object({ file: z.string().catch(''), begin_line: z.number().catch(0), function: z.string().catch('') })
    .optional()
    .catch(undefined),
  details: z.unknown().optional(),
})

/** What the SDKs write about themselves, and for Antithesis' search. */
const OF_THE_SDK = new Set(['antithesis_sdk', 'antithesis_guidance'])
/** The Go SDK asserts it of itself in a program that was built without CGO, as most are: no promise of the program's. */
const NO_CGO = 'Go application under test compiled with CGO enabled'
const SETUP = 'antithesis_setup'

/** @returns undefined: nothing that a run is judged by, or no whole line */
function readSdkLine(line: string, at: number): AssertionTold | Milestone | undefined {
  const said = entryOf(line)
  if (!said) return undefined
  const [name, value] = said
  if (name === 'antithesis_assert') {
    const assertion = assertionOf(value)
    return assertion && { kind: 'assertion', at, assertion, times: 1 }
  }
  if (name === '' || OF_THE_SDK.has(name)) return undefined
  return { kind: 'milestone', at, name: name === SETUP ? 'setup complete' : name, details: value }
}

/**
 * All that was written since the last look, the same assertion with the same outcome as one event.
 * @throws WorkloadInvalid where an assertion is whole and cannot be read: it may be one that failed
 */
export function readSdkLines(lines: readonly string[], at: number): readonly (AssertionTold | Milestone)[] {
  const told = new Map<string, AssertionTold | Milestone>()
  for (const line of lines) {
    const said = readSdkLine(line, at)
    if (said?.kind === 'assertion') {
      const { id, type, mustHit, hit, condition } = said.assertion
      const key = JSON.stringify([id, type, mustHit, hit, condition])
      const before = told.get(key)
      told.set(key, before?.kind === 'assertion' ? { ...before, times: before.times + 1 } : said)
    } else if (said) told.set(`milestone ${told.size}`, said)
  }
  return [...told.values()]
}

export const isWholeEntry = (text: string): boolean => entryOf(text) !== undefined

/** Python writes these, which JSON does not have; a text may hold the same words. */
const TEXT_OR_NO_NUMBER = /"(?:[^"\\]|\\.)*"|-?\b(?:NaN|Infinity)\b/g

/** The object with which the text begins. */
function entryOf(written: string): readonly [string, unknown] | undefined {
  // a file that lost power may hold zeros where a line was
  const text = written.replaceAll('\0', '').trim()
  if (!text.startsWith('{')) return undefined
  const object = text
    .slice(0, text.lastIndexOf('}') + 1)
    .replaceAll(TEXT_OR_NO_NUMBER, (found) => (found.startsWith('"') ? found : `"${found}"`))
  try {
    return Object.entries(z.record(z.string(), z.unknown()).parse(parseJson(object)))[0] ?? ['', undefined]
  } catch (error) {
    if (error instanceof JsonInvalid) return undefined
    throw error
  }
}

function assertionOf(value: unknown): Assertion | undefined {
  const refuse = (why: string): never => {
    throw new WorkloadInvalid(`an assertion cannot be read (${why}): ${JSON.stringify(value).slice(0, 300)}`)
  }
  const { data, error } = ASSERTION.safeParse(value)
  if (!data) return refuse(error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`).join('; '))
  const { location, details } = data
  const id = data.id || data.message || refuse('it has no message')
  if (id === NO_CGO) return undefined
  const { type, mustHit = data.must_hit ?? false } =
    TYPES[data.assert_type] ?? refuse(`assert_type: expected ${Object.keys(TYPES).join(', ')}`)
  const hit = data.hit ?? true
  const condition = data.condition ?? (hit && type !== 'reachability' && refuse('it has no condition'))
  const where = location && placeOf(location)
  return {
    ...{ id, message: data.message || id, type, hit, mustHit, condition },
    ...(where ? { location: where } : {}),
    ...(details === undefined || details === null ? {} : { details }),
  }
}

const placeOf = (place: { file: string; begin_line: number; function: string }): string =>
  place.file === '' ? place.function : [place.file, ...(place.begin_line > 0 ? [place.begin_line] : [])].join(':')
