import { expect, test } from '@jest/globals'
import * as seatrial from '../../index.ts'

const machine = { roles: ['worker'], group: '', channel: 'alpha' } as const

const schedule: seatrial.Schedule = {
  ...{ seatrial: 'schedule', version: 1, seed: 0, tuning: seatrial.QUICK_UPDATES },
  topology: {
    machines: [
      { id: 'm0', roles: ['etcd'], group: '', strategy: 'off' },
      { ...machine, id: 'm1', strategy: 'off' },
      { ...machine, id: 'm2', strategy: 'etcd-lock', after: ['m1'] },
    ],
  },
  steps: [{ when: { at: 0 }, do: 'publish', version: '1.1.0', channel: 'alpha' }],
}

const heedless: seatrial.Platform = {
  ...seatrial.reference,
  lockDaemon: (context, notices) =>
    seatrial.reference.lockDaemon({ ...context, spec: { ...context.spec, after: undefined } }, notices),
}

/** With the update installed a millisecond before the reboot. */
function verdictOn(isAsked: boolean) {
  const { events } = seatrial.runTrialNow(seatrial.simWorld, schedule, heedless).recording
  const at = Number(events.find(({ kind }) => kind === 'reboot.started')?.at) - 1
  const asked = { kind: 'reboot.asked', machine: 'm2', id: 'asked/1', source: 'asked', seq: 1, at } as const
  const changed = events.flatMap((event): seatrial.Event[] =>
    event.kind === 'update.installed' && event.machine === 'm2'
      ? [...(isAsked ? [asked] : []), { ...event, at }]
      : [event],
  )
  return seatrial.judge(schedule, changed).invariants.find(({ id }) => id === 'order-kept')?.verdict
}

test('a reboot that only the update has brought about is judged, however soon it follows', () => {
  expect(verdictOn(false)).toMatchObject({ kind: 'violated' })
})

test('one that was asked for may have been decided on just before', () => {
  expect(verdictOn(true)).toEqual({ kind: 'holds', judged: 0 })
})
