// Wrong on purpose: a machine that hears no answers, and has killed its units for that, goes on sending keep-alives. They arrive, so
// nobody else gets its units.

import { FLEET } from '../../src/fleet/fleetd.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import type { StoreRequest } from '../../src/store/contract.ts'
import { withSessionCalls } from './store-calls.ts'

const platform: Platform = {
  ...reference,
  name: 'renews-while-deaf',
  fleet: { ...FLEET, openSession: (config, memory) => withSessionCalls(FLEET.openSession(config, memory), renewing) },
}

export default platform

const renewing = (request: StoreRequest): StoreRequest =>
  request.kind === 'lease-time-to-live' ? { kind: 'lease-keep-alive', lease: request.lease } : request
