// Wrong on purpose: the lock is released when the daemon starts, before the boot has proved itself.

import { releaseUntilSure } from '../../src/locksmith/daemon.ts'
import { daemonWith } from './own-daemon.ts'

export default daemonWith('released-at-start', { atStart: releaseUntilSure })
