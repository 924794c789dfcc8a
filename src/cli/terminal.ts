// The terminal, as this program uses it: results go to standard output, everything else to standard error; colours
// only where somebody watches.

import { Console } from 'node:console'
import { syncBuiltinESMExports } from 'node:module'
import picocolors from 'picocolors'

/** Also after `keepOutputForResults`. */
export const standardOutput = process.stdout

export const colour = picocolors.isColorSupported && standardOutput.isTTY === true

export const paint = picocolors.createColors(colour)

/** For each thread that loads somebody's module: what that logs is no result. */
export function logToStandardError(): void {
  globalThis.console = new Console(process.stderr)
}

/** Where a program reads the output: what somebody's module writes to `process.stdout`, in any thread, goes to standard error. */
export function keepOutputForResults(): void {
  Object.defineProperty(process, 'stdout', { get: () => process.stderr })
  syncBuiltinESMExports() // for whoever imports it by name
}

let printed = false
export const hasPrinted = (): boolean => printed

export const print = (text = ''): void => {
  printed = true
  standardOutput.write(`${text}\n`)
}

export const warn = (text: string): void => {
  process.stderr.write(`${text}\n`)
}
