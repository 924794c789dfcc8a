// How what a simulation costs grows: ten times the events are to cost about ten times as much. In processor time, since the
// clock also counts what else the machine does.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { MachineSpec } from '../src/machine/topology.ts'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { REALISTIC, REALISTIC_FLEET } from '../src/machine/tuning.ts'
import { processorSeconds } from '../src/runtime/processor-time-fixture.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import type { Schedule, Step } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import { commandCost, path } from './command.ts'
import { type Row, row } from './row.ts'

const UNITS = 1_000
const STEPS = 10_000
const A_STEP_MS = 500
const RESTARTS = 2_000
const A_LIFE_MS = 100_000

/** As many machines, each asked for one unit at the beginning. */
function unitsOnMachines(count: number): Schedule {
  const machines = Array.from({ length: count }, (_, index): MachineSpec => ({
    id: `m${index}`,
    roles: index < 3 ? ['etcd', 'worker'] : ['worker'],
    group: 'all',
    strategy: 'etcd-lock',
    fleet: { metadata: {} },
  }))
  const steps = machines.map(({ id }, index): Step => ({
    when: { at: 0 },
    do: 'start-unit',
    machine: id,
    unit: `u${index}.service`,
    file: '[Service]\nExecStart=/usr/bin/app\n',
  }))
  const tuning = { ...REALISTIC, fleet: REALISTIC_FLEET, stormMs: 60_000 }
  return { seatrial: 'schedule', version: 1, seed: 1, topology: { machines }, tuning, steps }
}

/** Ten machines; every other step waits for its instant, the rest for a machine. */
function manySteps(count: number): Schedule {
  const steps = Array.from({ length: count }, (_, index): Step => {
    const [machine, ms] = [`m${index % 10}`, index * A_STEP_MS]
    return { when: index % 2 ? { at: ms } : { on: 'boot.good', machine, plusMs: ms }, do: 'ask-reboot', machine }
  })
  const tuning = { ...REALISTIC, stormMs: count * A_STEP_MS }
  const topology = cluster({ members: 3, workers: 7 })
  return { seatrial: 'schedule', version: 1, seed: 1, topology, tuning, steps }
}

/** A global unit that systemd stops and starts again and again, while nothing changes in the registry but its state. */
function manyRestarts(count: number): Schedule {
  const service = `[Service]\nExecStart=/usr/bin/app\nRuntimeMaxSec=${A_LIFE_MS}ms\nRestart=always\n`
  const file = `${service}[X-Fleet]\nGlobal=true\nMachineMetadata=zone=a\n`
  const machines = cluster({ both: 1 }).machines.map((each) => ({ ...each, fleet: { metadata: { zone: 'a' } } }))
  const steps: readonly Step[] = [
    { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'a.service', file },
    { when: { at: count * A_LIFE_MS }, do: 'wait' },
  ]
  const tuning = { ...REALISTIC, fleet: REALISTIC_FLEET, stormMs: (count + 1) * A_LIFE_MS }
  return { seatrial: 'schedule', version: 1, seed: 1, topology: { machines }, tuning, steps }
}

/** Processor time of a trial in seconds, the median of some. */
function cost(schedule: Schedule, runs: number): number {
  const seconds = Array.from({ length: runs }, () => {
    return processorSeconds(() => {
      const { judgement } = runTrialNow(simWorld, schedule, reference)
      if (judgement.verdict !== 'holds') throw new Error(`${judgement.verdict} ${violatedBy(judgement).join(', ')}`)
    })
  })
  return seconds.toSorted((a, b) => a - b)[runs >> 1] as number
}

export function* growthRows(): Generator<Row> {
  yield* grown('units on as many machines', unitsOnMachines, UNITS, 1)
  yield* asCommands()
  yield* grown('steps in a schedule', manySteps, STEPS, 3)
  yield* grown('restarts of a unit', manyRestarts, RESTARTS, 3)
}

/** `seatrial run` with its reports, beyond what the smallest cluster costs. */
function* asCommands(): Generator<Row> {
  const folder = mkdtempSync(join(tmpdir(), 'seatrial-bench-'))
  const run = (count: number): number => {
    const file = join(folder, 'schedule.json')
    writeFileSync(file, JSON.stringify(unitsOnMachines(count)))
    return commandCost([path('src/cli/main.ts'), 'run', file, '--out', join(folder, 'run')], 3, 0)
  }
  try {
    const [least, few, many] = [run(UNITS / 100), run(UNITS / 10), run(UNITS)]
    yield row('seatrial run, 1,000 units on as many machines', many, 's')
    yield row('seatrial run, 100 to 1,000 units, beyond 10', (many - least) / (few - least), '×', { atMost: 12 })
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

function* grown(what: string, scheduleOf: (count: number) => Schedule, count: number, runs: number): Generator<Row> {
  cost(scheduleOf(count / 10), 1) // compiled by then
  const [few, many] = [cost(scheduleOf(count / 10), 5), cost(scheduleOf(count), runs)]
  const figure = (value: number): string => value.toLocaleString('en')
  yield row(`${figure(count)} ${what}`, many, 's')
  yield row(`${figure(count / 10)} to ${figure(count)} ${what}`, many / few, '×', { atMost: 12 })
}
