import { metadataKey } from '../../fleet/registry/keys.ts'
import type { EventOf, MachineId } from '../../history/event.ts'
import { appliedOf } from '../history/applied.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS, heardBy } from '../history/clock-slack.ts'
import { eventsOf } from '../history/kinds.ts'
import type { SetKey } from '../history/expected.ts'
import type { View } from '../history/view.ts'
import { writesOf } from '../history/writes-of-key.ts'
import { allOf, type Counted, each, type Invariant } from '../invariant.ts'
import { registeredAsConfigured } from './configured-metadata.ts'
import { writesAskedFor } from './metadata-writes.ts'
import { fleetIdOf, registryDuring } from './registry-history.ts'

/** A change that an operator was told is made. */
interface Change extends SetKey {
  /** Of the machine in the registry. */
  readonly id: MachineId
  readonly askedAt: number
  readonly answered: EventOf<'operator.answered'>
}

/**
 * Units are placed by metadata, and every judge of that goes by what the registry says of it. This one goes by what the operator asked
 * for. Source: atsign-foundation/at_server #1295 (an update of metadata dropped the keys that it did not name).
 */
export const metadataKept: Invariant = {
  id: 'metadata-kept',
  promise: "A machine's metadata is as an operator has set it, until somebody sets the same key again.",
  nature: 'safety',
  cases: 'change',
  judge: allOf(changesKept, writesAskedFor, registeredAsConfigured),
}

function changesKept(view: View): Counted {
  return each(changesIn(view), (change) => {
    const { machine, id, key, value, askedAt, answered } = change
    const until = setAgainAt(view, change)
    const from = heardBy(view, answered.at) // the history may tell of the write a call later
    if (until < from) return undefined
    const wrong = registryDuring(view, from, until)
      .flatMap(({ machines }) => machines.get(id) ?? [])
      .find(({ metadata }) => (metadata.get(key) ?? null) !== value)
    if (wrong === undefined) return undefined
    const [asked, is] = [value, wrong.metadata.get(key) ?? null].map((text) => (text === null ? 'none' : `"${text}"`))
    const says = `The metadata ${key} of ${machine} was to be ${asked} from ${clock(answered.at)} on, and the registry had ${is} afterwards.`
    const lost = writesOf(view, metadataKey(id, key)).find(
      (write) => write.kind === 'store.deleted' && askedAt <= write.at && write.at <= until,
    )
    return { says, at: answered.at, events: [answered.id, ...(lost ? [lost.id] : [])] }
  })
}

function changesIn(view: View): readonly Change[] {
  if (view.expected.metadata.size === 0) return []
  const applied = appliedOf(view)
  return eventsOf(view, 'operator.answered').flatMap((answered) => {
    const [set, askedAt] = [view.expected.metadata.get(answered.step), applied.get(answered.step)?.at]
    const id = set && fleetIdOf(view, set.machine)
    const isMade = answered.outcome === 'ok' && set && id !== undefined && askedAt !== undefined
    return isMade ? [{ ...set, id, askedAt, answered }] : []
  })
}

/** Just before the store got another value for the key, whoever that came from; Infinity: it never did. An empty one takes the key away. */
function setAgainAt(view: View, { id, key, value, askedAt }: Change): number {
  const other = writesOf(view, metadataKey(id, key)).find(
    (write) => write.kind === 'store.put' && write.at >= askedAt - CLOCK_SLACK_MS && write.value !== (value ?? ''),
  )
  return (other?.at ?? Infinity) - CLOCK_SLACK_MS
}
