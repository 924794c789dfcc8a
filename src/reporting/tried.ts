// What a run tried, in the words of its headline: so that a pass says on what it stands.

import type { MachineId } from '../history/event.ts'
import { denialKind } from '../updates/omaha/denial.ts'
import { type Presence, presencesOf } from './presence.ts'
import type { RunResult } from './result.ts'
import { servicesOf } from './services.ts'
import { stepOutcomes } from './steps.ts'
import { count } from './time-words.ts'

/** After `Held`: `: 3 machines updated in turn while 2 of 2 units answered`. */
export function tried(result: RunResult): string {
  const { machines, updated, most } = reboots(result)
  const faults = stepOutcomes(result).filter(
    ({ fault, applied, witnessed }) => fault && applied && !witnessed.some(({ verdict }) => verdict === 'moot'),
  ).length
  const units = unitWords(result)
  if (machines === 0) {
    const others = [
      ...(faults === 0 ? [] : [`${count(faults, 'fault')} took effect`]),
      ...(units ? [units] : []),
      ...offers(result),
    ]
    if (others.length === 0) return ', but nothing was tried: no machine rebooted, no fault took effect, no unit ran'
    return `: ${others.join(' while ')}, and no machine rebooted`
  }
  const did = updated === machines ? 'updated' : 'rebooted'
  const how = machines === 1 ? '' : most === 1 ? ' in turn' : `, at most ${most} at once`
  const through = faults === 0 ? '' : `${most > 1 ? ',' : ''} through ${count(faults, 'fault')}`
  return `: ${count(machines, 'machine')} ${did}${how}${through}${units ? `${most > 1 ? ',' : ''} while ${units}` : ''}`
}

interface Reboots {
  /** How many machines rebooted of their own will, how many of them to another release, and how many were at it at once. */
  readonly machines: number
  readonly updated: number
  readonly most: number
}

function reboots({ events }: RunResult): Reboots {
  const ever = new Set<MachineId>()
  const now = new Set<MachineId>()
  const first = new Map<MachineId, string>()
  const last = new Map<MachineId, string>()
  let most = 0
  for (const event of events) {
    if (event.kind === 'reboot.started') {
      ever.add(event.machine)
      now.add(event.machine)
      most = Math.max(most, now.size)
    } else if (event.kind === 'boot.good') now.delete(event.machine)
    else if (event.kind === 'boot.slot') {
      if (!first.has(event.machine)) first.set(event.machine, event.version)
      last.set(event.machine, event.version)
    }
  }
  const updated = [...ever].filter((machine) => first.get(machine) !== last.get(machine)).length
  return { machines: ever.size, updated, most }
}

/** What came of updates where no machine rebooted for one. */
function offers({ events }: RunResult): readonly string[] {
  const [offered, heldBack] = [new Set<MachineId>(), new Set<MachineId>()]
  for (const event of events) {
    if (event.kind !== 'update.checked') continue
    if (event.result === 'update') offered.add(event.machine)
    else if (event.result === 'denied' && denialKind(event.why ?? '') === 'policy') heldBack.add(event.machine)
  }
  const were = ({ size }: ReadonlySet<MachineId>): string => `${count(size, 'machine')} ${size === 1 ? 'was' : 'were'}`
  if (offered.size > 0) return [`${were(offered)} offered an update`]
  return heldBack.size > 0 ? [`${were(heldBack)} held back by the policy`] : []
}

/** `2 of 2 units answered`: at the end, of those that are to run then, or else of those that ever were. */
function unitWords({ events }: RunResult): string | undefined {
  const presences = presencesOf(events).filter(({ life }) => life.wanted.length > 0)
  const atEnd = presences.filter(({ life }) => life.wanted.at(-1)?.to === undefined)
  const wanted = atEnd.length > 0 ? atEnd : presences
  if (wanted.length === 0) return undefined
  const there = wanted.filter(({ life, there: spans }) =>
    atEnd.length > 0 && !life.isDone
      ? life.missedOn.length === 0 && spans.some(({ to }) => to === undefined)
      : spans.length > 0,
  )
  const away = servicesOf(wanted, events.at(-1)?.at ?? 0).filter(({ wasAway }) => wasAway)
  const [first] = away
  const none = first === undefined ? '' : away.length === 1 ? first.name : count(away.length, 'service')
  return `${there.length} of ${count(wanted.length, 'unit')} ${didWhat(wanted, there)}${none && `, at times none of ${none}`}`
}

/** That a unit answers is more than that it runs; of some no more is known. */
function didWhat(wanted: readonly Presence[], there: readonly Presence[]): string {
  if (wanted.every(({ answers }) => answers)) return 'answered'
  const answering = there.filter(({ answers }) => answers).length
  return answering === 0 ? 'ran' : `ran, ${answering} of which answered`
}
