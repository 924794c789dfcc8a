// The reference with hours of its own: what the bugs about reboot windows have in common.

import { parseWindow } from '../../src/locksmith/window.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import type { MachineSpec, WindowSpec } from '../../src/machine/topology.ts'

const DAY_MS = 24 * 3_600_000

export type OneWindow = Pick<WindowSpec, 'start' | 'length'>

/** @param misread the machine as its lock daemon takes it to be */
export const withHours = (name: string, misread: (spec: MachineSpec) => MachineSpec): Platform => ({
  ...reference,
  name,
  lockDaemon: (context, notices) => reference.lockDaemon({ ...context, spec: misread(context.spec) }, notices),
})

/** @param misread those that it goes by in place of one window */
export const withWindows = (name: string, misread: (window: OneWindow) => readonly OneWindow[]): Platform =>
  withHours(name, (spec) => {
    const { window } = spec
    if (window === undefined) return spec
    const [first, ...also] = [window, ...(window.also ?? [])].flatMap(misread)
    return first ? { ...spec, window: { ...window, ...first, also } } : { ...spec, blackout: [EVERY_DATE] }
  })

const EVERY_DATE = '1970-01-01..2200-01-01'

/** How far a window reaches into the next day. 0 also for one of a day or more, which two times of day cannot describe. */
export function pastMidnightMs({ start, length }: OneWindow): number {
  const { hour, minute, lengthMs } = parseWindow(start, length, 'UTC')
  return lengthMs < DAY_MS ? Math.max(0, (hour * 60 + minute) * 60_000 + lengthMs - DAY_MS) : 0
}
