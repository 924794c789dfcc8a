// For how long how many instances of each service were there, and how long they were away when their machine rebooted.

import type { Event, MachineId } from '../history/event.ts'
import { Spans } from '../invariants/history/spans.ts'
import { Timeline } from '../invariants/history/timeline.ts'
import { type Presence, serviceOf, type AvailableSpan } from './presence.ts'
import { clock, count, spell } from './time-words.ts'
import { gapsIn, joined, type Stretch as Time } from './unit-gaps.ts'

export interface Service {
  /** A unit, or the template of its instances. */
  readonly name: string
  readonly answers: boolean
  /** An instance was started, and silent to its end: its container never ran, or nothing in it answered. */
  readonly stuck: boolean
  /** The most that were to run at once. */
  readonly wanted: number
  /** The most that were there at once. */
  readonly most: number
  /** At some time none was there, after some had been. */
  readonly wasAway: boolean
  /** Since all were there for the first time; undefined: they never were. */
  readonly since?: {
    /** In which part of the time that followed all were there, from 0 to 1. */
    readonly share: number
    readonly fewest: number
    /** When that was. Absent: most of the time in which they were to run came after it, and none had gone down before. */
    readonly late?: number
  }
}

/** @param end of the history, in milliseconds */
export function servicesOf(presences: readonly Presence[], end: number): readonly Service[] {
  const services = Map.groupBy(
    presences.filter(({ life }) => life.wanted.length > 0 && !life.isDone),
    ({ life }) => serviceOf(life.name),
  )
  return [...services].map(([name, instances]) => ({
    name,
    answers: instances.some(({ answers }) => answers),
    stuck: instances.some((each) => each.there.length > 0 && spansOf(each).length === 0),
    ...timesOf(instances.flatMap((instance) => dutiesOf(instance, end))),
  }))
}

/** A process that waits for its container is not there for anybody. */
const spansOf = ({ life, answers, there }: Presence): readonly AvailableSpan[] =>
  answers ? there : there.flatMap((copy) => life.silences.without(copy))

/** When one instance was to run, and when of that it was not there. */
type Duty = Readonly<Record<keyof Change, readonly Time[]>>

/** A global unit is an instance on each machine that has it. */
function dutiesOf(presence: Presence, end: number): readonly Duty[] {
  const { life } = presence
  const [launched, spans] = [joined(life.wanted, end), spansOf(presence)]
  const duty = (wanted: readonly Time[], there: readonly AvailableSpan[] = []): Duty => ({
    wanted,
    missing: gapsIn(wanted, joined(there, end), end),
  })
  if (!life.isGlobal || life.homes.stays.length === 0) return [duty(launched, spans)]
  const there = Map.groupBy(spans, ({ machine }) => machine)
  return [...Map.groupBy(life.homes.stays, ({ machine }) => machine)].map(([machine, stays]) => {
    const elsewhere = gapsIn(launched, joined(stays, end), end)
    return duty(gapsIn(launched, elsewhere, end), there.get(machine))
  })
}

function timesOf(duties: readonly Duty[]): Pick<Service, 'wanted' | 'most' | 'wasAway' | 'since'> {
  const stretches = stretchesOf(duties)
  const since = sinceAllWereThere(stretches)
  return {
    wanted: stretches.reduce((most, { wanted }) => Math.max(most, wanted), 0),
    most: stretches.at(-1)?.most ?? 0,
    wasAway: stretches.some(({ there, most }) => there === 0 && most > 0),
    ...(since && { since }),
  }
}

function sinceAllWereThere(stretches: readonly Stretch[]): Service['since'] {
  const first = stretches.findIndex(isWhole)
  if (first === -1) return undefined
  const [before, since] = [stretches.slice(0, first), stretches.slice(first)]
  const isLate = before.some(({ there, most }) => there < most) || lengthOf(before) > lengthOf(since)
  return {
    share: lengthOf(since.filter(isWhole)) / lengthOf(since),
    fewest: since.reduce((fewest, { there }) => Math.min(fewest, there), Infinity),
    ...(isLate && { late: before.at(-1)?.to ?? 0 }),
  }
}

/** A time in which some instances were to run, and none came or went. */
interface Stretch {
  readonly from: number
  readonly to: number
  readonly wanted: number
  readonly there: number
  /** The most that were there at once until its end. */
  readonly most: number
}

const isWhole = ({ wanted, there }: Stretch): boolean => there === wanted

const lengthOf = (stretches: readonly Stretch[]): number => stretches.reduce((sum, { from, to }) => sum + to - from, 0)

function stretchesOf(duties: readonly Duty[]): readonly Stretch[] {
  const stretches: Stretch[] = []
  let [from, wanted, there] = [0, 0, 0]
  for (const [to, change] of changesOf(duties)) {
    const most = Math.max(there, stretches.at(-1)?.most ?? 0)
    if (to > from && wanted > 0) stretches.push({ from, to, wanted, there, most })
    wanted += change.wanted
    there += change.wanted - change.missing
    from = to
  }
  return stretches
}

interface Change {
  wanted: number
  missing: number
}

/** By time, how many more are to run from then on, and how many more of those are not there. */
function changesOf(duties: readonly Duty[]): readonly (readonly [number, Change])[] {
  const changes = new Map<number, Change>()
  const add = (at: number, field: keyof Change, by: number): void => {
    const change = changes.get(at) ?? { wanted: 0, missing: 0 }
    change[field] += by
    changes.set(at, change)
  }
  for (const duty of duties) {
    for (const field of ['wanted', 'missing'] as const) {
      for (const { from, to } of duty[field]) {
        add(from, field, 1)
        add(to, field, -1)
      }
    }
  }
  return [...changes].sort(([a], [b]) => a - b)
}

/** `2 of 2 answered 98.7 % of the time, never fewer than 1` */
export function serviceWords({ answers, stuck, wanted, most, wasAway, since }: Service): string {
  const did = answers ? 'answered' : stuck && since === undefined ? 'came up' : 'ran'
  if (most === 0) return `none of ${wanted} ever ${did}`
  if (since === undefined) return `at most ${most} of ${wanted} ${did}${wasAway ? ', at times none' : ''}`
  const { share, fewest, late } = since
  const time = late === undefined ? 'the time' : `the time from ${clock(late)} on`
  if (share === 1) return `${wanted} of ${wanted} ${did} all ${time}`
  const percent = Math.floor(share * 1000) / 10
  return `${wanted} of ${wanted} ${did} ${percent} % of ${time}, ${fewest === 0 ? 'at times none' : `never fewer than ${fewest}`}`
}

/** After a machine began to reboot, until all units that had been there on it were there again, on whichever machine. */
export interface Return {
  readonly machine: MachineId
  readonly at: number
  readonly units: number
  /** Undefined: not all of them came back. */
  readonly ms: number | undefined
}

export function returnsOf(events: readonly Event[], presences: readonly Presence[]): readonly Return[] {
  const units = presences.map((presence) => new UnitAvailability(spansOf(presence)))
  return events.flatMap((event) => {
    if (event.kind !== 'reboot.started') return []
    const { machine, at } = event
    const taken = units.flatMap((unit) => unit.backAt(machine, at) ?? [])
    if (taken.length === 0) return []
    const back = Math.max(...taken)
    return [{ machine, at, units: taken.length, ms: back === Infinity ? undefined : back - at }]
  })
}

/** Where a unit was when, for a question at each of many reboots. */
class UnitAvailability {
  readonly #spans: Spans<AvailableSpan>
  /** By their ends: of those that end later than an instant, the first is the one that began first. */
  readonly #ends: Timeline<AvailableSpan>
  readonly #endsOn: ReadonlyMap<MachineId, Timeline<AvailableSpan>>

  constructor(there: readonly AvailableSpan[]) {
    this.#spans = new Spans(there, ({ from }) => from, endOf)
    const byBegin = there.toSorted((a, b) => a.from - b.from)
    const machines = Map.groupBy(byBegin, ({ machine }) => machine)
    this.#ends = new Timeline(byBegin, endOf)
    this.#endsOn = new Map([...machines].map(([machine, spans]) => [machine, new Timeline(spans, endOf)]))
  }

  /**
   * When the unit was there again after a reboot of this machine; undefined: it was not on it. A unit that has copies elsewhere
   * all the while is one that runs everywhere: it is missed where it was.
   */
  backAt(machine: MachineId, at: number): number | undefined {
    // what a reboot takes down may end in the millisecond in which that begins
    const there = [...this.#spans.around(at)].filter(({ from }) => from < at)
    const gone = there.findLast((span) => span.machine === machine)
    if (gone === undefined) return undefined
    if (gone.to === undefined) return at
    const everywhere = there.some((span) => span.machine !== machine)
    const again = (everywhere ? this.#endsOn.get(machine) : this.#ends)?.firstAfter(gone.to)
    return Math.max(at, again?.from ?? Infinity)
  }
}

const endOf = ({ to = Infinity }: AvailableSpan): number => to

/** `m0 3.4 s, m1 not all`: the longest of each machine's reboots. */
export function returnWords(returns: readonly Return[]): string {
  const machines = Map.groupBy(returns, ({ machine }) => machine)
  return [...machines]
    .map(([machine, all]) => {
      const longest = all.some(({ ms }) => ms === undefined) ? undefined : Math.max(...all.map(({ ms = 0 }) => ms))
      const times = all.length === 1 ? '' : ` at most, in ${count(all.length, 'reboot')}`
      return longest === undefined ? `${machine} not all` : `${machine} ${spell(longest)}${times}`
    })
    .join(', ')
}
