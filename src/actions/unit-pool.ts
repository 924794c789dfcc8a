// Which units a schedule draws from: those of units-arbitrary.ts, which get into each other's way on purpose, or a person's own.

import fc from 'fast-check'
import { Settings } from '../fleet/manager/read/settings.ts'
import { handlersOf, isOneshot, jobOf, tiesOf } from '../fleet/manager/read/ties.ts'
import { requirementsOf } from '../fleet/x-fleet/index.ts'
import { nameInfo } from '../fleet/unit-file/names.ts'
import { parseTypedUnitFile } from '../fleet/unit-file/typed.ts'
import type { MachineId } from '../history/event.ts'
import { fleetOf, type Topology } from '../machine/topology.ts'
import { remembered } from '../runtime/remembered.ts'
import { ensemble } from './ensemble-arbitrary.ts'
import {
  changedUnit,
  type DrawnUnit,
  drawnUnit,
  everyUnit,
  GLOBAL_UNIT,
  conflictingUnits,
  keptWaiting,
} from './units-arbitrary.ts'

/** What can be drawn of them in one cluster. */
export interface UnitPool {
  /** Any of them; now and then with another file of the same name. */
  readonly unit: fc.Arbitrary<DrawnUnit>
  /** A unit, and another file of the same name. */
  readonly changed: fc.Arbitrary<readonly [DrawnUnit, DrawnUnit]>
  /** Two different units, which may conflict. Absent: there is only one. */
  readonly conflicting?: fc.Arbitrary<readonly [DrawnUnit, DrawnUnit]>
  /** A unit, and one that has systemd start it. Absent: there are none. */
  readonly needing?: fc.Arbitrary<readonly [DrawnUnit, DrawnUnit]>
  /** Two instances of one template, whose file is the same and may mean something else for each. Absent: there are none. */
  readonly siblings?: fc.Arbitrary<readonly [DrawnUnit, DrawnUnit]>
  /** A unit, last, with all that must be on its machine (`MachineOf`), and what those need there. Absent: none has peers. */
  readonly pod?: fc.Arbitrary<readonly DrawnUnit[]>
  /** A few that speak of each other. Absent: nobody makes any up. */
  readonly ensemble?: fc.Arbitrary<readonly DrawnUnit[]>
  /** One that every machine runs. Absent: there is none. */
  readonly everywhere?: DrawnUnit
}

export interface Units {
  readonly in: (topology: Topology) => UnitPool
  /** What some of them ask of a machine's metadata, and machines that are drawn for them have: by key, the values. */
  readonly metadata: ReadonlyMap<string, readonly string[]>
  /** Absent: they are ours, and never all run at once. */
  readonly own?: OwnUnits
}

export interface OwnUnits {
  readonly files: readonly DrawnUnit[]
  /** Those of which nobody expects that they run. */
  readonly needNotRun: readonly string[]
  /** Those that their owner only loads, and leaves to a timer, a path or another unit. */
  readonly triggered: readonly string[]
}

/** A pool is made by reading all of its files, and the clusters of a hunt have few different sets of machines that run units. */
function pooled(poolFor: (fleet: readonly MachineId[]) => UnitPool): Units['in'] {
  const pools = remembered((ids) => poolFor(JSON.parse(ids) as MachineId[]))
  return (topology) => pools(JSON.stringify(fleetOf(topology)))
}

export const SAMPLE_UNITS: Units = {
  in: pooled((fleet) => {
    const groups = groupsAmong(everyUnit(fleet))
    return {
      unit: drawnUnit(fleet),
      changed: changedUnit(fleet),
      conflicting: conflictingUnits,
      ...groups,
      ...(groups.needing && { needing: keptWaiting(groups.needing) }),
      ...(fleet.length > 0 && { ensemble: ensemble(fleet) }),
      everywhere: GLOBAL_UNIT,
    }
  }),
  metadata: new Map(),
}

/** Of a template, so many instances are read to find out which metadata they ask for. */
const FEW = 3

/**
 * Somebody's own units: by name, with the texts of their files. A template stands for its instances: one more than there are
 * machines.
 * @throws UnitFileInvalid
 */
export function ownUnits(
  files: readonly DrawnUnit[],
  needNotRun: readonly string[] = [],
  triggered: readonly string[] = [],
): Units {
  const metadata = new Map<string, readonly string[]>()
  for (const { name, text } of instancesOf(files, FEW)) {
    for (const [key, values] of requirementsOf(name, parseTypedUnitFile(text)).metadata) {
      metadata.set(key, [...new Set([...(metadata.get(key) ?? []), ...values])])
    }
  }
  return {
    in: pooled((fleet) => poolOf(instancesOf(files, fleet.length + 1))),
    metadata,
    own: { files, needNotRun, triggered },
  }
}

function poolOf(units: readonly DrawnUnit[]): UnitPool {
  const any = fc.constantFrom(...units)
  const changed = any.map((unit): readonly [DrawnUnit, DrawnUnit] => [unit, nextVersionOf(unit)])
  const everywhere = units.find(({ name, text }) => requirementsOf(name, parseTypedUnitFile(text)).global)
  return {
    unit: fc.oneof({ weight: 5, arbitrary: any }, { weight: 1, arbitrary: any.map(nextVersionOf) }),
    changed,
    ...(units.length > 1 && {
      conflicting: fc
        .tuple(fc.nat({ max: units.length - 1 }), fc.integer({ min: 1, max: units.length - 1 }))
        .map(([one, on]) => [units[one], units[(one + on) % units.length]] as [DrawnUnit, DrawnUnit]),
    }),
    ...groupsAmong(units),
    ...(everywhere && { everywhere }),
  }
}

/** The options of each unit. */
type Parsed = ReadonlyMap<DrawnUnit, ReturnType<typeof parseTypedUnitFile>>

function groupsAmong(units: readonly DrawnUnit[]): Pick<UnitPool, 'needing' | 'siblings' | 'pod'> {
  const parsed: Parsed = new Map(units.map((unit) => [unit, parseTypedUnitFile(unit.text)]))
  return { ...needingAmong(units, parsed), ...siblingsAmong(units), ...podsAmong(units, parsed) }
}

function needingAmong(units: readonly DrawnUnit[], parsed: Parsed): Pick<UnitPool, 'needing'> {
  const pairs = units.flatMap((unit) => {
    const { starts } = tiesOf({ name: unit.name, options: parsed.get(unit) ?? [] })
    return units.flatMap((other) => (starts.includes(other.name) ? [[other, unit] as const] : []))
  })
  return pairs.length === 0 ? {} : { needing: fc.constantFrom(...pairs) }
}

/** Drawn one by one, three units that run only together are hardly ever all there. The more they are, the more often they are drawn. */
function podsAmong(units: readonly DrawnUnit[], parsed: Parsed): Pick<UnitPool, 'pod'> {
  const byName = new Map(units.map((unit) => [unit.name, unit]))
  const drawnPeers = (unit: DrawnUnit): readonly DrawnUnit[] =>
    requirementsOf(unit.name, parsed.get(unit) ?? []).peers.flatMap((peer) => byName.get(peer) ?? [])
  const pods = units.flatMap((unit) => {
    const pod = new Set([unit])
    for (const each of pod) for (const peer of drawnPeers(each)) pod.add(peer)
    return pod.size === 1 ? [] : { weight: (pod.size - 1) ** 2, arbitrary: fc.constant([...pod].toReversed()) }
  })
  return pods.length === 0 ? {} : { pod: fc.oneof(...pods) }
}

/** Each template as often as any other, however many instances it has. */
function siblingsAmong(units: readonly DrawnUnit[]): Pick<UnitPool, 'siblings'> {
  const instances = units.filter(({ name }) => nameInfo(name)?.kind === 'instance')
  const families = [...Map.groupBy(instances, ({ name }) => templateOf(name)).values()]
  const pairs = families.flatMap(([one, other]) => (one && other ? [[one, other] as const, [other, one] as const] : []))
  return pairs.length === 0 ? {} : { siblings: fc.constantFrom(...pairs) }
}

/** Two units that have to do with each other, or two files of one. */
export const relatedIn = ({ conflicting, changed, needing, siblings }: UnitPool) =>
  fc.oneof(
    { weight: 2, arbitrary: changed },
    ...(conflicting ? [{ weight: 4, arbitrary: conflicting }] : []),
    ...(needing ? [{ weight: 2, arbitrary: needing }] : []),
    ...(siblings ? [{ weight: 1, arbitrary: siblings }] : []),
  )

/** A few units, most of which have to do with each other. */
export function fewIn(pool: UnitPool): fc.Arbitrary<readonly DrawnUnit[]> {
  const known = fc.tuple(relatedIn(pool), fc.array(pool.unit, { maxLength: 2 })).map((drawn) => drawn.flat())
  return fc.oneof(
    { weight: 5, arbitrary: known },
    ...(pool.ensemble ? [{ weight: 3, arbitrary: pool.ensemble }] : []),
    ...(pool.pod ? [pool.pod] : []),
  )
}

/** The next version of a unit's file: systemd and fleet pass over a section that begins with X-. */
export const nextVersionOf = ({ name, text }: DrawnUnit): DrawnUnit => ({
  name,
  text: `${text.trimEnd()}\n\n[X-Version]\nNumber=2\n`,
})

/** The units that systemd may start because this one names them. */
export const startsOf = ({ name, text }: DrawnUnit): readonly string[] =>
  tiesOf({ name, options: parseTypedUnitFile(text) }).starts

/** The units without which systemd does not start it. */
export const needsOf = ({ name, text }: DrawnUnit): readonly string[] =>
  tiesOf({ name, options: parseTypedUnitFile(text) }).needs

/** The unit that it starts, if it is a timer or a path. */
export const triggeredOf = ({ name, text }: DrawnUnit): string | undefined =>
  jobOf({ name, options: parseTypedUnitFile(text) })

/** The units that it has started only when something happens: a timer's job, and those of `OnFailure=` and `OnSuccess=`. */
export function calledBy({ name, text }: DrawnUnit): readonly string[] {
  const unit = { name, options: parseTypedUnitFile(text) }
  return [jobOf(unit) ?? [], handlersOf(unit)].flat()
}

/** Whether it does its work, and is inactive again. */
export function runsOnce({ name, text }: DrawnUnit): boolean {
  const options = parseTypedUnitFile(text)
  return isOneshot({ name, options }) && new Settings(options).flag('Service', 'RemainAfterExit') !== true
}

/** The units that have to be on its machine (`MachineOf`). */
export const peersOf = ({ name, text }: DrawnUnit): readonly string[] =>
  requirementsOf(name, parseTypedUnitFile(text)).peers

/** The template that a unit is an instance of, or that it is itself; undefined: neither. */
export const templateOf = (unit: string): string | undefined => nameInfo(unit)?.template

/** The units that could run: in place of a template, its instances 1, 2, … */
export function instancesOf(files: readonly DrawnUnit[], count: number): readonly DrawnUnit[] {
  return files.flatMap((file) => {
    if (templateOf(file.name) !== file.name) return [file]
    return Array.from({ length: count }, (_, index) => ({
      name: file.name.replace('@', `@${index + 1}`),
      text: file.text,
    }))
  })
}
