// A reboot window of no length. locksmithd waits for its start and does not look at it again; the reference looks again when it has
// the lock, and by then it is over.

import { type MachineSpec, strategyOf } from '../machine/topology.ts'
import { isOfNoLength, timesOf } from '../machine/window-times.ts'

/** What comes of such windows, a line for each group. None: no machine goes by one. */
export function windowsOfNoLength(machines: readonly MachineSpec[]): readonly string[] {
  const told = new Map<string, string>()
  for (const spec of machines) {
    const { id, group, window, strategy } = spec
    if (window === undefined || strategy === 'off' || told.has(group)) continue
    const none = timesOf(window).find(isOfNoLength)
    if (none === undefined) continue
    const outcome =
      strategyOf(spec) === 'reboot'
        ? 'it takes no lock, and reboots at that instant'
        : 'here nobody gets the lock in it, while a real locksmithd would wait for its start and then reboot in turn'
    told.set(group, `${id} has a window of no length, at ${none.time}: ${outcome}`)
  }
  return [...told.values()]
}
