// The units that hunts bring are sound services, mostly. People's are mounts, jobs and sidekicks too, and some have a mistake in them: the
// reference is not to be blamed for any of that.

import { expect, test } from '@jest/globals'
import { ownUnits } from '../src/actions/unit-pool.ts'
import { drawn } from '../src/harness/draws.ts'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const APP = '[Service]\nExecStart=/usr/bin/app --stop-ms 300\n'
const JOB = '[Service]\nType=oneshot\nExecStart=/usr/bin/sleep 1\n'
/** Its container is gone after every stop that systemd makes. */
const container = (flags: string): string =>
  `[Service]\nExecStartPre=-/usr/bin/docker rm -f %p\nExecStart=/usr/bin/docker run --name %p ${flags} shop\nExecStopPost=-/usr/bin/docker rm -f %p\n`
const needing = (other: string): string =>
  `[Unit]\nRequires=${other}\nAfter=${other}\n${APP}[X-Fleet]\nMachineOf=${other}\n`

const SCHEDULES = 100

test.each<[string, Readonly<Record<string, string>>]>([
  ['a mount', { 'data.mount': '[Mount]\nWhat=/dev/sdb\nWhere=/data\n', 'a.service': needing('data.mount') }],
  [
    'containers',
    { 'web.service': container('-p 80:80'), 'db.service': `${container('-d')}Type=oneshot\nRemainAfterExit=yes\n` },
  ],
  ['a job that remains', { 'b.service': `${JOB}RemainAfterExit=yes\n`, 'a.service': needing('b.service') }],
  [
    'a dependency that fails',
    { 'b.service': `${APP}ExecStartPre=/usr/bin/false\n`, 'a.service': needing('b.service') },
  ],
  [
    'a dependency with a bad setting',
    { 'b.service': `${APP}WorkingDirectory=here\n`, 'a.service': needing('b.service') },
  ],
  [
    'a condition that is not met',
    { 'b.service': `[Unit]\nConditionPathExists=!/etc/machine-id\n${APP}`, 'a.service': needing('b.service') },
  ],
])('with %s the reference breaks no promise', (_, files) => {
  const units = ownUnits(Object.entries(files).map(([name, text]) => ({ name, text })))
  let left = SCHEDULES
  for (const schedule of drawn({ pace: 'quick', updates: 'never', fleet: 'always', units }, 1)) {
    expect(violatedBy(runTrialNow(simWorld, schedule, reference).judgement)).toEqual([])
    if (--left === 0) return
  }
})
