// What it takes to judge a long stored history, as `seatrial judge` does: memory, and how time grows with it.

import { spawnSync } from 'node:child_process'
import { closeSync, mkdtempSync, openSync, rmSync, statSync, writeSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { runTrialNow } from '../src/harness/trial.ts'
import { historyLines } from '../src/history/codec.ts'
import { reference } from '../src/machine/reference.ts'
import type { MachineSpec } from '../src/machine/topology.ts'
import { REALISTIC, REALISTIC_FLEET } from '../src/machine/tuning.ts'
import type { Schedule, Step } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import { type Row, row } from './row.ts'

/** Each is some 100 kB of history. */
const ROUNDS = 500
const A_ROUND_MS = 60_000
const WORKERS = 8
const UNITS = 80

const machines = Array.from({ length: WORKERS + 3 }, (_, index): MachineSpec => ({
  id: `m${index}`,
  ...(index < 3
    ? { roles: ['etcd'], group: 'etcd', strategy: 'etcd-lock' }
    : { roles: ['worker'], group: 'app', strategy: 'etcd-lock', fleet: { metadata: {} } }),
}))

const FILE = '[Service]\nExecStart=/usr/bin/app\n[X-Fleet]\n'

/** Half of the units run on all workers; some others are instances of a template that keep away from each other. */
function unitOf(index: number): { readonly unit: string; readonly file: string } {
  const place = index % UNITS
  if (place % 2 === 0) return { unit: `all${place}.service`, file: `${FILE}Global=true\n` }
  if (place % 16 === 1) return { unit: `app@${place}.service`, file: `${FILE}Conflicts=app@*.service\n` }
  return { unit: `one${place}.service`, file: FILE }
}

/** In each round a machine reboots, and a unit is stopped and started again. */
function rounds(count: number): Schedule {
  const worker = (index: number): string => `m${3 + (index % WORKERS)}`
  const start = (index: number, at: number, through: number): Step => ({
    when: { at },
    do: 'start-unit',
    machine: worker(through),
    ...unitOf(index),
  })
  const steps = Array.from({ length: count }, (_, round): readonly Step[] => {
    const at = (round + 5) * A_ROUND_MS
    const { unit } = unitOf(round)
    return [
      { when: { at }, do: 'ask-reboot', machine: worker(round) },
      { when: { at: at + 10_000 }, do: 'stop-unit', machine: worker(round + 1), unit },
      start(round, at + 35_000, round + 2),
    ]
  })
  return {
    seatrial: 'schedule',
    version: 1,
    seed: 1,
    topology: { machines },
    tuning: { ...REALISTIC, fleet: REALISTIC_FLEET, stormMs: (count + 10) * A_ROUND_MS },
    steps: [...Array.from({ length: UNITS }, (_, index) => start(index, 0, index)), ...steps.flat()],
  }
}

/** Writes the history of so many rounds. */
function store(file: string, count: number): void {
  const schedule = rounds(count)
  const { events } = runTrialNow(simWorld, schedule, reference).recording
  const open = openSync(file, 'w')
  const header = { seatrial: 'history', version: 1, world: 'sim', platform: 'reference', schedule } as const
  for (const lines of historyLines({ header, events })) writeSync(open, lines)
  closeSync(open)
}

/** Has a process say at its end what it took: processor time in microseconds, and resident memory in kilobytes. */
const COUNTED = `data:text/javascript,${encodeURIComponent(`
  import { writeSync } from 'node:fs'
  process.on('exit', () => {
    const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage()
    writeSync(2, '\\ntook ' + (userCPUTime + systemCPUTime) + ' ' + maxRSS)
  })
`)}`

const main = fileURLToPath(new URL('../src/cli/main.ts', import.meta.url))

function judged(file: string): { readonly seconds: number; readonly residentMb: number } {
  const { stderr } = spawnSync(process.execPath, ['--import', COUNTED, main, 'judge', file], { encoding: 'utf8' })
  const [, microseconds, kilobytes] = /\ntook (\d+) (\d+)$/.exec(stderr) ?? []
  if (kilobytes === undefined) throw new Error(`the history was not judged: ${stderr}`)
  return { seconds: Number(microseconds) / 1e6, residentMb: Number(kilobytes) / 1e3 }
}

export function* judgeRows(): Generator<Row> {
  const directory = mkdtempSync(join(tmpdir(), 'seatrial-bench-'))
  try {
    const measured = [1, Math.ceil(ROUNDS / 4), ROUNDS].map((count) => {
      const file = join(directory, `${count}.jsonl`)
      store(file, count)
      return { ...judged(file), megabytes: statSync(file).size / 1e6 }
    }) as [Measured, Measured, Measured]
    const [least, short, long] = measured
    // beyond what the shortest takes, which is mostly the start of the program
    const aMegabyte = ({ seconds, megabytes }: Measured): number =>
      (seconds - least.seconds) / (megabytes - least.megabytes)
    const what = `judging a history of ${Math.round(long.megabytes)} MB`
    yield row(`${what}: resident memory`, long.residentMb, 'MB')
    yield row(`${what}: processor time`, long.seconds, 's')
    yield row(`${what}: time a megabyte, by that of a quarter`, aMegabyte(long) / aMegabyte(short), '×', {
      atMost: 1.3,
    })
  } finally {
    rmSync(directory, { recursive: true })
  }
}

type Measured = ReturnType<typeof judged> & { readonly megabytes: number }
