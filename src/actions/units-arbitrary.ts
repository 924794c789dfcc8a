// Draws units that get into each other's way: cliques that will not share a machine, followers and their chains, globals
// that collide with others, units that no machine can take, as many instances as there are machines and one more.

import fc from 'fast-check'
import type { MachineId } from '../history/event.ts'
import { fleetOf, type Topology } from '../machine/topology.ts'
import { WAYS_TO_WRITE } from './as-written.ts'
import { ENSEMBLE_NAMES, WORKS_AND_ENDS } from './ensemble-arbitrary.ts'
import { usualUnits } from './usual-units.ts'

export interface DrawnUnit {
  readonly name: string
  readonly text: string
}

/** The program that every drawn unit runs: see machine/app.ts. */
const APP = '/usr/bin/app'

const unitText = (service: readonly string[], fleet: readonly string[]): string =>
  `[Service]\n${service.join('\n')}\n${fleet.length === 0 ? '' : `\n[X-Fleet]\n${fleet.join('\n')}\n`}`

/**
 * Instances of the talk's template: never two of them on one machine, so that an owner may expect that no reboot takes down more
 * than one.
 */
const instanceWith = (instance: number, ...service: readonly string[]): DrawnUnit => ({
  name: `my-app@${instance}.service`,
  text: unitText(service, ['Conflicts=my-app@*.service']),
})

const SERVES = `ExecStart=${APP} --port 8080`

/** As slow as a story needs it: with a command before its start, as when it pulls its image, or silent at first. */
export const replica = (instance: number, slowly: 'to start' | 'to answer', ms: number): DrawnUnit =>
  slowly === 'to start'
    ? instanceWith(instance, `ExecStartPre=/usr/bin/sleep ${ms / 1_000}`, 'TimeoutStartSec=0', SERVES)
    : instanceWith(instance, `${SERVES} --start-ms ${ms}`)

/** All but the first need longer to answer than a machine to reboot at a quick pace. */
const app = (instance: number): DrawnUnit =>
  instance > 1 ? replica(instance, 'to answer', 1_000) : instanceWith(instance, SERVES)

const runs = (name: string, ...fleet: readonly string[]): DrawnUnit => ({
  name,
  text: unitText([`ExecStart=${APP}`], fleet),
})

/** Every machine runs it. */
export const GLOBAL_UNIT = runs('logger.service', 'Global=true')

/** The same as a service that is silent for so long at first. */
export const globalReplica = (ms: number): DrawnUnit => ({
  name: GLOBAL_UNIT.name,
  text: unitText([`${SERVES} --start-ms ${ms}`], ['Global=true']),
})

/** Long enough for a unit that it conflicts with to be started meanwhile. */
const stopsSlowly = (unit: DrawnUnit): DrawnUnit => ({ ...unit, text: unit.text.replace(APP, `${APP} --stop-ms 300`) })

/** It runs on until systemd kills it: long enough for all that others do meanwhile, a new engine's first steps too. */
export const stopsLast = (unit: DrawnUnit): DrawnUnit => ({
  ...unit,
  text: unit.text.replace(APP, `${APP} --ignore-term`),
})

export const SLOW_START_MS = 3_000

/** It pulls its image first: long enough for orders to come while the units after it wait for their starts. */
export const startsSlowly = (unit: DrawnUnit): DrawnUnit => ({
  ...unit,
  text: unit.text.replace('[Service]\n', `[Service]\nExecStartPre=/usr/bin/sleep ${SLOW_START_MS / 1_000}\n`),
})

/** A unit, and one that needs it. Every second time the first is slow to start. */
export const keptWaiting = (
  needing: fc.Arbitrary<readonly [DrawnUnit, DrawnUnit]>,
): fc.Arbitrary<readonly [DrawnUnit, DrawnUnit]> =>
  fc.tuple(needing, fc.boolean()).map(([[needed, other], isSlow]) => [isSlow ? startsSlowly(needed) : needed, other])

/** What a key of metadata may say; `nowhere` is said by no machine. */
export const ZONES = ['a', 'b', 'nowhere'] as const

/** Global, but for machines that run an app. */
const LONER = stopsSlowly(runs('loner.service', 'Global=true', 'Conflicts=my-app@*.service'))

const DB = stopsSlowly(runs('db.service')) // databases do
/** One line of Conflicts may name several units. */
const SHY = runs('shy.service', 'Conflicts=db.service sidekick.service')
const HEIR = runs('heir.service', 'Replaces=db.service', 'MachineMetadata=zone=a')

/** The machines that run units: which units are drawn depends on nothing else of a cluster. */
type Fleet = readonly MachineId[]

/** By name, so that two steps that name one unit mean the same file, or now and then another version of it. */
function unitsFor(fleet: Fleet): readonly DrawnUnit[] {
  return [
    ...Array.from({ length: fleet.length + 1 }, (_, index) => app(index + 1)),
    { ...app(1), name: 'my-app@.service' }, // which is itself no unit that could run
    DB,
    runs('sidekick.service', 'MachineOf=db.service'),
    runs('follower.service', 'MachineOf=sidekick.service'),
    runs('proxy.service', 'MachineOf=sidekick.service', 'MachineOf=db.service'),
    runs('ping.service', 'MachineOf=pong.service'),
    runs('pong.service', 'MachineOf=ping.service'),
    GLOBAL_UNIT,
    LONER,
    ...ZONES.map((zone) => runs(`in-${zone}.service`, `MachineMetadata=zone=${zone}`)),
    ...['a', 'b'].map((zone) => runs(`pinned@${zone}.service`, 'MachineMetadata=zone=%i')),
    SHY,
    HEIR,
  ]
}

/** The same names with other content: what `--replace` brings, and what goes wrong with a service. */
const OTHERWISE: readonly ((unit: DrawnUnit) => DrawnUnit)[] = [
  stopsSlowly,
  (unit) => ({ ...unit, text: unit.text.replace(APP, `${APP} --exit 1`) }),
  stopsLast,
  startsSlowly,
  (unit) => ({ ...unit, text: unit.text.replace(APP, `${APP}${WORKS_AND_ENDS}`) }),
  (unit) => ({
    ...unit,
    text: unit.text
      .replace('[Service]\n', '[Service]\nRestart=always\n')
      .replace(APP, `${APP} --exit 0 --after-ms 700`),
  }),
]

export const everyUnit = (fleet: Fleet): readonly DrawnUnit[] => [...unitsFor(fleet), ...usualUnits(fleet)]

/**
 * Of these names nobody may expect that they run: they get into each other's way, fail on purpose, or are started a moment before
 * they are destroyed.
 */
export const drawnNames = (topology: Topology): ReadonlySet<string> =>
  new Set([...everyUnit(fleetOf(topology)).map(({ name }) => name), ...ENSEMBLE_NAMES])

export function drawnUnit(fleet: Fleet): fc.Arbitrary<DrawnUnit> {
  const units = unitsFor(fleet)
  const apps = units.filter(({ name }) => /^my-app@\d/.test(name))
  const common = fc.oneof(
    { weight: 2, arbitrary: fc.constantFrom(...apps) },
    { weight: 3, arbitrary: fc.constantFrom(...units) },
    { weight: 1, arbitrary: fc.constantFrom(...usualUnits(fleet)) },
  )
  return fc.oneof(
    { weight: 5, arbitrary: common },
    { weight: 1, arbitrary: changed(common).map(([, other]) => other) },
    { weight: 1, arbitrary: written(common) },
  )
}

const written = (units: fc.Arbitrary<DrawnUnit>): fc.Arbitrary<DrawnUnit> =>
  fc.tuple(units, fc.constantFrom(...WAYS_TO_WRITE)).map(([{ name, text }, write]) => ({ name, text: write(text) }))

const changed = (units: fc.Arbitrary<DrawnUnit>): fc.Arbitrary<readonly [DrawnUnit, DrawnUnit]> =>
  fc.tuple(units, fc.constantFrom(...OTHERWISE)).map(([unit, change]) => [unit, change(unit)])

/** A unit, and another file of the same name. No engine sees to a global one: each agent has to notice by itself. */
export const changedUnit = (fleet: Fleet): fc.Arbitrary<readonly [DrawnUnit, DrawnUnit]> =>
  changed(
    fc.oneof(
      { weight: 4, arbitrary: fc.constantFrom(...unitsFor(fleet)) },
      { weight: 1, arbitrary: fc.constant(GLOBAL_UNIT) },
    ),
  )

/** Two units that conflict. Most pairs have to be in one zone, which may be a single machine. The first may be slow to go. */
export const conflictingUnits: fc.Arbitrary<readonly [DrawnUnit, DrawnUnit]> = fc
  .record({
    units: fc.constantFrom(
      [app(1), app(2)] as const,
      [DB, SHY] as const,
      [DB, HEIR] as const,
      [LONER, app(1)] as const,
    ),
    turned: fc.boolean(),
    lingers: fc.constantFrom(false, false, true),
    zone: fc.option(fc.constantFrom('a', 'b')),
  })
  .map(({ units: [one, other], turned, lingers, zone }) => {
    const kept = (unit: DrawnUnit): DrawnUnit => (zone === null || unit === HEIR ? unit : inZone(unit, zone))
    const [first, second] = turned ? [other, one] : [one, other]
    return [lingers ? stopsLast(kept(first)) : kept(first), kept(second)]
  })

const inZone = ({ name, text }: DrawnUnit, zone: string): DrawnUnit => ({
  name,
  text: `${text}${text.includes('[X-Fleet]') ? '' : '\n[X-Fleet]\n'}MachineMetadata=zone=${zone}\n`,
})
