// How a service came out: what systemd calls its result. The first thing that goes wrong counts.
//
// Source: systemd.exec(5), "$SERVICE_RESULT"; src/basic/exit-status.c, is_clean_exit.

import type { Exit } from '../processes.ts'
import type { Ends } from '../read/ends.ts'

/** `exec-condition` is no failure: the start was passed over. `fenced` is ours: what ran was past its deadline, and was killed. */
export type Result =
  | 'success'
  | 'exec-condition'
  | 'exit-code'
  | 'signal'
  | 'timeout'
  | 'watchdog'
  | 'protocol'
  | 'resources'
  | 'start-limit-hit'
  | 'fenced'

/** A daemon may end by these; a command may not. */
const CLEAN_SIGNALS: ReadonlySet<string> = new Set(['HUP', 'INT', 'TERM', 'PIPE'])

/** What the end of a command comes to: of any process that is not a daemon's main one. */
export function resultOfCommand(exit: Exit, clean: Ends): Result {
  if (exit.kind === 'exited') return exit.code === 0 || clean.codes.has(exit.code) ? 'success' : 'exit-code'
  return clean.signals.has(exit.signal) ? 'success' : 'signal'
}

/** What the end of an `ExecCondition=` comes to: only 255 or a signal is a failure. */
export function resultOfCondition(exit: Exit, clean: Ends): Result {
  const result = resultOfCommand(exit, clean)
  return result === 'exit-code' && exit.kind === 'exited' && exit.code < 255 ? 'exec-condition' : result
}

/** What the end of a daemon's main process comes to. */
export const resultOfDaemon = (exit: Exit, clean: Ends): Result =>
  exit.kind === 'killed' && CLEAN_SIGNALS.has(exit.signal) ? 'success' : resultOfCommand(exit, clean)

export const isAmong = (exit: Exit, { codes, signals }: Ends): boolean =>
  exit.kind === 'exited' ? codes.has(exit.code) : signals.has(exit.signal)
