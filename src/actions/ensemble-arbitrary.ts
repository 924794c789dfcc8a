// Makes up a few units that speak of each other, line by line. The units of units-arbitrary.ts are what somebody thought of; these are
// what nobody did: two peers, a peer that is global, rivals in a circle, a unit that requires the one that it replaces.

import fc from 'fast-check'
import type { DrawnUnit } from './units-arbitrary.ts'

/** No instances of one template: without `Conflicts=` those break a promise on any platform. */
export const ENSEMBLE_NAMES = ['ant.service', 'bee.service', 'cat.service', 'dog.service', 'eel.service'] as const

/** Keys of metadata. Machines are delivered with the first; the second has to be set. */
export const METADATA_KEYS = ['zone', 'rack'] as const

type Lines = fc.Arbitrary<readonly string[]>

const sometimes = <T>(oneIn: number, some: fc.Arbitrary<readonly T[]>): fc.Arbitrary<readonly T[]> =>
  fc.oneof({ weight: oneIn - 1, arbitrary: fc.constant([]) }, { weight: 1, arbitrary: some })

const all = (...parts: readonly Lines[]): Lines => fc.tuple(...parts).map((lines) => lines.flat())

/** One or two of the values, each on a line of its own. */
const option = (name: string, values: readonly string[]): Lines =>
  fc
    .shuffledSubarray([...values], { minLength: Math.min(1, values.length), maxLength: Math.min(2, values.length) })
    .map((some) => some.map((value) => `${name}=${value}`))

const METADATA = option(
  'MachineMetadata',
  METADATA_KEYS.flatMap((key) => [`${key}=a`, `${key}=b`]),
)

const peers = (others: readonly string[]): Lines => option('MachineOf', others)
const rivals = (others: readonly string[]): Lines => option('Conflicts', [...others, '*t.service', '?e*'])

/** The lines of a unit's [X-Fleet], by the names of the other units and the ids of the machines. */
type Role = (others: readonly string[], machines: readonly string[]) => Lines

/** Only what fleet takes together. */
const ROLES: readonly Role[] = [
  (others) => all(peers(others), sometimes(4, rivals(others))),
  rivals,
  (others) => all(option('Replaces', [...others, '*t.service']), sometimes(4, peers(others))),
  (others) => all(fc.constant(['Global=true']), sometimes(3, rivals(others))),
  (_, machines) => fc.constantFrom(...machines).map((id) => [`MachineID=${id}`]),
]

const RELATIONS = ['Requires', 'Wants', 'BindsTo', 'PartOf', 'OnFailure'] as const

/** What a unit says to systemd of another one. */
interface Tie {
  readonly other: string
  readonly lines: readonly string[]
}

const tieTo = (others: readonly string[]): fc.Arbitrary<Tie> =>
  fc
    .tuple(fc.constantFrom(...RELATIONS), fc.constantFrom(...others), fc.boolean())
    .map(([how, other, waits]) => ({ other, lines: [`${how}=${other}`, ...(waits ? [`After=${other}`] : [])] }))

/** A job: it ends by itself, and late enough for faults to come and go while it runs. */
export const WORKS_AND_ENDS = ' --exit 0 --after-ms 5000'

/** @param flags of machine/app.ts */
const runs = (flags: string, ...more: readonly string[]): readonly string[] => [
  `ExecStart=/usr/bin/app${flags}`,
  ...more,
]

/** systemd shows a oneshot as starting for as long as it works. */
const PROGRAMS: Lines = fc.oneof(
  fc.constant(runs('')),
  fc.constantFrom(
    ...[' --stop-ms 300', ' --ignore-term', ' --exit 1 --after-ms 300', WORKS_AND_ENDS].map((flags) => runs(flags)),
    runs(WORKS_AND_ENDS, 'Type=oneshot'),
    runs(' --exit 0 --after-ms 1000', 'Type=oneshot', 'RemainAfterExit=yes'),
  ),
)

/** As a unit that pulls its image first. Only behind such a one does a start wait in systemd's queue. */
const PULLS: Lines = fc.constantFrom(1, 3).map((seconds) => [`ExecStartPre=/usr/bin/sleep ${seconds}`])

/** What the units of one ensemble have in common. With few roles among them, chains and circles of one kind come about. */
interface Style {
  readonly roles: readonly Role[]
  /** So many of them have a line for systemd about another one, and so many ask for metadata: one in … */
  readonly tiedOneIn: number
  readonly choosyOneIn: number
  /** So many take their time to start: one in … */
  readonly slowOneIn: number
  /** Lines for fleet that all have. Left to itself fleet spreads units, and they never meet. */
  readonly alike: readonly string[]
  /** Each speaks only of those before it. Else most that need each other do so in a circle, and never run. */
  readonly isBuiltUp: boolean
  /** One that is tied to another follows it to its machine, as people write it. Else systemd mostly has only one of the two. */
  readonly tiedArePeers: boolean
}

const STYLES: fc.Arbitrary<Style> = fc.record({
  roles: fc.shuffledSubarray([...ROLES], { minLength: 1, maxLength: 3 }),
  tiedOneIn: fc.constantFrom(1, 4, 12),
  choosyOneIn: fc.constantFrom(2, 6, 12),
  slowOneIn: fc.constantFrom(2, 12),
  alike: sometimes(2, fc.constantFrom(['MachineMetadata=zone=a'], ['MachineMetadata=zone=b'])),
  isBuiltUp: fc.boolean(),
  tiedArePeers: fc.boolean(),
})

const section = (name: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : [`[${name}]\n${lines.join('\n')}\n`]

function textAmong(others: readonly string[], machines: readonly string[], style: Style): fc.Arbitrary<string> {
  const roles = style.roles.map((role) => ({ weight: 2, arbitrary: role(others, machines) }))
  const forFleet = all(fc.oneof(fc.constant([]), ...roles), sometimes(style.choosyOneIn, METADATA))
  const ties = sometimes(style.tiedOneIn, others.length === 0 ? fc.constant([]) : tieTo(others).map((tie) => [tie]))
  return fc.tuple(ties, sometimes(style.slowOneIn, PULLS), PROGRAMS, forFleet).map(([[tie], before, program, own]) => {
    const fleet = tie && style.tiedArePeers ? [`MachineOf=${tie.other}`] : own
    return [
      ...section('Unit', tie?.lines ?? []),
      ...section('Service', [...before, ...program]),
      ...section('X-Fleet', [...new Set([...fleet, ...style.alike])]),
    ].join('\n')
  })
}

/**
 * Two to five units, which name none but each other.
 * @param machines the ids of those that run units
 */
export function ensemble(machines: readonly string[]): fc.Arbitrary<readonly DrawnUnit[]> {
  const cast = fc.tuple(fc.shuffledSubarray([...ENSEMBLE_NAMES], { minLength: 2 }), STYLES)
  return fc.noBias(
    cast.chain(([names, style]) =>
      fc.tuple(
        ...names.map((name, index) => {
          const others = style.isBuiltUp ? names.slice(0, index) : names.toSpliced(index, 1)
          return textAmong(others, machines, style).map((text) => ({ name, text }))
        }),
      ),
    ),
  )
}
