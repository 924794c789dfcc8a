// Wrong on purpose: whoever finds the lock held waits twice as long each time, without a limit.

import { asking } from './own-asking.ts'

export default asking('waits-ever-longer', { nextWaitMs: (waitMs) => 2 * waitMs })
