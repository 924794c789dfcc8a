// A sound history of three machines, and ways to tamper with it.

import type { Event, EventOf } from '../history/event.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { judge } from './judge.ts'
import { runTrialNow } from './trial.ts'

export const schedule: Schedule = {
  seatrial: 'schedule',
  version: 1,
  seed: 3,
  topology: cluster({ both: 3 }),
  tuning: QUICK,
  steps: [
    { when: { at: 0 }, do: 'ask-reboot', machine: 'm0' },
    { when: { at: 0 }, do: 'ask-reboot', machine: 'm1' },
    { when: { at: 50 }, do: 'hang', machine: 'm2', forMs: 1500 },
  ],
}
export const { events } = runTrialNow(simWorld, schedule, reference).recording

export type Tamper = (event: Event) => readonly Event[]
export const drop =
  (picked: (event: Event) => boolean): Tamper =>
  (event) =>
    picked(event) ? [] : [event]
export const renumber = (tampered: readonly Event[]): readonly Event[] => {
  const seqs = new Map<string, number>()
  return tampered.map((event) => {
    const seq = (seqs.get(event.source) ?? 0) + 1
    seqs.set(event.source, seq)
    return { ...event, seq }
  })
}
export const verdicts = (tamper: Tamper) => judge(schedule, renumber(events.flatMap(tamper)))
export const first = <K extends Event['kind']>(kind: K): EventOf<K> =>
  events.find((event) => event.kind === kind) as EventOf<K>

const lastToReboot = events.findLast((event) => event.kind === 'reboot.started')?.machine

/** One machine does not reboot, and the cluster has waited for it long. */
export const unmoved = (event: Event): readonly Event[] => {
  const reboots = event.kind === 'reboot.started' || event.kind === 'boot.started' || event.kind === 'machine.off'
  if (reboots && event.machine === lastToReboot && event.at > first('reboot.asked').at) return []
  const late = event.kind === 'phase' && event.phase === 'judge' ? schedule.tuning.settleMs : 0
  return [{ ...event, at: event.at + late }]
}
