// `npm run bench`: how fast the simulation and the containers are on this machine, as medians. Never a test: figures
// belong to a machine. Docker is measured where an engine answers. `npm run bench -- sim judge` measures only these parts.
//
// Each part has a process of its own, as each command has. `memory` forces full collections, which throw compiled code away: trials
// that follow in the same process take up to twice as long.

import { spawnSync } from 'node:child_process'
import { Bench } from 'tinybench'
import { tuneForTrials } from '../src/v8/flags.ts'
import type { Row } from './row.ts'

type Measure = (bench: Bench) => Iterable<Row> | AsyncIterable<Row>

/** By the names of their files. */
const PARTS = new Map<string, () => Promise<Measure>>([
  ['start', async () => (await import('./start.ts')).startRows],
  ['memory', async () => (await import('./memory.ts')).memoryRows],
  ['sim', async () => (await import('./sim.ts')).simRows],
  ['rollout', async () => (await import('./rollout.ts')).rolloutRows],
  ['placement', async () => (await import('./placement.ts')).placementRows],
  ['fleet-rollout', async () => (await import('./fleet-rollout.ts')).fleetRows],
  ['fleet-search', async () => (await import('./fleet-search.ts')).fleetSearchRows],
  ['fleet-idle', async () => (await import('./fleet-idle.ts')).fleetIdleRows],
  ['growth', async () => (await import('./growth.ts')).growthRows],
  ['judge', async () => (await import('./judge.ts')).judgeRows],
  ['docker', async () => (await import('./docker.ts')).dockerRows],
])

async function print(measure: Measure): Promise<void> {
  tuneForTrials()
  for await (const row of measure(new Bench({ time: 2_000, warmupTime: 500 }))) {
    console.log(`${row.what.padEnd(66)} ${row.median.padStart(16)}   ${row.reach}`)
  }
}

const isMeasuredApart = (name: string): boolean =>
  spawnSync(process.execPath, [import.meta.filename, name], { stdio: 'inherit' }).status === 0

const names = process.argv.length > 2 ? process.argv.slice(2) : [...PARTS.keys()]
const unknown = names.find((name) => !PARTS.has(name))
const only = names.length === 1 ? PARTS.get(names[0] ?? '') : undefined

if (unknown !== undefined) {
  console.error(`bench has no part "${unknown}". Its parts: ${[...PARTS.keys()].join(', ')}`)
  process.exitCode = 2
} else if (only) await print(await only())
else if (!names.every(isMeasuredApart)) process.exitCode = 1
