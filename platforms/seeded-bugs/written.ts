// Schedules for containers, written by hand where those that a hunt makes small hang on who is faster.

import { QUICK, QUICK_UPDATES } from '../../src/machine/tuning.ts'
import { fleetTimes } from '../../src/schedule/fleet-arbitrary.ts'
import type { Schedule } from '../../src/schedule/schedule.ts'

/** A boot takes three seconds to be good: whatever is done before that is done before that. */
export const goodLate: Schedule = {
  seatrial: 'schedule',
  version: 1,
  seed: 0,
  topology: {
    machines: [
      { id: 'm0', roles: ['worker'], group: 'app', strategy: 'etcd-lock' },
      { id: 'm1', roles: ['etcd'], group: 'etcd', strategy: 'etcd-lock' },
    ],
  },
  tuning: { ...QUICK, goodAfterMs: 3_000 },
  steps: [{ when: { at: 0 }, do: 'ask-reboot', machine: 'm0' }],
}

/** The one machine that updates itself reboots once more when its new release is good. */
export const rebootOnceGood: Schedule = {
  seatrial: 'schedule',
  version: 1,
  seed: 0,
  topology: {
    machines: [
      { id: 'm0', roles: ['worker'], group: 'app', strategy: 'etcd-lock', channel: 'alpha' },
      { id: 'm1', roles: ['etcd'], group: 'etcd', strategy: 'etcd-lock' },
    ],
  },
  tuning: QUICK_UPDATES,
  steps: [
    { when: { at: 0 }, do: 'publish', version: '1.1.0', channel: 'alpha' },
    { when: { on: 'boot.good', machine: 'm0', plusMs: 0 }, do: 'ask-reboot', machine: 'm0' },
  ],
}

/** A unit's target state is garbled when it has long been running: on a busy host its start may take more than a second. */
export const garbledOnceUp: Schedule = {
  seatrial: 'schedule',
  version: 1,
  seed: 0,
  topology: {
    machines: [{ id: 'm0', roles: ['etcd', 'worker'], group: '', strategy: 'etcd-lock', fleet: { metadata: {} } }],
  },
  tuning: fleetTimes(QUICK),
  steps: [
    {
      when: { at: 0 },
      do: 'start-unit',
      machine: 'm0',
      unit: 'a.service',
      file: '[Service]\nExecStart=/usr/bin/app\n',
    },
    { when: { at: 5_000 }, do: 'garble-state', unit: 'a.service', state: 'bogus' },
  ],
}
