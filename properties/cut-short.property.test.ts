// A unit that is destroyed before it could run leaves a run undecided only if it had failed by itself.

import { describe, expect, test } from '@jest/globals'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { fleetTimes } from '../src/schedule/fleet-arbitrary.ts'
import type { Schedule, Step } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const at = (ms: number) => ({ when: { at: ms }, machine: 'm0' })
const unit = 'web.service'
const start = (ms: number, lines: string): Step => ({
  ...at(ms),
  do: 'start-unit',
  unit,
  file: `[Service]\n${lines}\n`,
})

function verdictOn(...steps: readonly Step[]) {
  const schedule: Schedule = {
    ...{ seatrial: 'schedule', version: 1, seed: 1, tuning: fleetTimes(QUICK), apps: { web: { pullMs: 20_000 } } },
    topology: { machines: cluster({ both: 3 }).machines.map((machine) => ({ ...machine, fleet: { metadata: {} } })) },
    steps: [...steps, { ...at(5_000), machine: 'm1', do: 'destroy-unit', unit }],
  }
  return runTrialNow(simWorld, schedule, reference).judgement.invariants.find(({ id }) => id === 'steady-state')
    ?.verdict.kind
}

const RUN = 'ExecStart=/usr/bin/docker run --rm --name web -p 80:80 web'
const PULL = `ExecStartPre=/usr/bin/docker pull web\n${RUN}`

describe.each<[string, Step]>([
  ['another file', start(2_000, `Nice=1\n${PULL}`)],
  ['a reboot', { ...at(2_000), do: 'ask-reboot' }],
])('stopped for %s, and destroyed later', (_, stop) => {
  test.each([
    ['a pull that is killed', 'holds', PULL],
    ['a stop that finds no container yet', 'holds', `${RUN}\nExecStop=/usr/bin/docker stop web`],
    ['a pull that had run out of time', 'undecided', `TimeoutStartSec=1\n${PULL}`],
    ['a command that had failed', 'undecided', `ExecStartPre=/bin/false\n${PULL}`],
  ])('%s: %s', (_what, verdict, lines) => expect(verdictOn(start(0, lines), stop)).toBe(verdict))
})
