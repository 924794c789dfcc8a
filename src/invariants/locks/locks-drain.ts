import type { MachineId } from '../../history/event.ts'
import { bootedWell } from '../history/booted-well.ts'
import { machineOf, membersOf } from '../../machine/topology.ts'
import { type Invariant, held, undecided, violated } from '../invariant.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { eventsOf } from '../history/kinds.ts'
import { hasQuorum } from '../history/quorum.ts'
import { toleratedMs, settlingOf, UNSETTLED } from '../history/settling.ts'
import { stoodStill } from '../history/stood-still.ts'
import { toldBy } from '../history/told-by.ts'
import type { Version, View } from '../history/view.ts'
import type { Violation } from '../verdict.ts'
import { explanations } from './explain.ts'
import { withLastRefusal } from './last-refusal.ts'

/**
 * Judged at the end of settling. A slot may still be held then if it was taken, the boot was marked good, or the last fault
 * was mended less than half of the time that settling may take ago: a write that a fault held up may take a slot as late as
 * that.
 */
export const locksDrain: Invariant = {
  id: 'locks-drain',
  promise: 'No machine that has booted well still holds a slot, once the cluster has had its time to settle.',
  nature: 'liveness',
  cases: 'taken slot',
  judge(view) {
    const settling = settlingOf(view)
    if (settling === undefined) return UNSETTLED
    const { settle, judged } = settling
    let late: string | undefined
    let slots = 0
    for (const versions of view.versions.values()) {
      for (const { added } of versions) slots += added.length
      const last = versions.at(-1)
      for (const holder of last?.semaphore?.holders ?? []) {
        const goodSince = bootedWell(view, holder)
        const heldSince = holding(versions, holder)
        if (goodSince === undefined) {
          const wrong = takenAway(view, holder, heldSince)
          if (wrong) return violated(wrong)
          slots-- // it has not returned: its slot is rightly kept
          continue
        }
        const still = `${holder} has booted well at ${clock(goodSince)} and still holds the slot that it took at ${clock(heldSince.event.at)}`
        const { soakMs = 0 } = machineOf(view.topology, holder) ?? {}
        const idleMs = judged.at - Math.max(goodSince, heldSince.event.at, settle.at) - soakMs
        if (soakMs > 0 && idleMs < 0) {
          slots-- // it soaks, and keeps its slot rightly
          continue
        }
        if (idleMs < toleratedMs(view)) {
          late ??= `${still}, but had only ${Math.max(0, Math.floor(idleMs))} ms to give it back`
          continue
        }
        if (membersOf(view.topology).length > 0 && !hasQuorum(view)) {
          late ??= `${still}, but the store has no majority to which it could give it back`
          continue
        }
        const says = `${still}, after the cluster has had ${clock(judged.at - settle.at)} to settle.`
        const events = evidenceOf(view, holder, heldSince)
        return violated(withLastRefusal(view, holder, { says, at: judged.at, events }))
      }
    }
    return late === undefined ? held(slots) : undecided(late)
  },
}

const askedFor = (view: View, taken: Version) =>
  explanations(view).find(({ version }) => version === taken)?.attempt?.begun

/** Their order tells a slot that was not given back from one that an earlier boot asked for, and that came late. */
function evidenceOf(view: View, holder: MachineId, taken: Version): readonly string[] {
  const good = eventsOf(view, 'boot.good').findLast(({ machine }) => machine === holder)
  return [askedFor(view, taken), taken.event, good]
    .filter((event) => event !== undefined)
    .toSorted((one, other) => one.at - other.at)
    .map(({ id }) => id)
}

/** A machine that is being removed has no reboot ahead, and nobody would give back a slot that it asks for then. */
function takenAway(view: View, holder: MachineId, taken: Version): Violation | undefined {
  const removed = eventsOf(view, 'operator.answered').findLast(
    ({ step, outcome }) => outcome === 'ok' && view.expected.removes.get(step) === holder,
  )
  const asked = removed && askedFor(view, taken)
  if (!removed || !asked || toldBy(asked) !== holder || asked.at <= removed.at + CLOCK_SLACK_MS) return undefined
  const off = eventsOf(view, 'machine.off').find(({ machine, at }) => machine === holder && at >= removed.at)
  if (off?.why !== 'shutdown' || off.at < asked.at || stoodStill(view, holder, removed.at, asked.at)) return undefined
  return {
    says: `${holder} asked for a slot at ${clock(asked.at)}, when it was being shut down for good, and is off with it.`,
    at: taken.event.at,
    events: [removed.id, asked.id, taken.event.id],
  }
}

/** The version since which the machine has held its slot without a break. */
function holding(versions: readonly Version[], machine: MachineId): Version {
  const lost = versions.findLastIndex((version) => !version.semaphore?.holders.includes(machine))
  return versions[lost + 1] as Version // the last version lists it, so there is one after the last that does not
}
