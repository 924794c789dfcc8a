import type { EventOf } from '../../history/event.ts'
import { held, type Invariant, violated } from '../invariant.ts'
import { hasSlots } from '../history/kinds.ts'
import { clock } from '../history/clock.ts'
import { type MachineEvent, traceOf } from '../history/traces.ts'
import type { Violation } from '../verdict.ts'
import { beginsUpdate } from './begins-update.ts'

type Installed = EventOf<'update.installed'>

/**
 * Source: coreos/bugs #1625 (an engine that was started again took the mark of an update for the boot flags, and the reboot
 * led nowhere). Two exceptions: once a newer update is downloaded and verified, the slot may leave the boot order at any
 * moment; and a boot loader may use up the last try and lose power before it reports what it starts. People, their tools and the update
 * server go by what the engine says meanwhile, so that must be about the same update.
 */
export const installedBootsNext: Invariant = {
  id: 'installed-boots-next',
  promise: 'What a machine says that it will boot next, it boots next, and until then it says nothing else.',
  nature: 'safety',
  cases: 'update',
  judge(view) {
    if (!hasSlots(view)) return held(0)
    let judged = 0
    for (const { id } of view.topology.machines) {
      let installed: Installed | undefined
      /** It may have left the boot order, and may be there still. */
      let isReplaced = false
      let loading = false
      let booted: EventOf<'boot.slot'> | undefined
      const trace = traceOf(view, id)
      const gone = overwrittenIn(trace) ?? awaitedThoughGone(trace)
      if (gone) return violated(gone)
      const replacing = replacingIn(trace)
      for (const event of trace) {
        if (booted && waitsForReboot(event) === booted.version) {
          const says = `${id} said at ${clock(event.at)} that ${booted.version} waits for the reboot, which it has run since ${clock(booted.at)}.`
          return violated({ says, at: event.at, events: [booted.id, event.id] })
        }
        const other = installed && !(isReplaced && event.kind === 'boot.slot') ? otherThan(installed, event) : undefined
        if (installed && other !== undefined) {
          const said = `${id} said at ${clock(installed.at)} that it would boot ${installed.version} from slot ${installed.slot} next`
          return violated({ says: `${said}, and ${other}.`, at: event.at, events: [installed.id, event.id] })
        }
        if (event.kind === 'update.installed') [installed, isReplaced] = [event, false]
        else if (event.kind === 'slot.writing') installed = undefined
        else if (event.kind === 'machine.on' && event.disk === 'new') installed = undefined
        else if (replacing.has(event)) isReplaced = true
        else if (event.kind === 'boot.started') loading = true
        else if (event.kind === 'machine.off') {
          if (loading && event.why === 'power-cut') installed = undefined
        } else if (event.kind === 'boot.slot') {
          ;[loading, booted] = [false, event]
          if (installed !== undefined && !isReplaced) judged++
          installed = undefined
        }
      }
    }
    return held(judged)
  },
}

/**
 * The events after which an update may take the slot out of the boot order: its payload has come whole. Of an engine that never says
 * so only the offer is known, which it has begun and not refused.
 */
function replacingIn(trace: readonly MachineEvent[]): ReadonlySet<MachineEvent> {
  const whole = trace.filter((event) => event.kind === 'update.status' && event.status === 'UPDATE_STATUS_FINALIZING')
  if (whole.length > 0) return new Set(whole)
  const told = trace.filter(({ kind }) => kind === 'update.checked' || kind === 'update.refused')
  return new Set(told.filter((event, index) => beginsUpdate(event) && told[index + 1]?.kind !== 'update.refused'))
}

/** The machine shows that a release waits for the reboot, and has begun to write another one over it. */
function awaitedThoughGone(trace: readonly MachineEvent[]): Violation | undefined {
  let writing: EventOf<'slot.writing'> | undefined
  for (const event of trace) {
    if (event.kind === 'slot.writing') writing = event
    else if (event.kind === 'update.installed') writing = undefined
    const version = waitsForReboot(event)
    if (writing === undefined || version === null || version === writing.version) continue
    const says = `${event.machine} said at ${clock(event.at)} that ${version} waits for the reboot, though it had begun to write ${writing.version} into slot ${writing.slot} at ${clock(writing.at)}.`
    return { says, at: event.at, events: [writing.id, event.id] }
  }
  return undefined
}

/** The machine calls a release installed whose slot it has written anew since: it is going to boot another one than it says. */
function overwrittenIn(trace: readonly MachineEvent[]): Violation | undefined {
  const written: EventOf<'slot.written'>[] = []
  const whole = new Map<string, EventOf<'slot.written'>>()
  for (const event of trace) {
    if (event.kind === 'slot.writing') whole.delete(event.slot)
    else if (event.kind === 'slot.written') {
      written.push(event)
      whole.set(event.slot, event)
    } else if (event.kind === 'update.installed') {
      const { machine, slot, version, at, id } = event
      const [own, last] = [written.findLast((each) => each.version === version), whole.get(slot)]
      if (own === undefined || last === undefined || own.payload === last.payload) continue
      const says = `${machine} said at ${clock(at)} that it would boot ${version} from slot ${slot} next, where it had written ${last.version} at ${clock(last.at)}.`
      return { says, at, events: [last.id, id] }
    }
  }
  return undefined
}

/** The release of which the event says so. */
const waitsForReboot = (event: MachineEvent): string | null =>
  event.kind === 'update.status' && event.status === 'UPDATE_STATUS_UPDATED_NEED_REBOOT' ? event.version : null

/** What the machine does or says instead, as half a sentence. */
function otherThan({ version, slot }: Installed, event: MachineEvent): string | undefined {
  const when = (): string => `at ${clock(event.at)}`
  switch (event.kind) {
    case 'boot.slot':
      return event.slot === slot ? undefined : `booted ${event.version} from slot ${event.slot} ${when()}`
    case 'update.rolled-back':
      return event.version === version ? `${when()} that it had fallen back from that, without a boot` : undefined
    case 'update.status': {
      if (event.status === 'UPDATE_STATUS_IDLE') return `${when()} that no update waits for the reboot`
      const other = waitsForReboot(event)
      return other && other !== version ? `${when()} that ${other} waits for the reboot` : undefined
    }
    default:
      return undefined
  }
}
