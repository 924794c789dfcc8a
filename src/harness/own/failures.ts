// How it is told that a function of one's own is wrong, or has thrown.

import { fieldOf, tagOf } from '../../runtime/shapes.ts'

export const isAsync = (value: unknown): boolean => typeof value === 'function' && tagOf(value).startsWith('Async')

/** Half a sentence, with the first line of the stack alone: those below it are ours. */
export function threw(error: unknown): string {
  const stack = fieldOf(error, 'stack')
  const [what, where] = (typeof stack === 'string' ? stack : String(error)).split(/\n +at /)
  return `threw ${what}${where === undefined ? '' : `, at ${where}`}`
}
