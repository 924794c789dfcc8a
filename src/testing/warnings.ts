// Warnings to whoever has called the package, with the line that did.

import { fileURLToPath } from 'node:url'

export type Called = (...given: never[]) => unknown

/** The lines of the stack below a function: an error that is thrown later would not know who asked. */
export function stackBelow(called: Called): string {
  const here = { stack: '' }
  Error.captureStackTrace(here, called)
  return here.stack.split('\n').slice(1).join('\n')
}

/** Of the first line of a stack; undefined: that code is in no file. */
export function fileAt(at: string): string | undefined {
  const place = /^.*?[ (]((?:file:\/\/\/|\/|[a-z]:[\\/]).*):\d+:\d+/i.exec(at)?.[1]
  return place?.startsWith('file:') ? fileURLToPath(place) : place
}

const read = new Set<string>()

/** A test may import a whole application, and has only seconds. */
const MOST_FILES = 30

/** Of calls without `yield*` in the test's file and in what that imports, once for each file. */
export async function warnOfUnyielded(at: string): Promise<void> {
  const file = fileAt(at)
  if (file === undefined || read.has(file)) return
  read.add(file)
  const { unyieldedCalls } = await import('../cli/unyielded/unyielded.ts')
  warn(unyieldedCalls([file], MOST_FILES), at)
}

/**
 * Not by the console, which some set-ups turn into a failure.
 * @param at the lines of the stack, which begin with that of the test
 */
export function warn(warnings: readonly string[], at: string): void {
  const [detail = ''] = at.split('\n')
  for (const says of warnings) process.emitWarning(says, { type: 'SeatrialWarning', detail })
}

/** While the function is still under way. */
export function warnBelow(called: Called, warnings: readonly string[]): void {
  if (warnings.length > 0) warn(warnings, stackBelow(called))
}
