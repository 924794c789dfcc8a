// Draws an order that is accepted, and whose carrying out fails at first: the calls of the other machines are refused or lost for a
// moment. Nothing changes in the registry by that, so nothing reminds them. They have to try again by themselves.

import fc from 'fast-check'
import type { UnitPool } from '../actions/unit-pool.ts'
import type { Setting } from '../machine/setting.ts'
import { fleetOf } from '../machine/topology.ts'
import { FEW_MACHINES } from './few-machines.ts'
import type { Step } from './schedule.ts'

export function turnedAway({ topology, tuning }: Setting, units: UnitPool): fc.Arbitrary<readonly Step[]> {
  const { bootMs, goodAfterMs, callTimeoutMs } = tuning
  const machines = fleetOf(topology)
  return fc
    .record({
      unit: units.unit,
      through: fc.constantFrom(...machines),
      /** Absent: the start itself is the order. */
      verb: fc.option(fc.constantFrom('stop-unit', 'unload-unit', 'destroy-unit'), { freq: 2 }),
      lost: fc.constantFrom({ refused: true as const }, {}),
      // the later, the less likely that another step makes up for it
      at: fc.nat({ max: 8 * (bootMs + goodAfterMs + callTimeoutMs) }),
      forMs: fc.integer({ min: Math.ceil(callTimeoutMs / 10), max: callTimeoutMs }),
    })
    .map(({ unit: { name: unit, text: file }, through, verb, lost, at, forMs }) => {
      const when = { at: verb === null ? at : at + callTimeoutMs }
      return [
        { when: { at }, do: 'start-unit', machine: through, unit, file },
        ...(verb === null ? [] : [{ when, do: verb, machine: through, unit }]),
        ...machines
          .filter((id) => id !== through)
          .slice(0, FEW_MACHINES)
          .map((machine): Step => ({
            when,
            do: 'lose-answer',
            machine,
            calls: 'writes',
            applied: false,
            ...lost,
            forMs,
          })),
      ]
    })
}
