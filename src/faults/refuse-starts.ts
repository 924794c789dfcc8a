// The unit manager of a machine starts nothing for a while: it does not answer on its bus, or has no room for another job.
// What runs, runs on.

import { askStart } from '../machine/control.ts'
import { fleetOf } from '../machine/topology.ts'
import type { Tuning } from '../machine/tuning.ts'
import type { Program } from '../runtime/operation.ts'
import { noFleetOn } from '../steps/missing.ts'
import { refuseJobs } from '../worlds/world.ts'
import type { Fault, Observation } from './fault.ts'
import { despiteTheHost } from './observation.ts'
import { onMachine, type OnMachine } from './on-machine.ts'

/** What a client of systemd is told whose bus does not answer: sd_bus_call(3), -ENOTCONN. */
const REFUSAL = 'Transport endpoint is not connected'

export const refuseStartsFault: Fault<OnMachine<'refuse-starts'>> = {
  ...onMachine('refuse-starts', 'The unit manager starts nothing; what runs goes on', fleetOf),
  words: ({ machine }) => `have the unit manager of ${machine} start nothing`,
  notApplicable: ({ machine }, topology) => noFleetOn(machine, topology),
  rare: true,
  targets: ({ machine }) => [`the unit manager of ${machine}`],
  *apply({ machine }, { tuning }) {
    yield* refuseJobs(machine, REFUSAL)
    return {
      *begun() {
        return yield* despiteTheHost(machine, () => tried(machine, 'refuses', tuning))
      },
      *mend() {
        yield* refuseJobs(machine, undefined)
      },
      *ended() {
        return yield* despiteTheHost(machine, () => tried(machine, 'starts', tuning))
      },
    }
  },
}

/** Somebody on the machine tries to start a unit, by the way that fleet goes too; on one that is off or hangs nobody can. */
function* tried(machine: string, expected: 'refuses' | 'starts', tuning: Tuning): Program<Observation> {
  const outcome = yield* askStart(machine, tuning.callTimeoutMs)
  if (outcome.kind !== 'ok') return { verdict: 'inconclusive', evidence: `${machine} was not there to ask` }
  const refused = typeof outcome.value === 'object'
  const says = refused ? JSON.stringify(outcome.value) : 'it starts units'
  return {
    verdict: refused === (expected === 'refuses') ? 'seen' : 'unseen',
    evidence: `the unit manager of ${machine}: ${says}`,
  }
}
