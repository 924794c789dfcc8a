import type { EventOf, MachineId } from '../../history/event.ts'
import { GOES_ON } from '../../updates/omaha/codes.ts'
import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { newer } from './releases.ts'

/**
 * What went wrong with an earlier release, and how long the machine waits for that, is no reason to put off another one: it may be
 * the repair. Source: ubports/system-settings #193 (with one release downloaded, the next one could not be had).
 */
export const offersTaken: Invariant = {
  id: 'offers-taken',
  promise:
    'A machine begins a release when it is offered that for the first time, unless one that is as new waits for its reboot.',
  nature: 'safety',
  cases: 'first offer',
  judge: (view) =>
    each(firstOffers(view), ({ checked, isPending }) => {
      const { machine, version, at, id } = checked
      const why = checked.why ?? (isPassedOver(view, checked) ? 'it merely asked again' : undefined)
      if (why === undefined || why === GOES_ON || isPending) return undefined
      const says = `${machine} was offered ${version} for the first time at ${clock(at)}, and did not begin it: ${why}.`
      return { says, at, events: [id] }
    }),
}

/** What a machine may have come to after an offer: the next check, or anything that is to do with an update or its engine. */
const NEXT = [
  'update.checked',
  'slot.writing',
  'update.failed',
  'update.refused',
  'update.installed',
  'machine.configured',
] as const

const nextOf = memoised((view) => {
  const byMachine = Map.groupBy(eventsAmong(view, ...NEXT), ({ machine }) => machine)
  return new Map(
    [...byMachine.values()].flatMap((events) => events.map((event, index) => [event.id, events[index + 1]])),
  )
})

/** It gave no reason and nothing was in its way, and it began only after another check. */
function isPassedOver(view: View, { id, at }: EventOf<'update.checked'>): boolean {
  const next = nextOf(view).get(id)
  if (next?.kind !== 'update.checked' || nextOf(view).get(next.id)?.kind !== 'slot.writing') return false
  return isCalm(view, at, next.at)
}

interface FirstOffer {
  readonly checked: EventOf<'update.checked'>
  /** The machine has installed this one, or a newer one. */
  readonly isPending: boolean
}

function* firstOffers(view: View): Generator<FirstOffer> {
  const offered = new Map<MachineId, Set<string>>()
  const installed = new Map<MachineId, Set<string>>()
  const of = (all: Map<MachineId, Set<string>>, machine: MachineId): Set<string> =>
    all.getOrInsertComputed(machine, () => new Set())
  for (const event of eventsAmong(view, 'update.checked', 'update.installed')) {
    const { machine, version } = event
    if (event.kind === 'update.installed') of(installed, machine).add(event.version)
    else if (event.result === 'update' && version !== undefined && !of(offered, machine).has(version)) {
      of(offered, machine).add(version)
      yield { checked: event, isPending: [...of(installed, machine)].some((each) => !newer(version, each)) }
    }
  }
}
