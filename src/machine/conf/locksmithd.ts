// The environment of locksmithd: what systemd gives it, and what it makes of that. It reads most of it only when a reboot is due, and
// ends when it cannot: systemd starts it again after ten seconds, and so on for ever.
//
// Source: locksmith 0.7.0, locksmithctl/daemon.go and locksmithctl.go, systemd/locksmithd.service.

import { isVariableName } from '../../fleet/manager/read/variables.ts'
import type { Written } from './written.ts'

const FLAGS = [
  ...['LOCKSMITHD_GROUP', 'LOCKSMITHD_ENDPOINT', 'LOCKSMITHD_ETCD_CAFILE', 'LOCKSMITHD_ETCD_CERTFILE'],
  ...['LOCKSMITHD_ETCD_KEYFILE', 'LOCKSMITHD_ETCD_USERNAME', 'LOCKSMITHD_ETCD_PASSWORD', 'LOCKSMITHD_DEBUG'],
] as const

export const WINDOW_KEYS = {
  start: ['LOCKSMITHD_REBOOT_WINDOW_START', 'REBOOT_WINDOW_START'],
  length: ['LOCKSMITHD_REBOOT_WINDOW_LENGTH', 'REBOOT_WINDOW_LENGTH'],
} as const

/** What it looks for in its environment. */
export const LOCKSMITHD_KEYS = ['REBOOT_STRATEGY', ...WINDOW_KEYS.start, ...WINDOW_KEYS.length, ...FLAGS] as const

/** What it knows; before 0.6 also `best-effort`. */
export const LOCKSMITHD_STRATEGIES = ['etcd-lock', 'reboot', 'off'] as const

export type Environment = ReadonlyMap<string, Written>

/** Of equal names the last counts. @param lines in the order in which systemd reads them */
export const environmentOf = (lines: readonly Written[]): Environment =>
  new Map(lines.flatMap((line) => (line.systemd && isVariableName(line.systemd.key) ? [[line.systemd.key, line]] : [])))

/** The first of these variables that is set, and not to nothing. */
export const variable = (environment: Environment, keys: readonly string[]): Written | undefined =>
  keys.map((key) => environment.get(key)).find((line) => line !== undefined && line.systemd?.value !== '')
