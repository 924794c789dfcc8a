// Wrong on purpose: a machine that reboots stops its units, and leaves its presence in the registry to its lease.

import { FLEET } from '../../src/fleet/fleetd.ts'
import type { Session } from '../../src/fleet/session/session.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import type { Program } from '../../src/runtime/operation.ts'
import { VariedSession } from './varied-parts.ts'

const platform: Platform = {
  ...reference,
  name: 'leaves-without-a-word',
  fleet: { ...FLEET, openSession: (config, memory) => silent(FLEET.openSession(config, memory)) },
}

export default platform

const silent = (session: Session): Session => new VariedSession(session, { leave })

function* leave(): Program<void> {}
