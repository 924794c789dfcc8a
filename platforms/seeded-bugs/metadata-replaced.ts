// Wrong on purpose: whoever sets one key of a machine's metadata drops all others that were set.

import { answerApi } from '../../src/fleet/api/api.ts'
import { FLEET } from '../../src/fleet/fleetd.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import { prefixEnd, type StoreRequest } from '../../src/store/contract.ts'
import { withStoreCalls } from './store-calls.ts'

const platform: Platform = {
  ...reference,
  name: 'metadata-replaced',
  fleet: { ...FLEET, answerApi: (request, parts) => withStoreCalls(answerApi(request, parts), andNothingElse) },
}

export default platform

/** One transaction may not delete a key and put it: what is before it goes, and what is after it. */
function andNothingElse(request: StoreRequest): StoreRequest {
  const [put, ...more] = request.kind === 'txn' ? request.then : []
  if (request.kind !== 'txn' || put?.kind !== 'put' || more.length > 0 || !put.key.includes('/metadata/'))
    return request
  const all = put.key.slice(0, put.key.lastIndexOf('/') + 1)
  const before = { kind: 'delete', key: all, rangeEnd: put.key } as const
  const after = { kind: 'delete', key: `${put.key}\0`, rangeEnd: prefixEnd(all) } as const
  return { ...request, then: [before, after, put] }
}
