import { isByItself } from '../../machine/reboot.ts'
import { hasHours } from '../../machine/window.ts'
import { inForce } from '../history/configurations.ts'
import { each, type Invariant } from '../invariant.ts'
import { mayHaveBeenOpen, outsideOf } from './windows.ts'

/** Source: coreos/bugs #1886 (the window was looked at once, before the wait for the lock). */
export const rebootInWindow: Invariant = {
  id: 'reboot-in-window',
  promise: 'A machine that has a reboot window reboots by itself only while that is open.',
  nature: 'safety',
  cases: 'reboot',
  judge(view) {
    const specs = new Map(view.topology.machines.map((spec) => [spec.id, spec]))
    const windowed = view.reboots.flatMap(({ machine, started }) => {
      const spec = specs.get(machine)
      if (spec === undefined || !isByItself(started)) return []
      const hours = inForce(view, spec, started.at)
      return hasHours(hours) ? [{ machine, started, spec, hours }] : []
    })
    return each(windowed, ({ machine, started, spec, hours }) => {
      if (mayHaveBeenOpen(view, spec, started.at, LOOK_MS)) return undefined
      return {
        says: `${machine} began a reboot ${outsideOf(view, machine, started.at, hours)}.`,
        at: started.at,
        events: [started.id],
      }
    })
  },
}

/** The machine looks at its clock shortly before it records the reboot: so many milliseconds on a busy host. */
const LOOK_MS = 50
