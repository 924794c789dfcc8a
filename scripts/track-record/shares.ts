// Something is measured of each seeded bug on all cores: the command is started again for each core, with its share of the bugs.

import { spawn } from 'node:child_process'
import { availableParallelism } from 'node:os'
import { text } from 'node:stream/consumers'
import { seededBugs } from '../../platforms/seeded-bugs/index.ts'
import type { SeededBug } from '../../platforms/seeded-bugs/seeded-bug.ts'
import { tuneForAllCores } from '../../src/v8/flags.ts'

type Measure<T> = (bug: SeededBug) => T | Promise<T>

/**
 * What `measure` gives for each seeded bug, in their order. In a process that has a share it prints that as JSON, and never returns.
 */
export async function ofEachBug<T>(measure: Measure<T>, bugs = seededBugs): Promise<readonly T[]> {
  const share = /^(\d+)\/(\d+)$/.exec(process.argv.at(-1) ?? '')
  if (share) return printShare(measure, bugs, Number(share[1]), Number(share[2]))
  const cores = availableParallelism()
  const shares = Array.from({ length: cores }, async (_, index) => {
    const child = spawn(process.execPath, [...process.argv.slice(1), '--share', `${index}/${cores}`], {
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    return JSON.parse(await text(child.stdout)) as [number, T][]
  })
  const measured = (await Promise.all(shares)).flat()
  return measured.toSorted(([one], [other]) => one - other).map(([, each]) => each)
}

async function printShare<T>(
  measure: Measure<T>,
  bugs: readonly SeededBug[],
  share: number,
  of: number,
): Promise<never> {
  tuneForAllCores() // as a hunt on all cores does
  const measured: [number, T][] = []
  for (const [index, bug] of bugs.entries()) if (index % of === share) measured.push([index, await measure(bug)])
  await new Promise((written) => process.stdout.write(JSON.stringify(measured), written))
  process.exit()
}
