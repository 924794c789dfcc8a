import type { Snapshot } from '../fleet/snapshot.ts'
import type { MachineId } from '../history/event.ts'
import { turnMs } from '../machine/tuning.ts'
import { bootedWell } from './history/booted-well.ts'
import { registryDuring, sharesId } from './fleet/registry-history.ts'
import { held, type Invariant, undecided, violated } from './invariant.ts'
import { lastStates } from './fleet/by-subject.ts'
import { busyWithItself } from './fleet/own-commands.ts'
import { isStartingOrStopping } from './fleet/shown-units.ts'
import { goneIn } from './history/gone.ts'
import { eventsOf, hasSlots } from './history/kinds.ts'
import { hasQuorum } from './history/quorum.ts'
import { clock } from './history/clock.ts'
import { type Settling, settlingOf, toleratedMs, UNSETTLED } from './history/settling.ts'
import { traceOf } from './history/traces.ts'
import type { View } from './history/view.ts'
import { needsLostStore, stillOpen, waitOf, waitsOf } from './waits.ts'

/**
 * Judged at the end of settling. Where machines have slots, one that gets a release which does not boot must fall back: it is
 * a violation if it is still down after half of the time that settling may take, counted from when the last fault was mended
 * or it last began a reboot. So it is where one without slots waits that long for nothing. Otherwise a machine that may
 * still come up leaves the verdict undecided.
 */
export const machinesComeUp: Invariant = {
  id: 'machines-come-up',
  promise: 'Every machine that has power comes to boot well, whatever release it was given.',
  nature: 'liveness',
  cases: 'machine',
  judge(view) {
    const settling = settlingOf(view)
    if (settling === undefined) return UNSETTLED
    const { settle, judged } = settling
    let early = false
    const present = view.topology.machines.filter(
      (machine) => !goneIn(view).has(machine.id) && !sharesId(view, machine.id) && !needsLostStore(view, machine),
    )
    for (const { id, fleet } of present) {
      if (bootedWell(view, id) !== undefined) continue
      const trace = traceOf(view, id)
      const good = trace.findLast(({ kind }) => kind === 'boot.good')
      const last = trace.findLast(({ kind }) => kind === 'boot.slot' || kind === 'boot.started')
      const says = `${id} has not booted well since ${good ? clock(good.at) : 'the run began'}, though it has power`
      const rebooted = trace.findLast((event) => event.kind === 'reboot.started')
      const from = Math.max(settle.at, rebooted?.at ?? 0)
      const chanceMs = judged.at - from
      if (hasSlots(view) ? chanceMs >= fallsBackWithinMs(view) : waitsForNothing(view, id, settling)) {
        const own = fleet && busyWithItself(view, settling) // a boot waits for the cluster's units
        if (own !== undefined) return undecided(`${says}; ${own}`)
        const given = `It was given ${Math.round(chanceMs)} ms for it, from ${clock(from)} on: settleMs of the tuning sets how long`
        return violated({ says: `${says}. ${given}.`, at: judged.at, events: last ? [last.id] : [] })
      }
      if (waitOf(view, id)?.forGood === false) early = true
    }
    const open = early ? stillOpen(waitsOf(view)) : undefined
    return open === undefined ? held(present.length) : undecided(open)
  },
}

/** One that falls back boots once more than a turn allows for. */
const fallsBackWithinMs = (view: View): number => Math.max(toleratedMs(view), turnMs(view.tuning) + view.tuning.bootMs)

/**
 * Its boot has been under way for long, and meanwhile the store had its majority and no unit was on its way: a boot may wait for those.
 * Such a machine keeps its slot of the lock, and nobody of its group reboots any more.
 */
function waitsForNothing(view: View, id: MachineId, { settle, judged }: Settling): boolean {
  const since = judged.at - toleratedMs(view)
  const last = traceOf(view, id).findLast(({ kind }) => BOOT_TURNS.has(kind))
  if (last?.kind !== 'boot.started' || Math.max(last.at, settle.at) > since) return false
  if (!hasQuorum(view) || eventsOf(view, 'store.quorum').some(({ at }) => at > since)) return false
  if (registryDuring(view, since, judged.at).some(waitsForEngine)) return false
  return ![...lastStates(view).values()].some((state) => isStartingOrStopping(state) || state.at > since)
}

/** Nobody leads, or the units of a lost machine have yet to be given to others. */
const waitsForEngine = ({ leader, machines }: Snapshot): boolean =>
  leader === undefined || [...machines.values()].some(({ lost }) => lost)

const BOOT_TURNS: ReadonlySet<string> = new Set(['boot.started', 'reboot.started', 'machine.off'])
