// The rows of fleet's lists in words, and which of them the registry allows for. A part of lists-honest.ts.

import type { UnitState } from '../../fleet/registry/codecs.ts'
import { STATES } from '../../fleet/registry/keys.ts'
import { parseKey } from '../../fleet/registry/parse-key.ts'
import type { Job, Snapshot } from '../../fleet/snapshot.ts'
import { memoised } from '../history/memo.ts'
import { Timeline } from '../history/timeline.ts'
import type { ListOf } from '../history/expected.ts'
import type { View } from '../history/view.ts'
import { registryAsOf, registryDuring } from './registry-history.ts'
import { stateIn } from './unit-records.ts'

/** Each row that was true at some moment, by what it is about. Undefined: for a moment there was none. */
export type Possible = ReadonlyMap<string, ReadonlySet<string | undefined>>

export const unitOn = (unit: string, machine: string): string => `${unit} on ${machine}`

export function ofMachine(metadata: Iterable<readonly [string, string]>): string {
  const pairs = Array.from(metadata, ([key, value]) => `${key}=${value}`).toSorted()
  return pairs.length === 0 ? 'there without metadata' : `there with ${pairs.join(' ')}`
}

export const ofFile = (current = 'without a state', desired = 'nobody knows what', machine?: string): string =>
  `${current}${machine === undefined ? '' : ` on ${machine}`} and to be ${desired}`

export const ofState = ({ load, active, sub, hash }: Pick<UnitState, 'load' | 'active' | 'sub' | 'hash'>): string =>
  `${load} and ${active} (${sub}) from file ${hash.slice(0, 7)}`

/** What a list may show that was read between two instants. */
export function possibleDuring(view: View, what: ListOf, from: number, until: number): Possible {
  const reports = (place: string): readonly (UnitState | undefined)[] => {
    const all = reportsOf(view).get(place)
    return [all?.lastUntil(from), ...(all?.between(from, until) ?? [])].map((report) => report?.state)
  }
  if (what === 'units') {
    const words = (place: string) => new Set(reports(place).map((state) => state && ofState(state)))
    return new Map(Array.from(reportsOf(view).keys(), (place) => [place, words(place)]))
  }
  const snapshots = registryDuring(view, from, until)
  const subjects = new Set(
    snapshots.flatMap(({ machines, jobs }) => [...(what === 'machines' ? machines : jobs).keys()]),
  )
  const rowsIn = (snapshot: Snapshot, subject: string): readonly (string | undefined)[] => {
    if (what === 'machines') {
      const machine = snapshot.machines.get(subject)
      return [machine === undefined || machine.lost ? undefined : ofMachine(machine.metadata)]
    }
    const job = snapshot.jobs.get(subject)
    if (job === undefined) return [undefined]
    const said = job.target === undefined ? [undefined] : reports(unitOn(subject, job.target))
    return said.map((state) => ofFile(currentOf(job, snapshot, state), job.targetState, job.target))
  }
  const before = registryAsOf(view, from) === undefined ? [undefined] : [] // nothing was there yet
  return new Map(
    Array.from(subjects, (subject) => [
      subject,
      new Set([...before, ...snapshots.flatMap((one) => rowsIn(one, subject))]),
    ]),
  )
}

/** Inactive until its machine reports of it, launched once that has the claim. One that is to be loaded is so unless it runs. */
function currentOf({ name, unit, target, targetState }: Job, { claims }: Snapshot, state: UnitState | undefined) {
  if (unit === undefined || unit.requirements.global) return undefined
  if (state === undefined) return 'inactive'
  return claims.get(name) === target && (targetState !== 'loaded' || state.launched) ? 'launched' : 'loaded'
}

interface Report {
  readonly at: number
  /** Undefined: it is gone, or nobody can read it. */
  readonly state: UnitState | undefined
}

/** What machines have said of units, by unit and machine. */
const reportsOf = memoised((view): ReadonlyMap<string, Timeline<Report>> => {
  const reports = view.writes.flatMap((write) => {
    const subject = write.key.startsWith(STATES) ? parseKey(write.key) : undefined
    if (subject?.kind !== 'state') return []
    const { unit, machine } = subject
    const state = write.kind === 'store.put' ? stateIn(write, unit, machine) : undefined
    return [{ place: unitOn(unit, machine), at: write.at, state }]
  })
  const byPlace = Map.groupBy(reports, ({ place }) => place)
  return new Map(Array.from(byPlace, ([place, all]) => [place, new Timeline<Report>(all, ({ at }) => at)]))
})
