// The registry of faults: a new one is a file, and its place in this list.

import { type FieldsOf, registryOf } from '../steps/step-kind.ts'
import { crashDaemonFault } from './crash-daemon.ts'
import { cutFault } from './cut.ts'
import { defragmentFault } from './defragment.ts'
import type { Fault } from './fault.ts'
import { fillDiskFault } from './fill-disk.ts'
import { fillStoreFault } from './fill-store.ts'
import { hangFault } from './hang.ts'
import { impairFleetLockFault } from './impair-fleetlock.ts'
import { impairUpdatesFault } from './impair-updates.ts'
import { isolateMemberFault } from './isolate-member.ts'
import { killMemberFault } from './kill-member.ts'
import { loseAnswerFault } from './lose-answer.ts'
import { powerCutFault } from './power-cut.ts'
import { refuseStartsFault } from './refuse-starts.ts'
import { replaceMemberFault } from './replace-member.ts'
import { replaceMachineFault } from './replace-machine.ts'
import { setClockFault } from './set-clock.ts'
import { slowLinkFault } from './slow-link.ts'
import { slowPeersFault } from './slow-peers.ts'
import { slowWatchesFault } from './slow-watches.ts'
import { stallFsyncFault } from './stall-fsync.ts'

export const faults = registryOf([
  powerCutFault,
  hangFault,
  killMemberFault,
  stallFsyncFault,
  replaceMemberFault,
  defragmentFault,
  cutFault,
  isolateMemberFault,
  crashDaemonFault,
  impairUpdatesFault,
  impairFleetLockFault,
  fillDiskFault,
  fillStoreFault,
  setClockFault,
  refuseStartsFault,
  loseAnswerFault,
  slowLinkFault,
  slowPeersFault,
  replaceMachineFault,
  slowWatchesFault,
])

export type FaultStep = FieldsOf<(typeof faults)[keyof typeof faults]>

/** The kind of a step. The cast is right because each kind is listed under its own name. */
export const faultOf = <S extends FaultStep>(step: S): Fault<S> => faults[step.do] as unknown as Fault<S>

/** What the fault acts on, by name. */
export function targetsOf(step: FaultStep): readonly string[] {
  const { targets } = faultOf(step)
  if (targets) return targets(step)
  return 'machine' in step ? [step.machine] : [step.do]
}
