// Wrong on purpose: the engine waits for the session of a lost machine to run out, which it has already, and then for its fence.

import { fleetEngine } from '../../src/fleet/engine/engine.ts'
import { ENGINE_RULES } from '../../src/fleet/engine/rules.ts'
import { FLEET } from '../../src/fleet/fleetd.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'

const platform: Platform = {
  ...reference,
  name: 'session-waited-out-twice',
  fleet: {
    ...FLEET,
    engine: (parts) =>
      fleetEngine(parts, { ...ENGINE_RULES, keepsForMs: (config) => 2 * ENGINE_RULES.keepsForMs(config) }),
  },
}

export default platform
