// Wrong on purpose: a global unit is given to the machines that are there when it is made. One that joins later does without.

import { fleetAgent } from '../../src/fleet/agent/agent.ts'
import { AGENT_RULES } from '../../src/fleet/agent/rules.ts'
import type { FleetParts } from '../../src/fleet/daemon.ts'
import { FLEET } from '../../src/fleet/fleetd.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import type { Program } from '../../src/runtime/operation.ts'

const platform: Platform = {
  ...reference,
  name: 'global-once',
  fleet: { ...FLEET, agent: (parts) => (parts.config.boot === 1 ? newcomer(parts) : fleetAgent(parts)) },
}

export default platform

/** The registry's revision, by what outlives a daemon: one that is started again has not joined anew. */
const joinedAt = new WeakMap<FleetParts['manager'], number>()

function newcomer(parts: FleetParts): Program<void> {
  return fleetAgent(parts, {
    ...AGENT_RULES,
    wanted(snapshot, machine, lease) {
      const wanted = AGENT_RULES.wanted(snapshot, machine, lease)
      if (snapshot === undefined || wanted === undefined) return wanted
      const since = joinedAt.get(parts.manager) ?? snapshot.revision
      joinedAt.set(parts.manager, since)
      const units = [...wanted.units].filter(([, { unit, job }]) => !unit.requirements.global || job.revision > since)
      return { ...wanted, units: new Map(units) }
    },
  })
}
