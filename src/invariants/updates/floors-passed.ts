import { type Boot, bootsOf, everyBootOf, runs } from '../history/boots.ts'
import { clock } from '../history/clock.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { groupOf } from '../rules/catalogue.ts'
import { type Grant, grantsOf } from './instances.ts'
import { nextOf } from './release-due.ts'
import { catalogueAt } from './releases.ts'

/**
 * What a floor changes, such as the format of a file or the key of the releases after it, a machine that jumps over it never gets.
 * Judged by the catalogue as of the grant, and by what the machine ran then.
 */
export const floorsPassed: Invariant = {
  id: 'floors-passed',
  promise: 'A machine passes through every floor on its way, the oldest first.',
  nature: 'safety',
  cases: 'update',
  judge(view) {
    const updated = everyBootOf(view).filter(({ event, fresh }) => event.payload !== null && fresh)
    return each(updated, (boot) => {
      const jump = jumpedOver(view, boot)
      if (jump === undefined) return undefined
      const { floor, grant } = jump
      const { event } = boot
      const says = `${event.machine} booted ${runs(boot)} at ${clock(event.at)}, and was never given the floor ${floor} before.`
      return { says, at: event.at, events: [grant.event.id, event.id] }
    })
  },
}

/** The floor that should have come first, and what was granted instead; undefined: none. */
function jumpedOver(
  view: View,
  { event, writing }: Boot,
): { readonly floor: string; readonly grant: Grant } | undefined {
  const { machine, version } = event
  const latest = (writing ?? event).at + view.tuning.callTimeoutMs
  const grant = grantsOf(view)
    .get(machine)
    ?.findLast((each) => each.version === version && each.event.at <= latest)
  if (grant === undefined) return undefined // `channel-version` speaks of that
  const catalogue = catalogueAt(view, grant.revision)
  const group = catalogue && groupOf(catalogue, grant.track)
  const ran = bootsOf(view)
    .get(machine)
    ?.findLast((boot) => boot.event.at <= grant.event.at)
  if (catalogue === undefined || group === undefined || ran === undefined) return undefined
  const next = nextOf({ catalogue, group, target: version }, ran.event.version)
  return next === undefined || next === version ? undefined : { floor: next, grant }
}
