// Whatever happens in a trial, a piece that leaves out a kind of event is blamed for that alone.

import { expect, test } from '@jest/globals'
import { drawn } from '../src/harness/draws.ts'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow, simWorld } from '../src/index.ts'
import { without } from './own-pieces-fixture.ts'

const RUNS = 80

const OF_UPDATES = { updates: 'always', fleet: 'never' } as const
const OF_UNITS = { updates: 'never', fleet: 'always' } as const

test.each([
  ...['update.checked', 'slot.writing', 'slot.written', 'update.installed'].map((kind) => ({
    kind,
    draws: OF_UPDATES,
  })),
  ...['fleet.joined', 'unit.asked', 'unit.claimed', 'unit.state'].map((kind) => ({ kind, draws: OF_UNITS })),
])('without $kind no promise breaks but events-recorded', ({ kind, draws }) => {
  const platform = without(kind)
  const broken = drawn(draws, 1)
    .take(RUNS)
    .flatMap((schedule) => violatedBy(runTrialNow(simWorld, schedule, platform).judgement))
  expect([...new Set(broken)]).toEqual(['events-recorded'])
})
