// `systemctl`, where it starts, stops or signals units whose names are known. Whatever else it does is of no consequence here.

import { unitOrderOf } from '../../../fleet/manager/read/orders.ts'
import type { SystemctlCall } from '../../../fleet/manager/systemctl.ts'
import type { UnitName } from '../../../fleet/unit.ts'
import type { Exit } from '../../../fleet/manager/processes.ts'
import { exited, type Running, type Watcher } from './running.ts'
import { signalAmong } from './wrappers.ts'

/** The machine's systemd, as its programs reach it. */
export interface Systemd {
  call(call: SystemctlCall): void
  /** Signals all processes of a unit. */
  kill(unit: UnitName, signal: string): void
}

const VERBS: readonly SystemctlCall['verb'][] = ['start', 'stop', 'restart', 'try-restart']

/** Undefined: it is nothing of that. */
export function systemctlRun(args: readonly string[], systemd: Systemd, watcher: Watcher): Running | undefined {
  const { verb: written, units } = unitOrderOf(args) ?? {}
  const verb = VERBS.find((each) => each === written)
  if (units === undefined || (verb === undefined && written !== 'kill')) return undefined
  let isOver = false
  const end = (exit: Exit): void => {
    if (isOver) return
    isOver = true
    watcher.ended(exit)
  }
  return {
    signal: (signal) => end({ kind: 'killed', signal }),
    begin() {
      const done = (failure?: string): void => end(exited(failure === undefined ? 0 : 1, failure))
      if (verb !== undefined) return systemd.call({ verb, units, waits: !args.includes('--no-block'), done })
      for (const unit of units) systemd.kill(unit, signalAmong(args))
      done()
    },
  }
}
