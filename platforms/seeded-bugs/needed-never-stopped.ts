// Wrong on purpose: the agent stops no unit that another one needs, not even one that it has started itself and that an operator
// has stopped since.

import { fleetAgent } from '../../src/fleet/agent/agent.ts'
import { AGENT_RULES, type AgentRules } from '../../src/fleet/agent/rules.ts'
import { type AgentTask, WHY } from '../../src/fleet/agent/tasks.ts'
import { FLEET } from '../../src/fleet/fleetd.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'

function sparing(): AgentRules {
  let called: ReadonlySet<string> = new Set()
  const isSpared = (task: AgentTask): boolean =>
    task.kind === 'stop' && task.why === WHY.toBeLoaded && called.has(task.name)
  return {
    ...AGENT_RULES,
    onCall: (units) => (called = AGENT_RULES.onCall(units)),
    inOrder: (tasks) => AGENT_RULES.inOrder(tasks.filter((task) => !isSpared(task))),
  }
}

const platform: Platform = {
  ...reference,
  name: 'needed-never-stopped',
  fleet: { ...FLEET, agent: (parts) => fleetAgent(parts, sparing()) },
}

export default platform
