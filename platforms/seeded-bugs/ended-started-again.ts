// Wrong on purpose: the agent goes by what systemd shows alone. A unit that has failed or has done its work looks like one that was
// never started.

import { fleetAgent } from '../../src/fleet/agent/agent.ts'
import { stateOf } from '../../src/fleet/agent/current.ts'
import { AGENT_RULES } from '../../src/fleet/agent/rules.ts'
import { FLEET } from '../../src/fleet/fleetd.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'

const platform: Platform = {
  ...reference,
  name: 'ended-started-again',
  fleet: {
    ...FLEET,
    agent: (parts) => fleetAgent(parts, { ...AGENT_RULES, stateOf: (unit) => stateOf(unit, undefined) }),
  },
}

export default platform
