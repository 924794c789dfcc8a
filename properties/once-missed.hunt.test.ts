// Mistakes in the reference that once did their harm while every promise held, each with the schedule that shows it. They lie in code that
// no platform can replace, so each is put into a process of its own. `npm run mutants -- --from` takes the same list.

import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test } from '@jest/globals'
import { mutantsByHand } from '../scripts/mutants/by-hand.ts'
import type { Mutant } from '../scripts/mutants/mutate.ts'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { parseSchedule } from '../src/schedule/codec.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const root = join(import.meta.dirname, '..')
const fileOf = (name: string): string => join(root, 'properties/once-missed', `${name}.json`)
const read = (file: string): string => readFileSync(file, 'utf8')

const MISTAKES = JSON.parse(read(fileOf('mistakes'))) as { name: string; caughtBy: string }[]

/** What `seatrial run --json` prints with that mistake. */
function runWith(mutant: Mutant | undefined, schedule: string): Promise<string> {
  const hook = pathToFileURL(join(root, 'scripts/mutants/hook.ts')).href
  const args = ['--import', hook, join(root, 'src/cli/main.ts'), 'run', schedule, '--json']
  const env = { ...process.env, SEATRIAL_MUTANT: JSON.stringify(mutant) }
  return new Promise((resolve) => execFile(process.execPath, args, { env }, (_, stdout) => resolve(stdout)))
}

test.each(MISTAKES)('$name is caught by $caughtBy', async (mistake) => {
  const file = fileOf(mistake.name)
  expect(runTrialNow(simWorld, parseSchedule(read(file)), reference).judgement.verdict).toBe('holds')
  const [mutant] = mutantsByHand(JSON.stringify([mistake]), root, read)
  expect(violatedBy(JSON.parse(await runWith(mutant, file)).judgement)).toContain(mistake.caughtBy)
})
