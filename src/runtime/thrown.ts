// Answers that are errors: the kernel throws them into the program that waits.

import { tagOf } from './shapes.ts'

export class Thrown {
  readonly error: unknown
  constructor(error: unknown) {
    this.error = error
  }
}

/** Types would tell, but Node runs a module without checking them. Passed over, a daemon without its star would simply never run. */
export function notAnOperation(yielded: unknown): Thrown {
  const tag = tagOf(yielded)
  const error = new TypeError(
    tag === 'Generator'
      ? 'it yields a program, expected yield* before it: the star is missing'
      : `it yields ${tag === 'Promise' ? 'a promise' : 'what is no operation'}: a program waits by yield* on an operation or another program`,
  )
  error.stack = `TypeError: ${error.message}` // the lines would be the kernel's, and not the program's
  return new Thrown(error)
}
