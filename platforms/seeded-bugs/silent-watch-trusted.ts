// Wrong on purpose: a watch that tells nothing is taken to have nothing to tell, as long as it has not ended.

import { FLEET } from '../../src/fleet/fleetd.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import type { StoreRequest } from '../../src/store/contract.ts'
import { withCacheCalls } from './store-calls.ts'

const platform: Platform = {
  ...reference,
  name: 'silent-watch-trusted',
  fleet: { ...FLEET, openCache: (config) => withCacheCalls(FLEET.openCache(config), neverLooking) },
}

export default platform

const neverLooking = (request: StoreRequest): StoreRequest =>
  request.kind === 'next-look' ? { ...request, everyMs: Infinity } : request
