// Wrong on purpose: a machine gives its units up as soon as one keep-alive is overdue.

import { fleetAgent } from '../../src/fleet/agent/agent.ts'
import { AGENT_RULES, type AgentRules } from '../../src/fleet/agent/rules.ts'
import { FLEET } from '../../src/fleet/fleetd.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'

/** A keep-alive is due when two thirds of the lease are left. */
const fenceAt: AgentRules['fenceAt'] = (session, { ttlSeconds }) => session.validUntil - 600 * ttlSeconds

const platform: Platform = {
  ...reference,
  name: 'fenced-at-once',
  fleet: { ...FLEET, agent: (parts) => fleetAgent(parts, { ...AGENT_RULES, fenceAt }) },
}

export default platform
