// Makes up a few units that speak of each other, line by line. The units of units-arbitrary.ts are what somebody thought of; these are
// what nobody did: two peers, a peer that is global, rivals in a circle, a unit that requires the one that it replaces.

import fc from 'fast-check'
import type { DrawnUnit } from './units-arbitrary.ts'

/** No instances of one template: without `Conflicts=` those break a promise on any platform. */
export const ENSEMBLE_NAMES = ['ant.service', 'bee.service', 'cat.service', 'dog.service', 'eel.service'] as const

/** Keys of metadata. Machines are delivered with the first; the second has to be set. */
export const METADATA_KEYS = ['zone', 'rack'] as const

type Lines = fc.Arbitrary<readonly string[]>

const NO_LINES: Lines = fc.constant([])

const sometimes = (oneIn: number, lines: Lines): Lines =>
  fc.oneof({ weight: oneIn - 1, arbitrary: NO_LINES }, { weight: 1, arbitrary: lines })

const all = (...parts: readonly Lines[]): Lines => fc.tuple(...parts).map((lines) => lines.flat())

/** One or two of the values, each on a line of its own. */
const option = (name: string, values: readonly string[]): Lines =>
  fc
    .shuffledSubarray([...values], { minLength: 1, maxLength: Math.min(2, values.length) })
    .map((some) => some.map((value) => `${name}=${value}`))

const METADATA = option(
  'MachineMetadata',
  METADATA_KEYS.flatMap((key) => [`${key}=a`, `${key}=b`]),
)

/** Only what fleet takes together. */
function forFleet(others: readonly string[], machines: readonly string[]): Lines {
  const [peers, rivals] = [option('MachineOf', others), option('Conflicts', [...others, '*t.service', '?e*'])]
  return fc.oneof(
    { weight: 2, arbitrary: sometimes(2, METADATA) },
    { weight: 3, arbitrary: all(peers, sometimes(4, METADATA), sometimes(4, rivals)) },
    { weight: 2, arbitrary: all(rivals, sometimes(3, METADATA)) },
    {
      weight: 2,
      arbitrary: all(option('Replaces', [...others, '*t.service']), sometimes(3, METADATA), sometimes(4, peers)),
    },
    { weight: 2, arbitrary: all(fc.constant(['Global=true']), sometimes(2, METADATA), sometimes(3, rivals)) },
    {
      weight: 1,
      arbitrary: all(
        fc.constantFrom(...machines).map((id) => [`MachineID=${id}`]),
        sometimes(3, METADATA),
      ),
    },
  )
}

const RELATIONS = ['Requires', 'Wants', 'BindsTo', 'PartOf', 'OnFailure'] as const

const forSystemd = (others: readonly string[]): Lines =>
  sometimes(
    4,
    fc
      .tuple(fc.constantFrom(...RELATIONS), fc.constantFrom(...others), fc.boolean())
      .map(([how, other, waits]) => [`${how}=${other}`, ...(waits ? [`After=${other}`] : [])]),
  )

/** Flags of machine/app.ts. */
const FLAGS = fc.constantFrom('', '', '', '', '', ' --stop-ms 300', ' --ignore-term', ' --exit 1 --after-ms 300')

const section = (name: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : [`[${name}]\n${lines.join('\n')}\n`]

/** @param alike lines for fleet that all have */
function unitAmong(
  name: string,
  others: readonly string[],
  machines: readonly string[],
  alike: readonly string[],
): fc.Arbitrary<DrawnUnit> {
  return fc.tuple(forSystemd(others), FLAGS, forFleet(others, machines)).map(([unit, flags, fleet]) => ({
    name,
    text: [
      ...section('Unit', unit),
      ...section('Service', [`ExecStart=/usr/bin/app${flags}`]),
      ...section('X-Fleet', [...new Set([...fleet, ...alike])]),
    ].join('\n'),
  }))
}

/**
 * Two to five units, which name none but each other. Every second time all are to be in one zone: left to itself, fleet spreads them,
 * and they never meet.
 * @param machines the ids of those that run units
 */
export function ensemble(machines: readonly string[]): fc.Arbitrary<readonly DrawnUnit[]> {
  const cast = fc.shuffledSubarray([...ENSEMBLE_NAMES], { minLength: 2 })
  const zone = sometimes(2, fc.constantFrom(['MachineMetadata=zone=a'], ['MachineMetadata=zone=b']))
  return fc.noBias(
    fc
      .tuple(cast, zone)
      .chain(([names, alike]) =>
        fc.tuple(...names.map((name, index) => unitAmong(name, names.toSpliced(index, 1), machines, alike))),
      ),
  )
}
