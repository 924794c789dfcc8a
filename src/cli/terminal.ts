// The terminal, as this program uses it: results go to standard output, everything else to standard error; colours
// only where somebody watches.

import picocolors from 'picocolors'

export const colour = picocolors.isColorSupported && process.stdout.isTTY === true

export const paint = picocolors.createColors(colour)

export const print = (text = ''): void => {
  process.stdout.write(`${text}\n`)
}

export const warn = (text: string): void => {
  process.stderr.write(`${text}\n`)
}
