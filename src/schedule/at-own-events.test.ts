import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { z } from 'zod'
import { waitAction } from '../actions/wait.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import { atOwnEvents } from './at-own-events.ts'
import { numbersFrom } from './chance.ts'
import { addKinds, defineAction } from './own-kinds.ts'
import { type Schedule, scheduleSchema } from './schedule.ts'

const calm: Schedule = {
  seatrial: 'schedule',
  version: 1,
  seed: 1,
  topology: cluster({ both: 3 }),
  tuning: QUICK,
  steps: [],
}

const drawnAt = (machine: string, schedule = calm) =>
  Array.from({ length: 100 }, (_, seed) =>
    atOwnEvents(schedule, [[{ on: 'own:led', machine }]], numbersFrom(seed), false),
  )

const kindsAt = (machine: string) =>
  drawnAt(machine)
    .flatMap(({ steps }) => steps)
    .flatMap((step) => ('on' in step.when && step.when.on === 'own:led' ? step.do : []))

test('clocks are set and links are slowed, though the reference has no use for a calendar there', () => {
  expect(kindsAt('m1')).toEqual(expect.arrayContaining(['set-clock', 'slow-link']))
})

test('what a server records, in a cluster without a store, leads to schedules that are valid', () => {
  const topology = { machines: [{ id: 'm0', roles: ['worker'], group: '', strategy: 'reboot' }] } as const
  for (const each of drawnAt('updates', { ...calm, topology })) expect(scheduleSchema.parse(each)).toEqual(each)
})

test("a kind of step of one's own is aimed too", () => {
  const resign = defineAction({
    do: 'resign',
    schema: z.object({ do: z.literal('resign') }),
    arbitrary: () => fc.constant({ do: 'resign' as const }),
    words: () => 'resign',
    apply: (_, setting) => waitAction.apply({ do: 'wait' }, setting),
  })
  addKinds({ actions: [resign] }, (kind) => kind)
  expect(kindsAt('m1')).toContain('resign')
})
