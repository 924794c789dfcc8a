// How it is told that a function of one's own is wrong, or has thrown.

import { fieldOf, returnedWrong, type Shape, tagOf } from '../../runtime/shapes.ts'

export const isAsync = (value: unknown): boolean => typeof value === 'function' && tagOf(value).startsWith('Async')

/** The folder of our code, as stacks have it: in a URL, or as a path. */
const OURS = import.meta.url.replace(/^file:\/\/|harness\/own\/[^/]+$/g, '')
const NOT_OWN = [OURS, decodeURIComponent(OURS), '/node_modules/', '\\node_modules\\']

/** What is built into the language or into Node has no file. */
const isOwn = (line: string): boolean =>
  /:\d+:\d+\)?$/.test(line) && !/(?:^|\()node:/.test(line) && !NOT_OWN.some((folder) => line.includes(folder))

/** Half a sentence, with one line of the stack: the first of one's own, which may have called us or a package. */
export function threw(error: unknown): string {
  const stack = fieldOf(error, 'stack')
  const [what, ...lines] = (typeof stack === 'string' ? stack : String(error)).split(/\n +at /)
  const where = lines.find(isOwn) ?? lines[0]
  return `threw ${what}${where === undefined ? '' : `, at ${where}`}`
}

/** @throws TypeError where a piece or a rule has returned something else: the platform has crashed */
export function returned<Value>(name: string, shape: Shape, value: Value): Value {
  const found = shape(value)
  if (found === undefined) return value
  const what = `what ${name} returns`
  const error = new TypeError(`${found.path === '' ? '' : `${what}: `}${returnedWrong(what, found)}`)
  error.stack = `TypeError: ${error.message}` // it has returned, and the lines would be ours
  throw error
}
