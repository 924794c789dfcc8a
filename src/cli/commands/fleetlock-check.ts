// Runs an operator's own check: reboots are held back while it fails.

import { printableLine } from '../../reporting/printable.ts'
import type { Port } from '../../runtime/host.ts'
import { type Checked, hasPassed, runCheck } from '../run-check.ts'

/** A client of FleetLock waits for its answer about as long. */
const WITHIN_MS = 20_000

const LONGEST = 200

/**
 * @param command for the system's shell; whatever but 0 holds reboots back, and so does one that does not end
 * @param say told when that begins and when it is over
 */
export function checkPort(command: string, say: (line: string) => void, withinMs = WITHIN_MS): Port {
  let held: { readonly why: string; readonly from: Date } | undefined
  const note = (why: string | null): void => {
    if (why !== null && held === undefined) {
      held = { why, from: new Date() }
      say(`reboots are held back from ${held.from.toISOString()}: ${why}`)
    } else if (why === null && held !== undefined) {
      say(`reboots were held back from ${held.from.toISOString()} to ${new Date().toISOString()}: ${held.why}`)
      held = undefined
    }
  }
  return (_, reply) => {
    const unwanted = new AbortController()
    reply.dropped = () => unwanted.abort()
    void runCheck(command, withinMs, unwanted.signal).then((checked) => {
      if (unwanted.signal.aborted) return
      const why = hasPassed(checked) ? null : reasonOf(checked)
      note(why)
      if (reply.open) reply.answer(why)
    })
  }
}

/** What the check printed first, or else how it ended. */
function reasonOf({ ended, stdout, stderr }: Checked): string {
  if (ended === 'late') return 'the check did not end in time'
  const [line] = `${stdout}\n${stderr}`.split('\n').flatMap((text) => text.trim() || [])
  if (line !== undefined) return printableLine(line).slice(0, LONGEST)
  return `the check ended with ${'code' in ended ? ended.code : ended.signal}`
}
