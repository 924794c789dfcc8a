import { isByItself } from '../../machine/reboot.ts'
import { appliedOf } from '../history/applied.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong, eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'

interface Begun {
  readonly says: string | undefined
  readonly at: number
  readonly id: string
}

/**
 * All of it is told by one boot of the machine, so its order is known. Source:
 * coreos/container-linux-update-operator PR #55 (an agent that found its old leave to reboot after each reboot).
 */
export const rebootsWithReason: Invariant = {
  id: 'reboots-with-reason',
  promise: 'A machine reboots by itself only for an update that waits for it, or because somebody asked it to.',
  nature: 'safety',
  cases: 'reboot',
  judge: (view) =>
    each([...begunIn(view), ...insteadOfLeaving(view)], ({ says, at, id }) =>
      says === undefined ? undefined : { says: `${says}.`, at, events: [id] },
    ),
}

/** Every reboot that a machine decided on, and what is wrong with its reason. */
function* begunIn(view: View): Generator<Begun> {
  /** By the boot that says so: an update waits; a reboot was asked for. */
  const [installed, asked] = [new Set<string>(), new Set<string>()]
  for (const event of eventsAmong(view, 'update.installed', 'reboot.asked', 'reboot.started')) {
    const { kind, source, machine, at, id } = event
    if (kind === 'update.installed') installed.add(source)
    else if (kind === 'reboot.asked') {
      if (event.by === undefined || installed.has(source)) asked.add(source)
    } else if (isByItself(event)) {
      const lacks = installed.has(source)
        ? 'neither its update engine nor anybody else'
        : 'no update was installed and nobody'
      const says = `${machine} began to reboot at ${clock(at)}, though since it booted ${lacks} had asked it to`
      yield { says: asked.has(source) ? undefined : says, at, id }
    }
  }
}

/** A machine that has agreed to be shut down for good has no reason any more. */
function* insteadOfLeaving(view: View): Generator<Begun> {
  for (const { step, outcome, at: agreedAt } of eventsOf(view, 'operator.answered')) {
    const machine = view.expected.removes.get(step)
    if (machine === undefined || outcome !== 'ok') continue
    const askedAt = appliedOf(view).get(step)?.at ?? agreedAt
    const off = eventsOf(view, 'machine.off').find((event) => event.machine === machine && event.at >= askedAt)
    if (off?.why !== 'reboot' || off.at < agreedAt) continue // one that was off before the answer may have answered from its next boot
    const says = `${machine} agreed at ${clock(agreedAt)} to be shut down for good, and rebooted at ${clock(off.at)}`
    yield { says, at: off.at, id: off.id }
  }
}
