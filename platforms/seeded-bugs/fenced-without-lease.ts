// Wrong on purpose: a machine that hears that its lease has ended gives its units up, though it has time to get another.

import { fleetAgent } from '../../src/fleet/agent/agent.ts'
import { AGENT_RULES, type AgentRules } from '../../src/fleet/agent/rules.ts'
import { FLEET } from '../../src/fleet/fleetd.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'

const fenceAt: AgentRules['fenceAt'] = (session, tuning) =>
  session.lease === undefined ? -Infinity : AGENT_RULES.fenceAt(session, tuning)

const platform: Platform = {
  ...reference,
  name: 'fenced-without-lease',
  fleet: { ...FLEET, agent: (parts) => fleetAgent(parts, { ...AGENT_RULES, fenceAt }) },
}

export default platform
