// Wrong on purpose: each machine takes a lock that no other looks at, as where every machine runs an etcd of its own
// that has not joined the others.

import { locksmithConfig } from '../../src/machine/reference.ts'
import { daemonWith } from './own-daemon.ts'

export default daemonWith('lock-of-its-own', {
  configOf: (context) => ({ ...locksmithConfig(context), group: `only-${context.spec.id}` }),
})
