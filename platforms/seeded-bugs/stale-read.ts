// Wrong on purpose: the daemon reads the lock from the member at hand, which may lag, and goes by what that says.

import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import type { StoreRequest } from '../../src/store/contract.ts'
import { withStoreCalls } from './store-calls.ts'

const platform: Platform = {
  ...reference,
  name: 'stale-read',
  lockDaemon: (context, notices) => withStoreCalls(reference.lockDaemon(context, notices), fromAnyMember),
}

export default platform

const fromAnyMember = (request: StoreRequest): StoreRequest =>
  request.kind === 'range' ? { ...request, serializable: true } : request
