// `systemctl`, where it starts, stops or signals units whose names are known, or reboots. Whatever else it does
// is of no consequence here.

import { machineOrderOf } from '../../../fleet/manager/read/machine-orders.ts'
import { unitOrderOf } from '../../../fleet/manager/read/orders.ts'
import type { RebootCall, SystemctlCall } from '../../../fleet/manager/systemctl.ts'
import type { UnitName } from '../../../fleet/unit.ts'
import type { Exit } from '../../../fleet/manager/processes.ts'
import { exited, type Order, type Running, type Watcher } from './running.ts'
import { signalAmong } from './wrappers.ts'

/** The machine's systemd, as its programs reach it. */
export interface Systemd {
  call(call: SystemctlCall | RebootCall): void
  /** Signals all processes of a unit. */
  kill(unit: UnitName, signal: string): void
  /** Signals one of them, as `$MAINPID` names it. False: it is not there. */
  signal(process: string, signal: string): boolean
}

const VERBS: readonly SystemctlCall['verb'][] = ['start', 'stop', 'restart', 'try-restart']

const NAMES: ReadonlySet<string> = new Set(['systemctl', 'reboot', 'shutdown'])

/** Also for `reboot` and `shutdown`, which are other names of it. Undefined: it is nothing of that. */
export function systemctlRun(
  name: string,
  { argv, unit: by }: Order,
  systemd: Systemd,
  watcher: Watcher,
): Running | undefined {
  if (!NAMES.has(name)) return undefined
  const args = argv.slice(1)
  if (machineOrderOf([name, ...args])?.kind === 'reboot')
    return waiting(watcher, (done) => systemd.call({ verb: 'reboot', by, done }))
  const { verb: written, units } = (name === 'systemctl' && unitOrderOf(args)) || {}
  const verb = VERBS.find((each) => each === written)
  if (units === undefined || (verb === undefined && written !== 'kill')) return undefined
  return waiting(watcher, (done) => {
    if (verb !== undefined) return systemd.call({ verb, units, waits: !args.includes('--no-block'), done })
    for (const unit of units) systemd.kill(unit, signalAmong(args))
    done()
  })
}

/** A program that asks for something, and ends with the answer or with a signal. */
function waiting(watcher: Watcher, ask: (done: SystemctlCall['done']) => void): Running {
  let isOver = false
  const end = (exit: Exit): void => {
    if (isOver) return
    isOver = true
    watcher.ended(exit)
  }
  return {
    signal: (signal) => end({ kind: 'killed', signal }),
    begin: () => ask((failure) => end(exited(failure === undefined ? 0 : 1, failure))),
  }
}
