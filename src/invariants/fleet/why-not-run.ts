// Why a unit has not run, in the words of whoever knows: systemd, the machine's agent, or the engine that found no place.

import { whyNot } from '../../fleet/placement/explain.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { EventOf, MachineId } from '../../history/event.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { shutsOut } from '../rules/ties.ts'
import { byFleetId, statesAt } from './by-subject.ts'
import { isOwnEnd } from './copies.ts'
import { earlyEndWords } from './early-ends.ts'
import { whoMayOrder } from './for-another.ts'
import type { Stay } from './has-run.ts'
import { registryOf, unitOf } from './registry-history.ts'
import { isAtRest } from './shown-units.ts'
import { allWithoutPlace } from './without-place.ts'

/**
 * The half of a sentence that follows the unit's name.
 * @param stay absent: anywhere, at any time
 */
export function whyNotRun(view: View, unit: string, stay?: Stay): string {
  const counts = (event: EventOf<(typeof WITNESSES)[number]>): boolean =>
    event.unit === unit &&
    (stay === undefined ||
      (event.at >= stay.since && 'machine' in event && (byFleetId(event, view) ?? event.machine) === stay.machine))
  const last = <K extends (typeof WITNESSES)[number]>(
    kind: K,
    will: (event: EventOf<K>) => boolean = () => true,
  ): EventOf<K> | undefined => eventsOf(view, kind).findLast((event) => counts(event) && will(event))
  const [failed, shown] = [last('unit.failed'), last('unit.state')]
  // a command that is stopped half-way counts as a failure
  const rival = shown && (failed?.result ?? 'signal') === 'signal' ? rivalOf(view, shown) : undefined
  if (shown && rival !== undefined) {
    return `had to give way to ${rival} on ${shown.machine}: Conflicts= under [Unit] has systemd stop one of them, and only under [X-Fleet] keeps them apart`
  }
  if (failed) return failedWords(failed)
  const ended = last('unit.down')
  // what stopped it later does not say why it had not lasted until then
  const own = stay && ended && !isOwnEnd(ended) ? undefined : last('unit.down', isOwnEnd)
  const task = last('unit.task-failed', ({ task: kind }) => own === undefined || TOWARDS_A_START.has(kind))
  const begun = last('unit.state', ({ active }) => active === 'activating' || active === 'active')
  if (task && task.at >= Math.max(begun?.at ?? 0, own?.at ?? 0)) return taskWords(task, stay)
  if (own) return `ended by itself on ${own.machine}: ${own.how}${earlyEndWords(view, own)}`
  if (shown?.active === 'active') return silentWords(shown.machine, unitOf(view, unit, shown.hash))
  if (ended && stay) return `was stopped on ${ended.machine}, ${stopWords(view, ended, stay)}, and not started again`
  if (ended) return `was stopped on ${ended.machine} before it had run or answered`
  if (shown && shown.load !== 'not-found') {
    const isRead = shown.load === 'loaded'
    return `has not run on ${shown.machine}: it is ${isRead ? `${shown.active} (${shown.sub})` : shown.load}`
  }
  const homeless = last('unit.unplaceable')
  if (homeless) return `has not run: no machine can take it (${reasons(homeless.why)})`
  // the engine says nothing of global units
  return `has not run: ${allWithoutPlace(view, [unit]).length > 0 ? noPlaceWords(view, unit) : 'no machine was to run it'}`
}

const TOWARDS_A_START: ReadonlySet<string> = new Set(['claim', 'load', 'start'])

const taskWords = ({ machine, task, why }: EventOf<'unit.task-failed'>, stay: Stay | undefined): string =>
  stay ? `could not be started on ${machine} (${why})` : `has not run: ${machine} could not ${task} it (${why})`

function stopWords(view: View, { unit, at }: EventOf<'unit.down'>, { machine }: Stay): string {
  const { callTimeoutMs, fleet } = view.tuning
  const by = whoMayOrder(view, { unit, machine }, at - callTimeoutMs - (fleet?.stopTimeoutMs ?? 0), at)
  return by === undefined ? 'as with a unit that it is bound to' : `where ${by.name} names it to systemctl`
}

/** A machine says of both that they are silent: of a container whose image is still pulled, and of one that runs and does not listen. */
export function silentWords(machine: MachineId, unit: Unit | undefined): string {
  const hasContainer = unit?.options.some(({ name, value }) => name === 'ExecStart' && /\bdocker\s/.test(value))
  return `runs on ${machine}${hasContainer ? ', but its container does not run yet or' : ' and'} has not answered`
}

/** By the registry in the end. */
export function noPlaceWords(view: View, unit: string): string {
  const last = registryOf(view).at(-1)
  return `no machine can take it (${reasons(last ? whyNot(last.snapshot, unit) : {})})`
}

/** A unit that started on the machine just as this one came to rest, and for which systemd stops it. */
function rivalOf(view: View, shown: EventOf<'unit.state'>): string | undefined {
  const { unit: name, hash, machine, at } = shown
  const unit = isAtRest(shown) ? unitOf(view, name, hash) : undefined
  if (unit === undefined) return undefined
  const { callTimeoutMs } = view.tuning
  const near = [...statesAt(view, machine).between(at - callTimeoutMs, at + callTimeoutMs)]
  return near.find(
    (other) => ['activating', 'active'].includes(other.active) && shutsOut(unit, unitOf(view, other.unit, other.hash)),
  )?.unit
}

export const failedWords = ({ machine, result, says }: EventOf<'unit.failed'>): string =>
  `failed on ${machine} (${result})${says === '' ? '' : `: ${says}`}`

const WITNESSES = ['unit.failed', 'unit.task-failed', 'unit.down', 'unit.state', 'unit.unplaceable'] as const

/** `m0, m1: no such metadata; m2: …` */
function reasons(why: EventOf<'unit.unplaceable'>['why']): string {
  const machines = Map.groupBy(Object.entries(why), ([, reason]) => reason)
  if (machines.size === 0) return 'there is none'
  return [...machines].map(([reason, each]) => `${each.map(([id]) => id).join(', ')}: ${reason}`).join('; ')
}
