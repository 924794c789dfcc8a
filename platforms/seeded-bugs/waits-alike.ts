// Wrong on purpose: whoever finds the lock held asks again after the same short wait each time, however long it is held.

import { asking } from './own-asking.ts'

export default asking('waits-alike', { nextWaitMs: (waitMs) => waitMs })
