// A few fields of a stored run, for a remark on it. They are read without its events, and what is damaged says nothing:
// whoever needs the whole file is told what is wrong with it.

import { join } from 'node:path'
import { z } from 'zod'
import type { RunResult } from '../reporting/result.ts'
import { JsonInvalid, parseJson } from '../runtime/json.ts'
import { UsageError } from './exit.ts'
import { readHeader } from './files.ts'
import { linesOf } from './read-text.ts'
import { startsAs } from './run-files.ts'

/** Undefined: it is no JSON. */
export function valueOf(text: string): unknown {
  try {
    return parseJson(text)
  } catch (error) {
    if (error instanceof JsonInvalid) return undefined
    throw error
  }
}

/** The lines of a result before its events: a field each. None where it is no result. */
export function* headLines(result: string): Generator<string> {
  if (!startsAs(result, 'result')) return
  for (const line of linesOf(result)) {
    if (line.startsWith('  "events": ')) return
    yield line
  }
}

function resultFields(result: string): unknown {
  const fields = [...headLines(result)].flatMap((line) => /^ {2}(".*),\s*$/s.exec(line)?.[1] ?? [])
  return valueOf(`{${fields.join(',')}}`)
}

const historyFields = (history: string): unknown => (startsAs(history, 'history') ? readHeader(history) : undefined)

function fieldsAs<T>(schema: z.ZodType<T>, read: () => unknown): T | undefined {
  try {
    return schema.safeParse(read()).data
  } catch (error) {
    if (error instanceof UsageError) return undefined
    throw error
  }
}

const aboutRun = z.object({
  platform: z.string(),
  platformPath: z.string().exactOptional(),
  schedule: z.looseObject({}),
})

/** What the run in a directory has played, and on what; undefined: neither a history nor a result tells. */
export const aboutRunIn = (folder: string): z.infer<typeof aboutRun> | undefined =>
  fieldsAs(aboutRun, () => historyFields(join(folder, 'history.jsonl'))) ??
  fieldsAs(aboutRun, () => resultFields(join(folder, 'result.json')))

const find = z.object({ origin: z.object({ seed: z.number(), run: z.number(), invariant: z.string() }) })

/**
 * By which hunt and promise a run was found: that promise leads also when it is judged or played again. The rest of its origin
 * is about the hunt, and not carried on.
 */
export const findIn = (result: string): Pick<RunResult, 'origin'> => fieldsAs(find, () => resultFields(result)) ?? {}
