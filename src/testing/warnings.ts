// Warnings to whoever has called the package, with the line that did.

export type Called = (...given: never[]) => unknown

/** The lines of the stack below a function: an error that is thrown later would not know who asked. */
export function stackBelow(called: Called): string {
  const here = { stack: '' }
  Error.captureStackTrace(here, called)
  return here.stack.split('\n').slice(1).join('\n')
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
