// How well shrinking meets: from many seeds each seeded bug is found in other schedules, and should end in one.
//
//   npm run track-record -- --minima --seeds 10 --only 'lock|units'
//
// Where they end in several, `reports/minima/BUG/` has each, the commonest first: to compare them shows what shrinking has missed.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { cpus } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import type { SeededBug } from '../../platforms/seeded-bugs/seeded-bug.ts'
import { huntFor, huntToTheEnd } from '../../properties/hunts.ts'
import { ofEachBug } from './shares.ts'

interface Minima {
  readonly finds: number
  /** How many finds ended in each schedule, the commonest first. */
  readonly ends: readonly number[]
  /** Of all finds together, in seconds of processor time, and of the slowest. */
  readonly seconds: number
  readonly slowest: number
  /** Of the find that needed the most. Unlike the seconds it is the same on every machine. */
  readonly mostTrials: number
}

/** What shrinking one find is meant to take at most. */
const QUICK_SECONDS = 2

/** Shrinks what each seed finds of the bug. */
function minimaOf(bug: SeededBug, seeds: number): Minima {
  const ends = new Map<string, number>()
  const times: number[] = []
  let mostTrials = 0
  for (let seed = 1; seed <= seeds; seed++) {
    const found = huntToTheEnd(huntFor(bug, seed), processorMs)
    if (found.kind !== 'found') continue
    const text = JSON.stringify(found.minimal.schedule, undefined, 2)
    ends.set(text, (ends.get(text) ?? 0) + 1)
    times.push(found.shrink.ms / 1000)
    mostTrials = Math.max(mostTrials, found.shrink.runs)
  }
  const seconds = times.reduce((sum, time) => sum + time, 0)
  const commonest = [...ends].toSorted(([, one], [, other]) => other - one)
  keep(
    bug,
    commonest.map(([text]) => text),
  )
  return {
    finds: times.length,
    ends: commonest.map(([, count]) => count),
    seconds,
    slowest: Math.max(0, ...times),
    mostTrials,
  }
}

function keep({ platform }: SeededBug, schedules: readonly string[]): void {
  const folder = join(import.meta.dirname, '../../reports/minima', platform.name)
  rmSync(folder, { recursive: true, force: true })
  if (schedules.length < 2) return
  mkdirSync(folder, { recursive: true })
  for (const [index, text] of schedules.entries()) writeFileSync(join(folder, `${index + 1}.json`), `${text}\n`)
}

/** Other programs on the machine do not count. */
function processorMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

/** The section of the track record, as the command line asks for it. */
export async function measuredMinima(seededBugs: readonly SeededBug[]): Promise<string> {
  const { values } = parseArgs({
    options: {
      minima: { type: 'boolean' },
      seeds: { type: 'string', default: '10' },
      share: { type: 'string' }, // for shares.ts
      only: { type: 'string', default: '' },
    },
  })
  const [seeds, only] = [Number(values.seeds), new RegExp(values.only)]
  if (!Number.isInteger(seeds) || seeds < 1) throw new Error(`--seeds ${values.seeds}: how many, from 1`)
  const chosen = seededBugs.filter(({ platform }) => only.test(platform.name))
  if (chosen.length === 0) throw new Error(`--only ${values.only}: no seeded bug is called so`)
  const measured = await ofEachBug((bug) => {
    const minima = minimaOf(bug, seeds)
    console.error(`${bug.platform.name}: ${minima.ends.length} of ${minima.finds} finds`)
    return { name: bug.platform.name, ...minima }
  }, chosen)
  const finds = measured.reduce((sum, each) => sum + each.finds, 0)
  const seconds = measured.reduce((sum, each) => sum + each.seconds, 0)
  const met = measured.filter(({ ends }) => ends.length === 1)
  const quick = met.filter(({ slowest }) => Number(slowest.toFixed(1)) <= QUICK_SECONDS) // as the table shows it
  const rows = measured.map(
    ({ name, ends, slowest, ...each }) =>
      `| ${name} | ${each.finds} | ${ends.length} | ${ends[0] ?? 0} | ${(each.seconds / Math.max(1, each.finds)).toFixed(1)} | ${slowest.toFixed(1)} | ${each.mostTrials} |`,
  )
  return `## One minimum

Finds of one bug from the seeds 1 to ${seeds}, and in how many different schedules they end. Of ${measured.length} bugs ${met.length} have one
minimum, and ${quick.length} of those reach it within ${QUICK_SECONDS} s from every seed. Shrinking took ${(seconds / Math.max(1, finds)).toFixed(1)} s of processor time on average, in a process that has
warmed up: the first find of a hunt takes up to three times as long. Only the seconds depend on the machine.
Written by \`npm run track-record -- --minima --seeds ${seeds}\` on ${cpus().length} cores (${cpus()[0]?.model.trim()}).

| seeded bug | finds | minimal schedules | finds with the commonest | seconds each | slowest | most trials |
| --- | --- | --- | --- | --- | --- | --- |
${rows.join('\n')}
`
}
