// What can be done to a small cluster: every kind of step that it has something for, on each of its machines, with each choice
// that the kind offers. Numbers are no choice: of all times and sizes one stands for the others.

import fc from 'fast-check'
import type { UnitPool } from '../../actions/unit-pool.ts'
import { LADDER } from '../../actions/versions.ts'
import type { Setting } from '../../machine/setting.ts'
import type { Topology } from '../../machine/topology.ts'
import { kinds, notApplicable, referencesIn, simplerSteps } from '../../schedule/kinds.ts'
import { undoesPolicy } from '../../schedule/own-policy.ts'
import type { Operation, Step } from '../../schedule/schedule.ts'
import { BEHAVIOURS } from '../../worlds/world.ts'
import { firstReleaseToAll } from '../release-to-all.ts'

/** Enough to come across every choice of a kind in a cluster of three. */
const SAMPLES = 1_000

/** A kind that comes in more forms is taken in its plain ones: one thing at a time. */
const MOST_FORMS = 16

/** Two releases are enough for one to follow the other. */
const LATER_RELEASES = LADDER.slice(2)

/** What counts as one step. */
export type Move = readonly Operation[]

/** A release with its promotions is one too, or it would take three steps until a machine on stable has anything to do. */
export function movesOn(setting: Setting, units: UnitPool): readonly Move[] {
  const releases = BEHAVIOURS.map((behaviour) => firstReleaseToAll(setting.topology, behaviour))
  return [
    ...releases.filter(({ length }) => length > 1),
    ...operationsOn(setting, units).map((operation) => [operation]),
  ]
}

export function operationsOn(setting: Setting, units: UnitPool): readonly Operation[] {
  return Object.values(kinds).flatMap((kind) => {
    const arbitrary: fc.Arbitrary<Operation> | undefined = kind.arbitrary(setting, units)
    if (!arbitrary) return []
    const drawn = fc
      .sample(arbitrary, { seed: 1, numRuns: SAMPLES })
      .map((operation) => lastingLong(operation, setting))
      .filter((operation) => isAboutSomebody(operation, setting.topology) && !isAboutLater(operation))
      .filter((operation) => !undoesPolicy(operation, setting.topology))
    const forms = distinct(drawn)
    return forms.length > MOST_FORMS ? distinct(forms.map((form) => plainest(form, setting.topology))) : forms
  })
}

/** Long enough for a call to be given up and for the next one to fail as well. */
const lastingLong = (operation: Operation, { tuning }: Setting): Operation =>
  'forMs' in operation && operation.forMs !== undefined ? { ...operation, forMs: 2 * tuning.callTimeoutMs } : operation

function isAboutSomebody(operation: Operation, { machines }: Topology): boolean {
  return referencesIn({ when: { at: 0 }, ...operation }).every(({ to, name }) =>
    machines.some((machine) => (to === 'group' ? machine.group : machine.channel) === name),
  )
}

const isAboutLater = (operation: Operation): boolean =>
  'version' in operation && LATER_RELEASES.some((version) => version === operation.version)

/** Of what is simpler only that counts which says less: a kind may also know other words for the same thing. */
function plainest(operation: Operation, topology: Topology): Operation {
  let step: Step = { when: { at: 0 }, ...operation }
  const shorter = (): Step | undefined =>
    simplerSteps(step).find((other) => lengthOf(other) < lengthOf(step) && notApplicable(other, topology) === undefined)
  for (let next = shorter(); next; next = shorter()) step = next
  const { when: _, ...plain } = step
  return plain
}

const lengthOf = (step: Step): number => JSON.stringify(step).length

/** The first of those that differ in no more than a number. */
function distinct(operations: readonly Operation[]): readonly Operation[] {
  const forms = new Map<string, Operation>()
  for (const operation of operations) {
    const form = JSON.stringify(operation).replaceAll(/(?<=[:[,-])\d{2,}(?=[,\]}])/g, 'n')
    if (!forms.has(form)) forms.set(form, operation)
  }
  return [...forms.values()]
}
