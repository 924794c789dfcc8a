import type { EventOf, MachineId } from '../../history/event.ts'
import { machineOf } from '../../machine/topology.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant, violated } from '../invariant.ts'
import { isSameWindow, type PlainConf } from '../rules/plain-conf.ts'
import { channelLost, confNotTaken } from './confs-taken.ts'

type Configured = EventOf<'machine.configured'>

/**
 * All else that is judged of a machine's strategy, group, window and channel goes by what it says it goes by. Nothing is said of a text that
 * needs more than a plain reading. Source: flatcar/Flatcar #114 (machines went by the file of their image).
 */
export const configuredAsAsked: Invariant = {
  id: 'configured-as-asked',
  promise:
    'A machine goes by the update.conf that it was given last, and by what it was delivered with where that says nothing.',
  nature: 'safety',
  cases: 'configuration',
  judge(view) {
    const notTaken = confNotTaken(view) ?? channelLost(view)
    if (notTaken) return violated(notTaken)
    const strayed = strayChecks(view)
    return each(configurationsOf(view), ({ event, conf }) => {
      const { machine, at, id, channel } = event
      const why = differenceFrom(conf, event, view)
      if (why !== undefined) return { says: `${machine} has gone since ${clock(at)} by ${why}.`, at, events: [id] }
      const check = strayed.get(event)
      return (
        check && {
          says: `${machine} asked for updates of ${check.track} at ${clock(check.at)}, and it was to follow ${channel ?? 'none'}.`,
          at: check.at,
          events: [id, check.id],
        }
      )
    })
  },
}

/** Of each configuration, the first check on another channel than it names. A check that was under way may still end. */
function strayChecks(view: View): ReadonlyMap<Configured, EventOf<'update.checked'>> {
  const inForce = new Map<MachineId, Configured>()
  const strayed = new Map<Configured, EventOf<'update.checked'>>()
  for (const event of eventsAmong(view, 'machine.configured', 'update.checked')) {
    if (event.kind === 'machine.configured') {
      inForce.set(event.machine, event)
      continue
    }
    const said = inForce.get(event.machine)
    if (said === undefined || said.channel === event.track || strayed.has(said)) continue
    if (event.at > said.at + view.tuning.callTimeoutMs) strayed.set(said, event)
  }
  return strayed
}

interface Given {
  readonly event: Configured
  /** What it has to go by. */
  readonly conf: PlainConf
}

/** A machine that was given nothing yet. */
const DELIVERED: PlainConf = {}

function* configurationsOf(view: View): Generator<Given> {
  const { configures } = view.expected
  if (configures === undefined) return
  const inForce = new Map<MachineId, PlainConf | undefined>()
  /** Files are on their way to these machines, which have gone by that since. */
  const asking = new Map<MachineId, Configured | undefined>()
  const lost = new Set<MachineId>()
  for (const event of eventsAmong(view, 'step.applied', 'operator.answered', 'machine.configured')) {
    if (event.kind === 'machine.configured') {
      const { machine } = event
      const conf = inForce.has(machine) ? inForce.get(machine) : DELIVERED
      if (asking.has(machine)) asking.set(machine, event)
      else if (conf) yield { event, conf }
      continue
    }
    const given = configures.get(event.step)
    if (given === undefined) continue
    const { machine, conf } = given
    if (event.kind === 'step.applied') {
      // of two on their way, or one that nobody knows of, the last to arrive may be any
      if (asking.has(machine)) lost.add(machine)
      asking.set(machine, undefined)
      continue
    }
    if (event.outcome === 'unknown') lost.add(machine)
    const now = event.outcome === 'ok' && !lost.has(machine) ? conf : undefined
    const last = asking.get(machine)
    asking.delete(machine)
    inForce.set(machine, now)
    if (now && last) yield { event: last, conf: now }
  }
}

/** What it goes by that it should not, as half a sentence. */
function differenceFrom(
  conf: PlainConf,
  { machine, channel, strategy, window, group }: Configured,
  view: View,
): string | undefined {
  const spec = machineOf(view.topology, machine)
  if (spec === undefined) return undefined
  if (conf.flaw !== undefined) return `a file whose reboot window ${conf.flaw}, and has not refused it`
  const [follows, reboots] = [
    conf.channel === undefined ? (spec.channel ?? null) : conf.channel,
    conf.strategy ?? spec.strategy,
  ]
  if (channel !== follows) return `the channel ${channel ?? '(none)'}, and it was to follow ${follows ?? 'none'}`
  if (strategy !== reboots) return `the strategy ${strategy}, and it was given ${reboots}`
  // a client of FleetLock is told its group elsewhere
  const [isIn, belongs] = [group ?? spec.group, (strategy === 'fleetlock' ? undefined : conf.group) ?? spec.group]
  if (isIn !== belongs) return `the lock of the group "${isIn}", and it belongs to "${belongs}"`
  const isItsWindow = conf.window
    ? window !== null && isSameWindow(conf.window, window, spec.timeZone)
    : JSON.stringify(window) === JSON.stringify(spec.window ?? null)
  return isItsWindow ? undefined : 'another reboot window than it was given'
}
