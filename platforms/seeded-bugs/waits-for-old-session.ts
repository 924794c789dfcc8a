// Wrong on purpose: a machine that comes back leaves its old presence to its lease, and registers when that has ended.

import { FLEET } from '../../src/fleet/fleetd.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import type { StoreRequest } from '../../src/store/contract.ts'
import { withSessionCalls } from './store-calls.ts'

const platform: Platform = {
  ...reference,
  name: 'waits-for-old-session',
  fleet: {
    ...FLEET,
    openSession: (config, memory) => withSessionCalls(FLEET.openSession(config, memory), onlyLooking),
  },
}

export default platform

const onlyLooking = (request: StoreRequest): StoreRequest =>
  request.kind === 'lease-revoke' ? { kind: 'lease-time-to-live', lease: request.lease } : request
