// Wrong on purpose: of several windows all have to be open, and not one of them.

import type { LocksmithConfig } from '../../src/locksmith/daemon.ts'
import { isOpen } from '../../src/locksmith/window.ts'
import { locksmithConfig } from '../../src/machine/reference.ts'
import { type Program, wallClock } from '../../src/runtime/operation.ts'
import { daemonWith } from './own-daemon.ts'

export default daemonWith('all-windows-open', {
  configOf(context) {
    const config = locksmithConfig(context)
    return config.window?.also ? { ...config, isItsTurn: () => areAllOpen(config) } : config
  },
})

function* areAllOpen({ window, startsAt, isItsTurn }: LocksmithConfig): Program<boolean> {
  if (window === undefined) return true
  const { also = [], closed: _, ...first } = window
  const at = startsAt + (yield* wallClock())
  return [first, ...also].every((one) => isOpen(one, at)) && (isItsTurn === undefined || (yield* isItsTurn()))
}
