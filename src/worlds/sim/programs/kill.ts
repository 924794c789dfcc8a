// `kill`, as a program and in a shell.
//
// Source: kill(1).

import { signalName } from '../engine/run-request.ts'
import { atOnce, exited, type Running, type Watcher } from './running.ts'
import type { Systemd } from './systemctl-run.ts'

export interface KillOrder {
  /** `0` asks whether they are there. */
  readonly signal: string
  readonly ids: readonly string[]
}

export function killOrderOf(args: readonly string[]): KillOrder {
  const [flag = '', name = 'TERM'] = /^-(?:s |-signal[ =])?([\w+]+)(?: |$)/.exec(args.join(' ')) ?? []
  return { signal: signalName(name), ids: args.slice(flag.trim().split(' ').filter(Boolean).length) }
}

/** What `$MAINPID` stands for here. */
export const isOfUnit = (id: string): boolean => /^p\d+$/.test(id)

/** Undefined: it names other processes than those of units, and of these nothing is known. */
export function killRun(args: readonly string[], systemd: Systemd, watcher: Watcher): Running | undefined {
  const { signal, ids } = killOrderOf(args.filter((arg) => arg !== ''))
  if (!ids.every(isOfUnit)) return undefined
  return atOnce(watcher, () => {
    if (ids.length === 0)
      return exited(1, 'kill names no process: there is no $MAINPID once the main process has ended')
    return exited(ids.filter((id) => systemd.signal(id, signal)).length === ids.length ? 0 : 1)
  })
}
