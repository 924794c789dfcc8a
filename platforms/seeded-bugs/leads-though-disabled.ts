// Wrong on purpose: `disable_engine` is read and has no effect, so every machine competes for the lead.

import { FLEET } from '../../src/fleet/fleetd.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'

const platform: Platform = {
  ...reference,
  name: 'leads-though-disabled',
  fleet: { ...FLEET, engine: (parts) => FLEET.engine({ ...parts, config: { ...parts.config, engine: true } }) },
}

export default platform
