// Wrong on purpose: the machine reboots on its word of holding the lock, however old a pause has made it.

import { locksmithConfig } from '../../src/machine/reference.ts'
import { daemonWith } from './own-daemon.ts'

export default daemonWith('stale-word', {
  configOf: (context) => ({ ...locksmithConfig(context), freshMs: Infinity }),
})
