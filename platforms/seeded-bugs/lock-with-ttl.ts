// Wrong on purpose: the lock's document hangs on a lease that is shorter than a reboot, and is gone before the machine is
// back.

import { acquire } from '../../src/locksmith/lock.ts'
import { leaseGrant } from '../../src/store/contract.ts'
import { asking } from './own-asking.ts'
import { withStoreCalls } from './store-calls.ts'

const TTL_SECONDS = 5

export default asking('lock-with-ttl', {
  *ask(group, machine) {
    const granted = yield* leaseGrant(TTL_SECONDS)
    if (granted.kind !== 'ok') return { kind: 'unsure', reason: granted.reason }
    const { lease } = granted.value
    return yield* withStoreCalls(acquire(group, machine), (request) =>
      request.kind === 'txn'
        ? { ...request, then: request.then.map((each) => (each.kind === 'put' ? { ...each, lease } : each)) }
        : request,
    )
  },
})
