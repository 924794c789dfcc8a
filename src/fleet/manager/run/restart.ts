// Whether a service that has ended is started again, and how often in a row it may be started.
//
// Source: systemd.service(5), the table at "Restart="; systemd.unit(5), "StartLimitIntervalSec="; src/basic/ratelimit.c.

import type { Exit } from '../processes.ts'
import type { RestartPolicy, Service } from '../read/service.ts'
import { isAmong, type Result } from './result.ts'

/** Whether it is started again by itself. A stop that was asked for is none of these cases. `exit`: its main process's. */
export function restartsAfter(service: Service, result: Result, exit: Exit | undefined): boolean {
  if (exit && isAmong(exit, service.restartNever)) return false
  if (exit && isAmong(exit, service.restartAlways)) return true
  return isWanted(service.restart, result)
}

function isWanted(policy: RestartPolicy, result: Result): boolean {
  switch (policy) {
    case 'no':
      return false
    case 'on-watchdog':
      return result === 'watchdog'
    case 'always':
      return true
    case 'on-success':
      return result === 'success'
    case 'on-failure':
      return result !== 'success'
    case 'on-abnormal':
      return result !== 'success' && result !== 'exit-code'
    case 'on-abort':
      return result === 'signal'
  }
}

/** Counts the starts of one unit. */
export class StartLimit {
  #since = -Infinity
  #starts = 0

  /** Counts a start; false: it is one too many. A window begins with the first start after the last window. */
  admits(now: number, { intervalMs, burst }: Service['startLimit']): boolean {
    if (intervalMs === 0 || burst === 0) return true
    if (now - this.#since >= intervalMs) {
      this.#since = now
      this.#starts = 0
    }
    this.#starts++
    return this.#starts <= burst
  }
}
