import type { EventOf, MachineId } from '../../history/event.ts'
import { machineOf } from '../../machine/topology.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import type { PlainConf } from '../rules/plain-conf.ts'

type Configured = EventOf<'machine.configured'>

/**
 * All that is judged of a machine's strategy, window and channel goes by what it says it goes by. Nothing is said of a file that a
 * machine refuses, or that needs more than a plain reading. Source: flatcar/Flatcar #114 (machines went by the file of their image).
 */
export const configuredAsAsked: Invariant = {
  id: 'configured-as-asked',
  promise:
    'A machine goes by the update.conf that it was given last, and by what it was delivered with where that says nothing.',
  nature: 'safety',
  cases: 'configuration',
  judge: (view) =>
    each(configurationsOf(view), ({ event, conf }) => {
      const why = differenceFrom(conf, event, view)
      if (why === undefined) return undefined
      const { machine, at, id } = event
      return { says: `${machine} has gone since ${clock(at)} by ${why}.`, at, events: [id] }
    }),
}

interface Given {
  readonly event: Configured
  /** What it has to go by. */
  readonly conf: PlainConf
}

/** A machine that was given nothing yet. */
const DELIVERED: PlainConf = { hasWindow: false }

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
  { machine, channel, strategy, window }: Configured,
  view: View,
): string | undefined {
  const spec = machineOf(view.topology, machine)
  if (spec === undefined) return undefined
  const [follows, reboots] = [
    conf.channel === undefined ? (spec.channel ?? null) : conf.channel,
    conf.strategy ?? spec.strategy,
  ]
  if (channel !== follows) return `the channel ${channel ?? '(none)'}, and it was to follow ${follows ?? 'none'}`
  if (strategy !== reboots) return `the strategy ${strategy}, and it was given ${reboots}`
  const isItsWindow = conf.hasWindow
    ? window !== null && (conf.windowLength ?? window.length) === window.length
    : JSON.stringify(window) === JSON.stringify(spec.window ?? null)
  return isItsWindow ? undefined : 'another reboot window than it was given'
}
