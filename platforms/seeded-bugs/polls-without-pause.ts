// Wrong on purpose: a machine that has booted asks its member of the store whether it serves, again and again without a pause.

import type { Platform } from '../../src/machine/platform.ts'
import { proveBoot, reference } from '../../src/machine/reference.ts'
import { sleep } from '../../src/runtime/operation.ts'
import { range } from '../../src/store/contract.ts'

const platform: Platform = {
  ...reference,
  name: 'polls-without-pause',
  *proveBoot(context) {
    const { id: member, roles } = context.spec
    // as long as a loop in any real program takes
    if (roles.includes('etcd')) while ((yield* range({ key: 'health' }, { member })).kind !== 'ok') yield* sleep(1)
    yield* proveBoot(context)
  },
}

export default platform
