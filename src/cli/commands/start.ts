// `npm start`: what seatrial is for, in a few seconds. A hunt on the reference implementation, which must hold; then the
// same hunt on a seeded bug, which must not, or the first would prove nothing.

import { existsSync } from 'node:fs'
import { relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { tuneForTrials } from '../../v8/flags.ts'
import { EXIT, type ExitCode } from '../exit.ts'
import { paint, print } from '../terminal.ts'
import { huntOnce } from './hunt.ts'

/** Unlike a hunt's: everybody's first run is the same. */
const SEED = 2015

/** The hunt on the seeded bug ends with its find, which a busy machine may be long about. */
const FIND_WITHIN_MS = 60_000

const SEEDED = 'platforms/seeded-bugs/unlock-by-stranger.ts'

export async function startCommand(options: { readonly seed?: number; readonly seconds: number }): Promise<ExitCode> {
  tuneForTrials()
  const seed = options.seed ?? SEED
  const budget = { seed, maxMs: options.seconds * 1000, pace: 'mixed' } as const

  print(paint.bold('The reference implementation: update lock, reboots, faults'))
  const held = await huntOnce(budget, {})
  if (held.found !== 'held' || held.exit === EXIT.interrupted) return held.exit

  print()
  const seeded = fileURLToPath(new URL(`../../../${SEEDED}`, import.meta.url))
  if (!existsSync(seeded)) {
    print('The seeded bugs come with the source code: clone it to see one found.')
    return EXIT.holds
  }
  print(paint.bold('The same hunt on a seeded bug: a machine that gives back whichever slot comes first'))
  const caught = await huntOnce(
    { ...budget, maxMs: Math.max(budget.maxMs, FIND_WITHIN_MS), platform: seeded },
    { typed: relative('.', seeded) },
  )
  if (caught.exit === EXIT.interrupted) return caught.exit
  if (caught.found !== 'found') {
    print('The seeded bug was not found: that is a fault of seatrial itself.')
    return EXIT['harness-fault']
  }

  print()
  print(paint.bold('Next'))
  for (const [command, what] of [
    ['npx seatrial hunt --seconds 30', 'hunt on, from another seed'],
    ['npx seatrial plan --window "04:00 1h"', 'how long a rollout takes, and who waits'],
    ['npx seatrial run scenarios/talk/tripledouble-greedy.json', 'a policy that is too greedy, and why'],
    ['npm run docker:setup', 'what real containers need; then:'],
    ['npx seatrial run scenarios/talk/tripledouble.json --world docker', 'the same on real etcd'],
    ['npx seatrial --help', 'everything else'],
  ] as const) {
    print(`  ${command.padEnd(66)}${paint.dim(what)}`)
  }
  return EXIT.holds
}
