import type { MachineId } from '../../history/event.ts'
import { machineOf } from '../../machine/topology.ts'
import type { Tuning } from '../../machine/tuning.ts'
import { calmBefore, isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { configurationsOf, inForce } from '../history/configurations.ts'
import { eventsOf } from '../history/kinds.ts'
import { goodBootsOf } from '../history/timelines.ts'
import type { Version, View } from '../history/view.ts'
import { both, type Counted, each, type Invariant } from '../invariant.ts'
import { noSlotIdle } from './idle-slots.ts'
import { semaphoresDuring } from './semaphores.ts'
import { slotsOf } from './slots.ts'

/** A slot that was held when its machine had booted well. */
interface Due {
  readonly holder: MachineId
  readonly taken: Version
  readonly good: { readonly id: string; readonly at: number }
  readonly freed: Version
  /** For so long it is to keep the slot: `soak-kept` sees to that. */
  readonly soakMs: number
}

/** One that is never given back is for `locks-drain` to judge. Source: flatcar/Flatcar #408 (a slot that was kept until the next reboot). */
export const freedAtOnce: Invariant = {
  id: 'freed-at-once',
  promise: 'Undisturbed, a machine gives its slot back as soon as it has booted well.',
  nature: 'safety',
  cases: 'slot',
  judge: (view) => both(freedAfterBoots(view), () => noSlotIdle(view, longestMs(view.tuning))),
}

function freedAfterBoots(view: View): Counted {
  return each(chancesOf(view), ({ holder, taken, good, freed, from, withinMs }) => {
    if (freed.event.at <= from + withinMs) return undefined
    const since = from > good.at ? ` from ${clock(from)} on` : ''
    return {
      says: `${holder} had booted well at ${clock(good.at)} and kept its slot until ${clock(freed.event.at)}, though nothing disturbed the cluster in the ${withinMs / 1000} s${since} that it had to give it back.`,
      at: from + withinMs,
      events: [taken.event.id, good.id, freed.event.id],
    }
  })
}

/** A calm stretch that is long enough to give the slot back. */
interface Chance {
  readonly from: number
  readonly withinMs: number
}

function* chancesOf(view: View): Generator<Due & Chance> {
  for (const due of duesOf(view)) {
    const chance = afterBoot(view, due) ?? afterTrouble(view, due)
    if (chance && !soaksAnew(view, due)) yield { ...due, ...chance }
  }
}

/** What comes after a slot was due is no excuse: mostly it is the reboot of the machine that was kept waiting. */
function afterBoot(view: View, due: Due): Chance | undefined {
  const { good, freed, soakMs } = due
  const withinMs = soakMs + allowedMs(view, due)
  // the boot itself disturbed the cluster until then
  return isCalm(view, good.at + 1, Math.min(freed.event.at, good.at + withinMs))
    ? { from: good.at, withinMs }
    : undefined
}

/** However long it has tried in vain, no pause is longer than the longest. */
const longestMs = (tuning: Tuning): number =>
  2 * tuning.lockBackoffMaxMs + tuning.reconcileMs + patienceMs(tuning, MOST_RACES)

function afterTrouble(view: View, { holder, taken, good, freed, soakMs }: Due): Chance | undefined {
  const withinMs = soakMs + longestMs(view.tuning)
  const calm = calmBefore(view, freed.event.at, withinMs, good.at)
  if (calm === undefined) return undefined
  const { from, until } = calm
  if (racesLost(view, holder, from, until) > 0) return undefined
  return semaphoresDuring(view, taken.group, from, until).includes(undefined) ? undefined : { from, withinMs }
}

/** A daemon that is started anew, by a new configuration or an operator's reboot, begins its soak again. */
const soaksAnew = (view: View, { holder, good, freed, soakMs }: Due): boolean =>
  soakMs > 0 &&
  (configurationsOf(view, holder).some(({ at }) => good.at <= at && at <= freed.event.at) ||
    eventsOf(view, 'operator.answered').some(
      ({ step, at }) => view.expected.rebootsByHand.get(step) === holder && good.at <= at && at <= freed.event.at,
    ))

function allowedMs(view: View, { holder, taken, good, freed, soakMs }: Due): number {
  const [freedAt, leastMs] = [freed.event.at, patienceMs(view.tuning, 0)]
  if (freedAt <= good.at + soakMs + leastMs) return leastMs
  // A daemon looks at other groups than its own after a first wait, as if it had lost a race. An operator's reboot starts it anew.
  const isOfOther = hasLeft(view, holder, taken, good.at)
  if (isOfOther && eventsOf(view, 'operator.answered').some(({ at }) => good.at <= at && at <= freedAt)) return Infinity
  const waits = racesLost(view, holder, good.at, freedAt) + (isOfOther ? 1 : 0)
  return patienceMs(view.tuning, Math.min(MOST_RACES, waits))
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

function* duesOf(view: View): Generator<Due> {
  for (const { holder, taken, freed } of slotsOf(view)) {
    const good = goodBootsOf(view, holder).firstAfter(taken.event.at)
    const soakMs = machineOf(view.topology, holder)?.soakMs ?? 0
    if (good && good.at < freed.event.at) yield { holder, taken, good, freed, soakMs }
  }
}
