// People's apps on the cluster of their file.

import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { unitNotes } from '../src/reporting/unit-notes.ts'
import { parseSchedule } from '../src/schedule/codec.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

export function tried(steps: readonly object[], more: object = {}) {
  const groups = { etcd: { machines: 1, channel: false }, app: { machines: 2, channel: false, units: {} } }
  const schedule = parseSchedule(JSON.stringify({ seatrial: 'cluster', version: 1, groups, steps, ...more }))
  return runTrialNow(simWorld, schedule, reference)
}

export const start = (unit: string, command: string) => ({
  ...{ when: { at: 0 }, do: 'start-unit', machine: 'app-1', unit },
  file: `[Service]\nExecStart=${command}\n[X-Fleet]\nConflicts=web@*.service\n`,
})

export const noteOf = (about: string, steps: readonly object[], more: object = {}) =>
  unitNotes(tried(steps, more).recording.events).find((note) => note.about === about)?.says
