import type { EventOf, MachineId } from '../../history/event.ts'
import { FLEETLOCK_HOST } from '../../machine/topology.ts'
import { inForce } from '../history/configurations.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { eventsOf } from '../history/kinds.ts'
import { toldBy } from '../history/told-by.ts'
import { goodBootsOf } from '../history/timelines.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { type Explanation, explanations } from './explain.ts'

/** A slot that a machine had while it booted, and then gave back. An operator may free it sooner. */
interface Turn {
  readonly holder: MachineId
  readonly soakMs: number
  readonly good: { readonly id: string; readonly at: number }
  readonly begun: { readonly id: string; readonly at: number }
}

/** Source: keikoproj/upgrade-manager #37 (restarted while it waited after one node, it went on with the next). */
export const soakKept: Invariant = {
  id: 'soak-kept',
  promise: 'A machine that is to soak keeps its slot for that long after it has booted well, whatever happens to it.',
  nature: 'safety',
  cases: 'turn',
  judge(view) {
    return each(turnsOf(view), ({ holder, soakMs, good, begun }) => {
      if (begun.at >= good.at + soakMs - CLOCK_SLACK_MS) return undefined
      return {
        says: `${holder} had booted well at ${clock(good.at)} and gave its slot back at ${clock(begun.at)}, though it is to soak for ${soakMs / 1000} s.`,
        at: begun.at,
        events: [good.id, begun.id],
      }
    })
  },
}

function* turnsOf(view: View): Generator<Turn> {
  const soaking = view.topology.machines.filter(({ soakMs }) => soakMs !== undefined)
  if (soaking.length === 0) return
  const specs = new Map(soaking.map((spec) => [spec.id, spec]))
  const taken = new Map<string, Explanation>()
  for (const explanation of explanations(view)) {
    const { version, attempt } = explanation
    const keyOf = (holder: MachineId): string => JSON.stringify([version.group, holder])
    for (const holder of version.added) taken.set(keyOf(holder), explanation)
    for (const holder of version.removed) {
      const [spec, begun] = [specs.get(holder), ownRelease(attempt, holder)]
      const good = begun && goodBootsOf(view, holder).lastUntil(begun.at)
      const took = taken.get(keyOf(holder))
      if (!spec || !good || !took || took.version.event.at >= good.at) continue
      if (took.attempt?.begun.source === good.source) continue // this boot took it, for a reboot by hand that came to nothing
      const soakMs = inForce(view, spec, begun.at).soakMs ?? 0
      // a server may have been asked for that by an earlier boot, and come to it only now
      const earlier =
        toldBy(begun) === FLEETLOCK_HOST ? goodBootsOf(view, holder).between(took.version.event.at, good.at) : []
      yield { holder, soakMs, good: [...(earlier ?? [])].find((each) => lasted(view, each, soakMs)) ?? good, begun }
    }
  }
}

const lasted = (view: View, { machine, at }: EventOf<'boot.good'>, ms: number): boolean =>
  !eventsOf(view, 'machine.off').some((off) => off.machine === machine && at <= off.at && off.at < at + ms)

const ownRelease = (attempt: Explanation['attempt'], holder: MachineId) =>
  attempt?.begun.operation === 'release' && attempt.begun.holder === holder ? attempt.begun : undefined
