// What the simulation finds is not an artefact of the simulation: the shrunk schedule of a seeded bug, or one that is
// written where that hangs on who is faster, breaks the same promise on real etcd and real containers.

import { describe, expect, test } from '@jest/globals'
import { violatedBy } from '../src/harness/judge.ts'
import { seededBugs } from '../platforms/seeded-bugs/index.ts'
import { notAssumed } from './not-assumed.ts'
import { playInContainers, smallestOf } from './seeded-trial.ts'

describe.each(seededBugs.filter(({ inDocker }) => inDocker))('the seeded bug $platform.name', (bug) => {
  const { caughtBy, inDocker } = bug
  test(`breaks ${caughtBy} in containers`, async () => {
    const schedule = typeof inDocker === 'boolean' ? smallestOf(bug).schedule : inDocker
    const played = await playInContainers(bug, schedule)
    expect(notAssumed(played)).toEqual([])
    expect(violatedBy(played.judgement)).toContain(caughtBy)
  }, 120_000)
})
