// Wrong on purpose: an engine deposes a leader of its own version, as it should one of an older version only.

import { fleetEngine } from '../../src/fleet/engine/engine.ts'
import { ENGINE_RULES } from '../../src/fleet/engine/rules.ts'
import { FLEET } from '../../src/fleet/fleetd.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'

const platform: Platform = {
  ...reference,
  name: 'deposes-equals',
  fleet: {
    ...FLEET,
    engine: (parts) =>
      fleetEngine(parts, { ...ENGINE_RULES, mayLead: (leader, own) => (leader?.version ?? 0) <= own.version }),
  },
}

export default platform
