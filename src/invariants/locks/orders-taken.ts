// What a machine answers to those who want it to reboot. All other judges begin with what the machine records, and so have nothing to
// say of a request that it drops or turns away.

import type { EventOf, MachineId } from '../../history/event.ts'
import type { Semaphore } from '../../locksmith/semaphore.ts'
import { WILL_REBOOT } from '../../machine/reboot.ts'
import { machineOf, membersOf } from '../../machine/topology.ts'
import { inFlightMs } from '../../machine/tuning.ts'
import { appliedOf } from '../history/applied.ts'
import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS, heardBy } from '../history/clock-slack.ts'
import { inForceDuring } from '../history/configurations.ts'
import { eventsAmong, eventsOf } from '../history/kinds.ts'
import { machineTimelines } from '../history/timelines.ts'
import type { Attempt, View } from '../history/view.ts'
import { type Counted, each, held } from '../invariant.ts'
import { show } from './explain.ts'
import { semaphoresDuring } from './semaphores.ts'
import { mayHaveBeenOpen } from './windows.ts'

interface Request {
  readonly machine: MachineId
  readonly askedAt: number
  readonly answered: EventOf<'operator.answered'>
}

/** A part of reboots-at-once.ts. What a machine says last before its power goes may be lost. */
export const requestsNoted = (view: View): Counted =>
  each(
    requestsIn(view, view.expected.reboots).filter((request) => saysYes(request) || mustSayYes(view, request)),
    (request) => {
      const {
        machine,
        askedAt,
        answered: { at, id, detail },
      } = request
      const isNoted = notesOf(view, machine).hasBetween(askedAt - CLOCK_SLACK_MS, heardBy(view, at))
      const says = `${machine} answered at ${clock(at)} ${saysYes(request) ? 'that it will reboot' : `with ${detail}`}, and took no note of that request.`
      return isNoted ? undefined : { says, at, events: [id] }
    },
  )

const saysYes = ({ answered }: Request): boolean => answered.detail === JSON.stringify(WILL_REBOOT)

/** Nothing disturbs it, and it is not one that only operators reboot. */
function mustSayYes(view: View, { machine, askedAt, answered }: Request): boolean {
  const spec = machineOf(view.topology, machine)
  const [from, until] = [askedAt - view.tuning.callTimeoutMs, heardBy(view, answered.at)]
  if (spec === undefined || answered.outcome !== 'ok' || !isCalm(view, from, until)) return false
  return inForceDuring(view, spec, from, until).every(({ configured }) => configured.strategy !== 'off')
}

const notesOf = machineTimelines('reboot.asked', 'machine.off')

/** A part of refused-when-full.ts: `locksmithctl reboot` makes one attempt, and that succeeds where nothing is in its way. */
export function operatorsLetIn(view: View): Counted {
  if (membersOf(view.topology).length === 0) return held(0)
  const refused = requestsIn(view, view.expected.rebootsByHand).filter(({ answered }) => answered.outcome === 'fail')
  return each(refused, (request) => {
    const semaphore = freeFor(view, request)
    if (semaphore === undefined) return undefined
    const { does, detail, at, id } = request.answered
    const says = `"${does}" was refused at ${clock(at)} (${detail}), though nothing disturbed the cluster and the semaphore was "${show(semaphore)}".`
    return { says, at, events: [id] }
  })
}

/** The lock, if it had room and nobody else was at it, nor the machine's own daemon. No history shows when a FleetLock server is asked. */
function freeFor(view: View, { machine, askedAt, answered }: Request): Semaphore | undefined {
  const spec = machineOf(view.topology, machine)
  const [from, until] = [askedAt - inFlightMs(view.tuning), heardBy(view, answered.at)]
  if (spec === undefined || !isCalm(view, from, until)) return undefined
  const own = eventsAmong(view, 'boot.started', 'reboot.asked').filter((event) => event.machine === machine)
  const needsReboot = own.findLast(({ at }) => at <= until)?.kind !== 'boot.started'
  if (needsReboot && mayHaveBeenOpen(view, spec, until, until - from)) return undefined
  const configured = inForceDuring(view, spec, from, until).map((each) => each.configured)
  if (configured.length > 1 || [spec, ...configured].some(({ strategy }) => strategy === 'fleetlock')) return undefined
  const group = configured[0]?.group ?? spec.group
  const isAtIt = ({ begun }: Attempt): boolean => begun.group === group && from <= begun.at && begun.at <= until
  if (view.attempts.some((each) => isAtIt(each) && (each.begun.by !== machine || each.ended?.outcome !== 'ok')))
    return undefined
  const [semaphore, ...later] = semaphoresDuring(view, group, from, askedAt)
  return later.length === 0 && semaphore && semaphore.free > 0 && !semaphore.holders.includes(machine)
    ? semaphore
    : undefined
}

/** @param asked the machine that each step is for */
function requestsIn(view: View, asked: ReadonlyMap<number, MachineId>): readonly Request[] {
  if (asked.size === 0) return []
  return eventsOf(view, 'operator.answered').flatMap((answered) => {
    const [machine, askedAt] = [asked.get(answered.step), appliedOf(view).get(answered.step)?.at]
    return machine === undefined || askedAt === undefined ? [] : { machine, askedAt, answered }
  })
}
