// The talk's scenarios on containers. Those whose apps a client asks for are played in talk-apps.alone.test.ts.

import { describe, test } from '@jest/globals'
import { runTrial } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { dockerWorld } from '../src/worlds/docker/docker-world.ts'
import { isAsked, talk } from '../properties/scenarios.ts'
import { hasExpectedVerdict, patiently } from './as-expected.ts'

describe('in containers', () => {
  test.each(talk.filter((schedule) => !isAsked(schedule)))(
    'scenario $name has the verdict that it has in the simulation',
    async (schedule) => {
      await using world = dockerWorld()
      hasExpectedVerdict(await runTrial(world, patiently(schedule), reference))
    },
  )
})
