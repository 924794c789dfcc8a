// What more cores bring: the same hunt on one of them and on all, in turns, since a machine's speed drifts.

import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseResult } from '../../src/reporting/result-codec.ts'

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

/** @param before the command that starts Node, if any */
function schedulesASecond(before: readonly string[]): number {
  const out = mkdtempSync(join(tmpdir(), 'seatrial-cores-'))
  try {
    const hunt = ['hunt', '--seed', '1', '--all', '--seconds', String(SECONDS), '--out', out]
    const [file = '', ...args] = [...before, process.execPath, MAIN, ...hunt]
    execFileSync(file, args, { stdio: ['ignore', 'ignore', 'inherit'] })
    const { hunt: summary } = parseResult(readFileSync(join(out, 'result.json'), 'utf8'))
    if (summary === undefined) throw new Error('the hunt has left no summary')
    return summary.runs / SECONDS
  } finally {
    rmSync(out, { recursive: true })
  }
}

/** The section of the track record. */
export function measuredCores(): string {
  const rounds = Array.from({ length: ROUNDS }, () => {
    const [one, all] = [schedulesASecond(onOneCore()), schedulesASecond([])]
    return { one, all, ratio: all / one }
  })
  const median = rounds.map(({ ratio }) => ratio).toSorted((a, b) => a - b)[ROUNDS >> 1] as number
  const rows = rounds.map(({ one, all, ratio }) => `| ${one.toFixed(0)} | ${all.toFixed(0)} | ${ratio.toFixed(2)} |`)
  return `## One core and more

Schedules a second in a hunt of ${SECONDS} s on the reference, held to one core and on all, in turns. ${CORES} cores try ${median.toFixed(2)} times as many
as one, by the median. Written by \`npm run track-record -- --cores\`.

| one core | ${CORES} cores | ratio |
| --- | --- | --- |
${rows.join('\n')}
`
}
