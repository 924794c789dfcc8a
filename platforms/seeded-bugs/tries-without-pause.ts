// Wrong on purpose: what has just failed, in systemd or in the store, the agent tries again, dozens of times in a second.

import { fleetAgent } from '../../src/fleet/agent/agent.ts'
import { FLEET } from '../../src/fleet/fleetd.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'

const platform: Platform = {
  ...reference,
  name: 'tries-without-pause',
  fleet: {
    ...FLEET,
    agent: ({ config, ...parts }) =>
      fleetAgent({ ...parts, config: { ...config, tuning: { ...config.tuning, agentIntervalMs: 20 } } }),
  },
}

export default platform
