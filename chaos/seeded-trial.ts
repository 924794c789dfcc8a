// A seeded bug in both worlds: made small in the simulation, and played in containers.

import { fileURLToPath } from 'node:url'
import type { SeededBug } from '../platforms/seeded-bugs/seeded-bug.ts'
import { huntFor, huntToTheEnd } from '../properties/hunts.ts'
import { runTrial, type Tried } from '../src/harness/trial.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { dockerWorld } from '../src/worlds/docker/docker-world.ts'

export function smallestOf(bug: SeededBug): Tried {
  const found = huntToTheEnd(huntFor(bug, 1))
  if (found.kind !== 'found') throw new Error(`${bug.platform.name}: ${found.kind} after ${found.tally.runs} runs`)
  return found.minimal
}

export async function playInContainers({ platform }: SeededBug, schedule: Schedule): Promise<Tried> {
  const platformModule = fileURLToPath(new URL(`../platforms/seeded-bugs/${platform.name}.ts`, import.meta.url))
  await using world = dockerWorld({ platformModule })
  return await runTrial(world, schedule, platform)
}
