// What the parts of a fleet daemon have to record.

import type { JobPart } from '../../fleet/registry/keys.ts'
import { parseKey } from '../../fleet/registry/parse-key.ts'
import { hasFleet, machineOf } from '../../machine/topology.ts'
import { isCalm } from '../history/calm.ts'
import { CLOCK_SLACK_MS, heardBy } from '../history/clock-slack.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View, Write } from '../history/view.ts'
import { type Duty, everRecords, type Omission, wasNoticed } from './omission.ts'

const OF_REST = ['fleet-settles', 'units-at-once', 'minority-tolerated', 'states-honest', 'steady-state']

export const OF_FLEET: readonly Duty[] = [
  everRecords('fleet.joined', { piece: 'fleet session', misleads: ['joins-at-once'], omitted: registered }),
  { piece: 'fleet API', what: 'unit.asked', misleads: ['acknowledged-kept'], omitted: submitted },
  everRecords('unit.placed', {
    piece: 'fleet engine',
    misleads: [],
    omitted: (view) => written(view, 'target', 'was given a machine'),
  }),
  everRecords('unit.claimed', {
    piece: 'fleet agent',
    misleads: ['asked-file-runs', 'started-with-reason'],
    omitted: (view) => written(view, 'job-state', 'was claimed'),
  }),
  everRecords('unit.state', {
    piece: 'fleet agent',
    misleads: [...OF_REST, 'units-back-first', 'replicas-available', 'not-taken-down', 'stopped-though-needed'],
    omitted: loaded,
  }),
]

const putsIn = (view: View): readonly Write[] => (hasFleet(view.topology) ? eventsOf(view, 'store.put') : [])

type IsProof = (witness: Write, unit: string) => boolean

function written(
  view: View,
  part: JobPart,
  words: string,
  isProof: IsProof = (witness) => wasNoticed(view, witness),
): Omission | undefined {
  for (const witness of putsIn(view)) {
    const subject = parseKey(witness.key)
    if (subject?.kind === 'job' && subject.part === part && isProof(witness, subject.name))
      return { witness, happened: `${subject.name} ${words}` }
  }
  return undefined
}

/** It is recorded before the write, whatever becomes of the answer. A step that writes to the registry itself records its own. */
function submitted(view: View): Omission | undefined {
  const asked = eventsOf(view, 'unit.asked')
  if (asked.some(({ source }) => source !== 'conductor')) return undefined
  const isUnasked: IsProof = (put, name) =>
    !asked.some(({ unit, at }) => unit === name && at <= put.at + CLOCK_SLACK_MS)
  return written(view, 'object', 'was submitted', isUnasked)
}

/** Machines join while they boot, when it is never calm: but no boot is good before its machine has joined. */
function registered(view: View): Omission | undefined {
  const witness = putsIn(view).find(({ key }) => parseKey(key)?.kind === 'presence')
  return witness && eventsOf(view, 'boot.good').some(({ machine }) => machineOf(view.topology, machine)?.fleet)
    ? { witness, happened: 'a machine came into the registry' }
    : undefined
}

function loaded(view: View): Omission | undefined {
  const witness = eventsOf(view, 'unit.up').find(
    ({ at }) => heardBy(view, at) <= view.endedAt && isCalm(view, at, heardBy(view, at)),
  )
  if (witness) return { witness, happened: `${witness.unit} came up on ${witness.machine}` }
  for (const put of putsIn(view)) {
    const subject = parseKey(put.key)
    if (subject?.kind === 'state') return { witness: put, happened: `${subject.machine} published the state of a unit` }
  }
  return undefined
}
