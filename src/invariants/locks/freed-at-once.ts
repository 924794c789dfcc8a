import type { MachineId } from '../../history/event.ts'
import { machineOf } from '../../machine/topology.ts'
import type { Tuning } from '../../machine/tuning.ts'
import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { inForce } from '../history/configurations.ts'
import { eventsOf } from '../history/kinds.ts'
import { Timeline } from '../history/timeline.ts'
import type { Version, View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { slotsOf } from './slots.ts'

/** A slot that was held when its machine had booted well, and that nothing kept the machine from giving back. */
interface Due {
  readonly holder: MachineId
  readonly taken: Version
  readonly good: { readonly id: string; readonly at: number }
  /** When it was given back. */
  readonly freedAt: number
}

/** One that is never given back is for `locks-drain` to judge. Source: flatcar/Flatcar #408 (a slot that was kept until the next reboot). */
export const freedAtOnce: Invariant = {
  id: 'freed-at-once',
  promise: 'Undisturbed, a machine gives its slot back as soon as it has booted well.',
  nature: 'safety',
  cases: 'slot',
  judge(view) {
    const mostMs = patienceMs(view.tuning, MOST_RACES)
    return each(duesOf(view, mostMs), ({ holder, taken, good, freedAt }) => {
      if (freedAt <= good.at + patienceMs(view.tuning, 0)) return undefined
      // A daemon looks at other groups than its own after a first wait, as if it had lost a race. An operator's reboot starts it anew.
      const isOfOther = hasLeft(view, holder, taken, good.at)
      if (isOfOther && eventsOf(view, 'operator.answered').some(({ at }) => good.at <= at && at <= freedAt))
        return undefined
      const waits = racesLost(view, holder, good.at, freedAt) + (isOfOther ? 1 : 0)
      const withinMs = Math.min(mostMs, patienceMs(view.tuning, waits))
      if (freedAt <= good.at + withinMs) return undefined
      return {
        says: `${holder} had booted well at ${clock(good.at)} and gave its slot back only at ${clock(freedAt)}, though nothing disturbed the cluster.`,
        at: good.at + withinMs,
        events: [taken.event.id, good.id],
      }
    })
  },
}

const MOST_RACES = 3

/** After each race that it loses against others the daemon waits, twice as long as the last time, and tries once more. */
const patienceMs = ({ callTimeoutMs, lockBackoffMs }: Tuning, races: number): number =>
  (3 + races) * callTimeoutMs + (2 ** races - 1) * lockBackoffMs

const racesLost = ({ attempts }: View, holder: MachineId, from: number, until: number): number =>
  attempts.filter(
    ({ begun, ended }) =>
      from <= begun.at &&
      begun.at <= until &&
      begun.operation === 'release' &&
      begun.holder === holder &&
      ended?.outcome !== 'ok',
  ).length

function hasLeft(view: View, holder: MachineId, { group }: Version, at: number): boolean {
  const spec = machineOf(view.topology, holder)
  return spec !== undefined && inForce(view, spec, at).group !== group
}

function* duesOf(view: View, withinMs: number): Generator<Due> {
  const boots = new Map(
    [...Map.groupBy(eventsOf(view, 'boot.good'), ({ machine }) => machine)].map(([machine, goods]) => [
      machine,
      new Timeline(goods, ({ at }) => at),
    ]),
  )
  for (const { holder, taken, freed } of slotsOf(view)) {
    const freedAt = freed.event.at
    const good = boots.get(holder)?.firstAfter(taken.event.at)
    if (machineOf(view.topology, holder)?.soakMs !== undefined) continue // `soak-kept` judges it, and `locks-drain`
    if (!good || good.at >= freedAt || good.at + withinMs > view.endedAt) continue
    // the boot itself disturbed the cluster until then
    if (isCalm(view, good.at + 1, Math.min(freedAt, good.at + withinMs))) yield { holder, taken, good, freedAt }
  }
}
