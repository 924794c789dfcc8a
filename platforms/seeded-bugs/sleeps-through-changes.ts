// Wrong on purpose: an agent hears of changes in the registry only while its units are at work, and does what is to be done with the
// next thing that happens on its machine.

import { fleetAgent } from '../../src/fleet/agent/agent.ts'
import { FLEET } from '../../src/fleet/fleetd.ts'
import type { RegistryCache } from '../../src/fleet/registry/cache.ts'
import { interestIn } from '../../src/fleet/registry/interest.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import { VariedCache } from './varied-parts.ts'

const platform: Platform = {
  ...reference,
  name: 'sleeps-through-changes',
  fleet: { ...FLEET, agent: (parts) => fleetAgent({ ...parts, cache: deaf(parts.cache) }) },
}

export default platform

const deaf = (cache: RegistryCache): RegistryCache =>
  new VariedCache(cache, {
    subscribe: (mailbox) =>
      cache.subscribe(
        mailbox,
        interestIn(() => false),
      ),
  })
