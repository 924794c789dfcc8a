// What other programs of a machine can find out about its update, whichever engine installs it.

import type { Program } from '../../runtime/operation.ts'
import { passiveSlot } from '../boot/slots.ts'
import { isNewer } from '../version.ts'
import { readSlotTable } from './boot-order.ts'
import type { EngineConfig } from './config.ts'
import { EngineMemory } from './memory.ts'
import { readSlot } from './ports.ts'
import { NO_PREFS } from './prefs.ts'

/** What is installed and has not been booted. Our engine's file has that also while it is replaced by something newer. */
export function* waitingRelease(os: EngineConfig['os']): Program<string | undefined> {
  const { prefs } = yield* EngineMemory.open()
  if (prefs === NO_PREFS) return yield* inOtherSlot(os)
  const { installed } = prefs
  return installed === null || installed.slot === os.slot ? undefined : installed.version
}

/** Another engine keeps another file, or none. A slot that is out of the boot order counts: it may be put on top at any moment. */
function* inOtherSlot(os: EngineConfig['os']): Program<string | undefined> {
  const slot = passiveSlot(os.slot)
  const { priority, tries } = (yield* readSlotTable())[slot]
  if (priority > 0 && tries === 0) return undefined // it has been booted, well or not
  const content = yield* readSlot(slot)
  return content !== undefined && isNewer(content.version, os.version) ? content.version : undefined
}
