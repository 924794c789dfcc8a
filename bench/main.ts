// `npm run bench`: how fast the simulation and the containers are on this machine, as medians. Never a test: figures
// belong to a machine. Docker is measured where an engine answers.

import { Bench } from 'tinybench'
import { tuneForTrials } from '../src/v8/flags.ts'
import { simRows } from './sim.ts'
import { dockerRows } from './docker.ts'
import { fleetIdleRows } from './fleet-idle.ts'
import { fleetRows } from './fleet-rollout.ts'
import { fleetSearchRows } from './fleet-search.ts'
import { growthRows } from './growth.ts'
import { judgeRows } from './judge.ts'
import { memoryRows } from './memory.ts'
import { placementRows } from './placement.ts'
import { rolloutRows } from './rollout.ts'
import type { Row } from './row.ts'
import { startRows } from './start.ts'

tuneForTrials()

const rows: Row[] = []
const simulated = [
  memoryRows, // before other trials have left anything on the heap
  simRows,
  rolloutRows,
  placementRows,
  fleetRows,
  fleetSearchRows,
  fleetIdleRows,
  growthRows,
  judgeRows,
]
for (const measure of [startRows, ...simulated, dockerRows]) {
  for await (const row of measure(new Bench({ time: 2_000, warmupTime: 500 }))) {
    rows.push(row)
    console.log(`${row.what.padEnd(66)} ${row.median.padStart(16)}   ${row.reach}`)
  }
}
