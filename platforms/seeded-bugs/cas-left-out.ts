// Wrong on purpose: the semaphore is written without comparing, over whatever stands there by now.

import { acquire } from '../../src/locksmith/lock.ts'
import type { StoreRequest } from '../../src/store/contract.ts'
import { asking } from './own-asking.ts'
import { withStoreCalls } from './store-calls.ts'

export default asking('cas-left-out', { ask: (group, machine) => withStoreCalls(acquire(group, machine), uncompared) })

const uncompared = (request: StoreRequest): StoreRequest =>
  request.kind === 'txn' ? { ...request, compares: [] } : request
