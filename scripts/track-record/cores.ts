// What more cores bring: the same hunt on one of them and on all.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseResult } from '../../src/reporting/result-codec.ts'
import { runInTurns } from './in-turns.ts'

const MAIN = join(import.meta.dirname, '../../src/cli/main.ts')
const CORES = availableParallelism()
const ROUNDS = 3

/** Each thread warms up by itself, so hunts of one length are compared, and not hunts of as many schedules. */
const SECONDS = 60

/** With one worker alone V8 would still compile and collect on the other cores. Linux only. */
function onOneCore(): readonly string[] {
  const [, first = '0'] = /^Cpus_allowed_list:\s*(\d+)/m.exec(readFileSync('/proc/self/status', 'utf8')) ?? []
  return ['taskset', '--cpu-list', first]
}

/** @param ways the commands that start Node, if any */
async function schedulesASecond(ways: readonly (readonly string[])[]): Promise<readonly number[]> {
  const folder = mkdtempSync(join(tmpdir(), 'seatrial-cores-'))
  const out = (index: number): string => join(folder, String(index))
  try {
    const hunt = ['hunt', '--seed', '1', '--all', '--seconds', String(SECONDS * ways.length)]
    await runInTurns(ways.map((before, index) => [...before, process.execPath, MAIN, ...hunt, '--out', out(index)]))
    return ways.map((_, index) => {
      const { hunt: summary } = parseResult(readFileSync(join(out(index), 'result.json'), 'utf8'))
      if (summary === undefined) throw new Error('the hunt has left no summary')
      return summary.runs / SECONDS
    })
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** The section of the track record. */
export async function measuredCores(): Promise<string> {
  const rounds = []
  while (rounds.length < ROUNDS) {
    const [one = NaN, all = NaN] = await schedulesASecond([onOneCore(), []])
    rounds.push({ one, all, ratio: all / one })
  }
  const median = rounds.map(({ ratio }) => ratio).toSorted((a, b) => a - b)[ROUNDS >> 1] as number
  const rows = rounds.map(({ one, all, ratio }) => `| ${one.toFixed(0)} | ${all.toFixed(0)} | ${ratio.toFixed(2)} |`)
  return `## One core and more

Schedules a second in a hunt of ${SECONDS} s on the reference, held to one core and on all. The two take turns four times a second, since a
machine's speed drifts. ${CORES} cores try ${median.toFixed(2)} times as many as one, by the median. Written by \`npm run track-record -- --cores\`.

| one core | ${CORES} cores | ratio |
| --- | --- | --- |
${rows.join('\n')}
`
}
