// Wrong in three ways: it frees its slot before the boot is good, never looks for one again, and ignores its window.

import { acquireUntilHeld, rebootWanted, releaseUntilSure } from '../../locksmith/daemon.ts'
import type { Platform } from '../../machine/platform.ts'
import { reboot } from '../../machine/reboot.ts'
import { locksmithConfig, reference } from '../../machine/reference.ts'

const platform: Platform = {
  ...reference,
  name: 'three-bugs',
  *lockDaemon(context, notices) {
    const config = locksmithConfig(context)
    yield* releaseUntilSure(config)
    yield* rebootWanted(notices)
    yield* reboot(context, yield* acquireUntilHeld(config))
  },
}

export default platform
