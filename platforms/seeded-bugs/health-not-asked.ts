// Wrong on purpose: a release that has been up for a while counts as well. Nobody asks it, and its slot is marked good.

import { markSlotGood } from '../../src/machine/good-mark.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { proveBoot, reference } from '../../src/machine/reference.ts'

const platform: Platform = {
  ...reference,
  name: 'health-not-asked',
  *proveBoot(context) {
    const { os, tuning } = context
    yield* proveBoot({ ...context, os: undefined })
    if (os) yield* markSlotGood(os.slot, tuning.callTimeoutMs)
  },
}

export default platform
