import { nameInfo } from '../../fleet/unit-file/names.ts'
import type { Event, MachineId } from '../../history/event.ts'
import { containerLeftInTheEnd } from './container-left.ts'
import { eventSince, fleetAtEnd, type Gone, goneAtEnd, judgeAtEnd } from './fleet-at-end.ts'
import { FleetState } from './fleet-state.ts'
import { held, type Invariant, undecided, violated } from '../invariant.ts'
import { clock } from '../history/clock.ts'
import { leftWithoutEngine } from './no-engine-left.ts'
import { busyWithItself } from './own-commands.ts'
import { plainlyWrong } from './plainly-wrong.ts'
import { everyUnitOf, registryOf } from './registry-history.ts'
import { toleratedMs } from '../history/settling.ts'
import type { View } from '../history/view.ts'

/**
 * Judged by the registry and the machines at the end of settling. It is a violation if one thing has been pending for half of
 * the time that settling may take, or if units did not once come to rest in all of that time, as when they are moved back and
 * forth.
 */
export const fleetSettles: Invariant = {
  id: 'fleet-settles',
  promise:
    'Every unit that can be placed runs, every global unit runs on every machine that will have it, and nothing else.',
  nature: 'liveness',
  cases: 'unit',
  judge: (view) =>
    judgeAtEnd(view, ({ settle, judged }) => {
      const gone = goneAtEnd(view)
      if (fleetAtEnd(view).firstPending((machine) => gone.has(machine)) === undefined) {
        const left = leftWithoutEngine(view)
        if (left !== undefined) return violated({ says: left, at: judged.at, events: [judged.id] })
        const container = containerLeftInTheEnd(view, judged.at)
        if (container) return violated(container)
        const wrong = plainlyWrong(view, { settle, judged })
        return wrong === undefined
          ? held(placeable(view))
          : violated({ says: `${wrong}, though nothing more was to happen.`, at: judged.at, events: [judged.id] })
      }
      const own = busyWithItself(view, { settle, judged })
      if (own !== undefined) return undecided(own)
      const { pending, busySince } = pendingFrom(view, settle.at, gone)
      const [oldest] = [...pending].toSorted((a, b) => a[1] - b[1])
      if (oldest === undefined) return held(placeable(view))
      const [why, since] = oldest
      const lostAt = ({ at }: Event) => lostBy(gone, at)
      const so = (at: number): string => `${why}, and that has been so since ${clock(at)}`
      const atLeastMs = Math.max(toleratedMs(view), givenUpWithinMs(view, gone))
      if (judged.at - since >= atLeastMs) {
        const begun = eventSince(view, (state, event) => [...state.pendingWork(lostAt(event))].includes(why)) ?? judged
        return violated({ says: `${so(begun.at)}.`, at: judged.at, events: [begun.id] })
      }
      const hadAll = judged.at - settle.at >= Math.max(view.tuning.settleMs - 1, atLeastMs)
      if (busySince > settle.at || !hadAll)
        return undecided(`${so(since)}, but ${tooEarly(view, judged.at - since, atLeastMs)}`)
      const begun = eventSince(view, (state, event) => state.firstPending(lostAt(event)) !== undefined) ?? judged
      const says = `${so(since)}; units had not come to rest once since the last fault was mended at ${clock(settle.at)}.`
      return violated({ says, at: judged.at, events: [begun.id] })
    }),
}

/** Why what is pending is no violation yet. */
function tooEarly({ tuning: { settleMs } }: View, hadMs: number, mayTakeMs: number): string {
  const had = `the fleet had only ${Math.max(0, Math.floor(hadMs))} ms for it, of the ${Math.ceil(mayTakeMs)} ms that it may take`
  return settleMs < mayTakeMs ? `${had}: settleMs of the tuning is only ${settleMs}` : had
}

/** A machine that went without a word is waited for: two lifetimes of its session, and that of its term if it led. */
function givenUpWithinMs({ tuning: { fleet, callTimeoutMs } }: View, gone: Gone): number {
  if (fleet === undefined || ![...gone.values()].some((since) => since > 0)) return 0
  return 1000 * (2 * fleet.ttlSeconds + fleet.engineTtlSeconds) + 2 * callTimeoutMs
}

/** How many units there were, but those that no machine will have, and templates, which are there for others. */
function placeable(view: View): number {
  const names = new Set(everyUnitOf(view).map(({ name }) => name))
  const last = registryOf(view).at(-1)?.snapshot.jobs
  const hasPlace = (name: string): boolean => {
    const { unit, target, targetState = 'inactive' } = last?.get(name) ?? {}
    return targetState === 'inactive' || target !== undefined || unit?.requirements.global === true
  }
  return [...names].filter((name) => nameInfo(name)?.kind !== 'template' && hasPlace(name)).length
}

interface PendingWork {
  /** All that is still to happen at the end, and since when that has been so without a break. */
  readonly pending: ReadonlyMap<string, number>
  /** Since when at least one thing has been pending. */
  readonly busySince: number
}

/** What is pending at the end, and since when, looking back no further than `from`. */
function pendingFrom(view: View, from: number, gone: Gone): PendingWork {
  const state = new FleetState(view.topology)
  const begins = view.events.findIndex(({ at }) => at >= from)
  for (const event of view.events.slice(0, begins)) state.see(event)
  let pending = new Map([...state.pendingWork(lostBy(gone, from))].map((why) => [why, from]))
  let busySince = from
  for (const event of view.events.slice(begins)) {
    if (!state.see(event) && event.kind !== 'machine.off') continue
    if (pending.size === 0) busySince = event.at
    pending = new Map([...state.pendingWork(lostBy(gone, event.at))].map((why) => [why, pending.get(why) ?? event.at]))
  }
  return { pending, busySince }
}

/** One that went off at the last moment, as for a reboot, was rightly in the registry until then. */
const lostBy =
  (gone: Gone, at: number) =>
  (machine: MachineId): boolean =>
    (gone.get(machine) ?? Infinity) <= at
