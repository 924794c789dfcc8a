// Ten simulated machines with all that the reference implementation has, while it is being searched: units, updates and
// locks, and every invariant judges. A hunt draws its schedules at production's times; beside it stands one dense schedule, in
// which a dozen steps fall into eight minutes. In processor time, since others may use the machine.

import { huntToTheEnd } from '../properties/hunts.ts'
import { runTrialNow, type Tried } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { REALISTIC_FLEET, REALISTIC_UPDATES, type UpdateTuning } from '../src/machine/tuning.ts'
import { processorSeconds } from '../src/runtime/processor-time-fixture.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import type { Schedule, Step } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import { type Row, row } from './row.ts'

const A_MINUTE = 60_000
const ROUNDS = 5

/** V8 optimises late here (src/v8/flags.ts), and rounds get quicker for about so many: the first ten seconds of a hunt. */
const WARM_UP_ROUNDS = 20

const { machines } = cluster({ members: 3, workers: 7 })
const topology = {
  machines: machines.map((machine, index) => ({
    ...machine,
    channel: 'alpha',
    ...(machine.roles.includes('worker') && { fleet: { metadata: { zone: index % 2 === 0 ? 'a' : 'b' } } }),
  })),
}
const [first, second, third] = topology.machines.flatMap(({ id, fleet }) => (fleet ? [id] : [])) as [
  string,
  string,
  string,
]

const service = (...fleet: readonly string[]): string =>
  `[Service]\nExecStart=/usr/bin/app\n[X-Fleet]\n${fleet.join('\n')}\n`
const apart = service('Conflicts=my-app@*.service')

const steps: readonly Step[] = [
  { when: { at: 0 }, do: 'start-unit', machine: first, unit: 'my-app@1.service', file: apart },
  { when: { at: 0 }, do: 'start-unit', machine: second, unit: 'my-app@2.service', file: apart },
  { when: { at: 0 }, do: 'start-unit', machine: third, unit: 'db.service', file: service('MachineMetadata=zone=a') },
  { when: { at: 500 }, do: 'start-unit', machine: first, unit: 'logger.service', file: service('Global=true') },
  { when: { at: 1_000 }, do: 'publish', version: '1.1.0', channel: 'alpha' },
  { when: { on: 'unit.claimed', plusMs: 5 }, do: 'cut', machine: first, direction: 'answers', forMs: 20_000 },
  { when: { at: A_MINUTE }, do: 'kill-member', machine: 'm0', forMs: 30_000 },
  { when: { at: 2 * A_MINUTE }, do: 'ask-reboot', machine: second },
  { when: { on: 'lock.granted', plusMs: 5 }, do: 'hang', machine: third, forMs: 60_000 },
  { when: { at: 4 * A_MINUTE }, do: 'power-cut', machine: first, forMs: A_MINUTE },
  { when: { at: 6 * A_MINUTE }, do: 'stop-unit', machine: second, unit: 'db.service' },
  { when: { at: 7 * A_MINUTE }, do: 'destroy-unit', machine: third, unit: 'my-app@2.service' },
]

/** The times of production, but a machine asks for updates often enough for all to have the release within the trial. */
const tuning = {
  ...REALISTIC_UPDATES,
  updates: {
    ...(REALISTIC_UPDATES.updates as UpdateTuning),
    initialMs: 30_000,
    fuzzMs: 30_000,
    periodicMs: 2 * A_MINUTE,
  },
  fleet: REALISTIC_FLEET,
  stormMs: 8 * A_MINUTE,
}

const scheduleOf = (seed: number): Schedule => ({
  seatrial: 'schedule',
  version: 1,
  seed,
  topology,
  tuning,
  steps,
})

const trial = (seed: number): Tried => runTrialNow(simWorld, scheduleOf(seed), reference)

/** How long a hunt of the same few schedules lasts in the simulation, in milliseconds. */
function hunted(): number {
  const { kind, tally } = huntToTheEnd({ platform: reference, pace: 'realistic', topology, seed: 1, maxRuns: 12 })
  if (kind !== 'held') throw new Error(`the hunt ended with ${kind}`)
  return tally.virtualMs
}

/** Milliseconds in the simulation for each of processor time, once all is compiled: the median of some rounds. */
function ratio(simulated: () => number): number {
  const ratios = Array.from({ length: WARM_UP_ROUNDS + ROUNDS }, () => {
    let virtualMs = 0
    const seconds = processorSeconds(() => (virtualMs = simulated()))
    return virtualMs / (1_000 * seconds)
  })
  return ratios.slice(WARM_UP_ROUNDS).toSorted((a, b) => a - b)[ROUNDS >> 1] as number
}

export function* fleetSearchRows(): Generator<Row> {
  const all = 'ten machines, units and updates'
  yield row(`${all}: a hunt, virtual to real time`, ratio(hunted), ': 1', { atLeast: 400_000 })
  let seed = 0
  const dense = (): number => {
    let virtualMs = 0
    for (let run = 0; run < 12; run++) virtualMs += trial(seed++).recording.endedAt
    return virtualMs
  }
  yield row(`${all}: dense schedules, virtual to real time`, ratio(dense), ': 1')
}
