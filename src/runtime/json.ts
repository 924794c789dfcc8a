// JSON from outside, read so that what is wrong with it has a line.

/** The text is no JSON that can be taken. The message is one line and begins with the line in the text. */
export class JsonInvalid extends Error {
  readonly code = 'JSON_INVALID'
}

/** How deep lists and objects may be nested: code that walks through values recurses as deep. */
export const MAX_DEPTH = 100

/** What was read from a file, without the byte-order mark that `readFileSync` leaves in it. */
export function fileText(text: unknown, caller: string): string {
  if (typeof text === 'string') return text.replace(/^\uFEFF/, '')
  const what = ArrayBuffer.isView(text) ? 'bytes' : `of type ${typeof text}`
  throw new TypeError(`${caller}: text is ${what}, expected JSON as a text, such as readFileSync(path, 'utf8')`)
}

/** @throws JsonInvalid */
export function parseJson(text: string): unknown {
  const deep = tooDeepAt(text, MAX_DEPTH)
  if (deep !== undefined) {
    throw new JsonInvalid(`line ${lineAt(text, deep)}: more than ${MAX_DEPTH} lists and objects in each other`)
  }
  try {
    return JSON.parse(text)
  } catch (cause) {
    const message = cause instanceof Error ? cause.message : String(cause)
    // The engine may add the position and an excerpt of the text: both are cut off.
    const [what = message] = message.split(/ in JSON at |, (?:\.\.\.)?"/)
    throw new JsonInvalid(`line ${lineOf(text, message)}: ${what.replaceAll(/\s+/g, ' ')}`, { cause })
  }
}

const lineAt = (text: string, at: number): number => text.slice(0, at).split('\n').length

/** The line of a syntax error. For an unexpected token the engine may give no position: then it is found by bisection. */
function lineOf(text: string, message: string): number {
  const [, position] = / at position (\d+)/.exec(message) ?? []
  if (position !== undefined) return lineAt(text, Number(position))
  const lines = text.trimEnd().split('\n')
  let [before, until] = [0, lines.length]
  while (until - before > 1) {
    const middle = (before + until) >> 1
    if (hasStrangeToken(lines.slice(0, middle).join('\n'))) until = middle
    else before = middle
  }
  return until
}

function hasStrangeToken(text: string): boolean {
  try {
    JSON.parse(text)
    return false
  } catch (error) {
    return String(error).includes('Unexpected token')
  }
}

/**
 * The position at which lists and objects are nested deeper than `most`, if any; brackets in strings do not count. Works
 * without recursion, so that a text can be checked before it is parsed.
 */
export function tooDeepAt(text: string, most: number): number | undefined {
  let [depth, inString] = [0, false]
  for (let at = 0; at < text.length; at++) {
    const char = text.charCodeAt(at)
    if (char === QUOTE) inString = !inString
    else if (inString) at += char === BACKSLASH ? 1 : 0
    else if (char === 0x5b || char === 0x7b) {
      if (++depth > most) return at
    } else if (char === 0x5d || char === 0x7d) depth--
  }
  return undefined
}

/** A text, with the colon that makes it the name of a field; or where an object begins or ends. */
const PARTS = /("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?|[{}]/g

/**
 * Of a field that an object has twice JSON.parse takes the last, and drops the other without a word.
 * @param text is JSON
 * @returns a line that names the first such field; undefined: there is none
 */
export function fieldTwice(text: string): string | undefined {
  const objects: Set<string>[] = []
  for (const { 0: part, 1: name, 2: colon, index } of text.matchAll(PARTS)) {
    if (part === '{') objects.push(new Set())
    else if (part === '}') objects.pop()
    else if (name !== undefined && colon !== undefined) {
      if (objects.at(-1)?.has(name))
        return `line ${lineAt(text, index)}: ${name} is there twice, and only this one counts`
      objects.at(-1)?.add(name)
    }
  }
  return undefined
}

const QUOTE = 0x22
const BACKSLASH = 0x5c
