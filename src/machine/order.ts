// Machines that come after others: they reboot into a release only once those run it. What each of the others runs is in the store,
// where the update server keeps it, and a machine says so only once its boot was good.

import type { Program } from '../runtime/operation.ts'
import { prefixEnd, range } from '../store/contract.ts'
import { waitingRelease } from '../updates/engine/waiting-release.ts'
import type { Instance } from '../updates/rollout/instance.ts'
import { decodeInstance, InstanceCorrupt } from '../updates/server/instance-codec.ts'
import { INSTANCES_PREFIX } from '../updates/server/keys.ts'
import { isNewer } from '../updates/version.ts'
import type { MachineContext } from './platform.ts'

/** Whether all that come first have run the release that the machine would boot. False also where the store does not say. */
export function* isItsTurn({ spec: { after = [] }, os }: Pick<MachineContext, 'spec' | 'os'>): Program<boolean> {
  if (os === undefined || (yield* waitingRelease(os)) === undefined) return true // it reboots for another reason
  const read = yield* range({ key: INSTANCES_PREFIX, rangeEnd: prefixEnd(INSTANCES_PREFIX) })
  if (read.kind !== 'ok') return false
  const next = yield* waitingRelease(os) // a newer one may have been installed while the store answered
  if (next === undefined) return true
  // One that has changed its channel is in the store twice, and word that is held up may come to either. Any will do: none has a
  // release that the machine did not run.
  const haveRun = new Set(
    read.value.kvs.flatMap(({ key, value }) => {
      const instance = readable(key, value)
      return instance === undefined || isNewer(next, instance.version) ? [] : [instance.machine]
    }),
  )
  return after.every((first) => haveRun.has(first))
}

function readable(key: string, value: string): Instance | undefined {
  try {
    return decodeInstance(key, value)
  } catch (error) {
    if (error instanceof InstanceCorrupt) return undefined
    throw error
  }
}
