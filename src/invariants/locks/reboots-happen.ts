import type { MachineId } from '../../history/event.ts'
import type { MachineSpec } from '../../machine/topology.ts'
import { hasHours, startOf } from '../../machine/window.ts'
import { bootedWell } from '../history/booted-well.ts'
import { configurationsOf, inForce } from '../history/configurations.ts'
import { held, type Invariant, undecided, violated } from '../invariant.ts'
import { clock } from '../history/clock.ts'
import { hasQuorum } from '../history/quorum.ts'
import { toleratedMs, settlingOf, UNSETTLED } from '../history/settling.ts'
import { traceOf } from '../history/traces.ts'
import type { View } from '../history/view.ts'
import { strategyMeant } from '../rules/strategy.ts'
import { longestOpen } from '../rules/hours.ts'
import { forItsServer, needWords, pendingReboot, stillOpen, waitOf, waitsOf } from '../waits.ts'
import { withLastRefusal } from './last-refusal.ts'
import { turnSince } from './order.ts'

/**
 * Judged at the end of settling. The machine must have had half of the time that settling may take, counted from when
 * the last fault was mended, it needed the reboot, its last boot was marked good and the lock last changed hands, and its window
 * was open so long. While another machine holds the lock, nothing is promised: that is what the lock is for.
 */
export const rebootsHappen: Invariant = {
  id: 'reboots-happen',
  promise:
    'A healthy machine that needs a reboot does it, once the lock is free and its window has been open long enough.',
  nature: 'liveness',
  cases: 'request',
  judge(view) {
    const settling = settlingOf(view)
    if (settling === undefined) return UNSETTLED
    const { settle, judged } = settling
    let late: string | undefined
    let met = 0
    for (const machine of view.topology.machines) {
      const spec = inForce(view, machine)
      if (strategyMeant(spec) === 'off') continue
      met += metBy(view, spec.id)
      const need = pendingReboot(view, spec.id)
      const goodSince = bootedWell(view, spec.id)
      if (need === undefined || goodSince === undefined) continue
      const [free, turn] = [lockFreeSince(view, spec), turnSince(view, spec)]
      if (free === undefined || turn === undefined) continue
      const configured = configurationsOf(view, spec.id).at(-1)?.at ?? 0
      const from = Math.max(need.at, goodSince, settle.at, free, turn, configured)
      const chance = open(view, spec, from, judged.at)
      const what = `${spec.id} ${needWords(need)} at ${clock(need.at)} and has not rebooted, though ${chanceWords(chance, from, judged.at)}`
      if (chance < toleratedMs(view)) {
        // not for the window or its turn, but for the end of the run
        if (chance > judged.at - from - 1 && waitOf(view, spec.id) === undefined) late ??= what
        continue
      }
      return violated(withLastRefusal(view, spec.id, { says: `${what}.`, at: judged.at, events: [need.id] }))
    }
    const why = late ?? stillOpen(waitsOf(view))
    return why === undefined ? held(met) : undecided(why)
  },
}

const chanceWords = (openMs: number, from: number, until: number): string =>
  openMs > until - from - 1
    ? `nothing held it up since ${clock(from)}`
    : `since ${clock(from)} its window was open for ${clock(openMs)} at a stretch and nothing else held it up`

/** How often the machine was asked to reboot, and did. */
function metBy(view: View, machine: MachineId): number {
  let asked = false
  let met = 0
  for (const { kind } of traceOf(view, machine)) {
    if (kind === 'reboot.asked') asked = true
    else if (kind === 'reboot.started' || kind === 'boot.started' || kind === 'machine.off') {
      if (asked && kind === 'reboot.started') met++
      asked = false
    }
  }
  return met
}

/** Since when the lock can be had; undefined: somebody holds it, the document is broken, or there is nobody to ask. */
function lockFreeSince(view: View, spec: MachineSpec): number | undefined {
  if (strategyMeant(spec) === 'reboot') return 0
  if (!hasQuorum(view) || forItsServer(view, spec) !== undefined) return undefined
  const last = view.versions.get(spec.group)?.at(-1)
  if (last === undefined) return 0
  const { semaphore } = last
  if (semaphore === undefined) return undefined
  const mine = semaphore.holders.includes(spec.id) ? 1 : 0
  return semaphore.free + mine > 0 ? last.event.at : undefined
}

/** For how long at a stretch, of the time from `from` to `until`, the machine's window was open. */
function open({ startsAt }: View, spec: MachineSpec, from: number, until: number): number {
  if (!hasHours(spec)) return until - from
  const begins = startOf(startsAt)
  return longestOpen(spec, begins + from, begins + until)
}
