// The terminal, as this program uses it: results go to standard output, everything else to standard error; colours
// only where somebody watches.

import { Console } from 'node:console'
import picocolors from 'picocolors'

export const colour = picocolors.isColorSupported && process.stdout.isTTY === true

export const paint = picocolors.createColors(colour)

/** For each thread that loads somebody's module: what that logs is no result. */
export function logToStandardError(): void {
  globalThis.console = new Console(process.stderr)
}

export const print = (text = ''): void => {
  process.stdout.write(`${text}\n`)
}

export const warn = (text: string): void => {
  process.stderr.write(`${text}\n`)
}
