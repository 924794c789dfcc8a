// Tells of an error that ends a command. Under `--json` a harness that fails before it has a result, for want of an engine or
// an image for example, says so in JSON too.

import { EXIT, type ExitCode, explain } from './exit.ts'
import { hasPrinted, paint, print, warn } from './terminal.ts'

export function tellFailure(error: unknown, json: boolean): ExitCode {
  const { exit, text: why } = explain(error)
  warn(`${paint.red('seatrial:')} ${why}`)
  // after a result a second document would make both unreadable
  if (json && exit === EXIT['harness-fault'] && !hasPrinted()) {
    print(JSON.stringify({ seatrial: 'failure', version: 1, verdict: 'harness-fault', why }))
  }
  return exit
}
