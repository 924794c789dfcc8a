// The package's functions that return an operation or a program. The type checker keeps the list whole.

import type * as seatrial from '../../index.ts'

type Package = typeof seatrial
type Awaitable = seatrial.Operation<unknown> | seatrial.Program<unknown>

type ProgramsOf<Exports> = {
  [Name in keyof Exports & string]: Exports[Name] extends (...given: never[]) => Awaitable ? Name : never
}[keyof Exports & string]

type In<Namespace extends keyof Package> = `${Namespace}.${ProgramsOf<Package[Namespace]>}`

type Exported = ProgramsOf<Package> | In<'agent'> | In<'disk'> | In<'omaha'>

/** Where one is left out, the checker asks for it as another argument. */
const whole = <const Name extends Exported>(
  names: readonly (readonly Name[])[],
  ..._lacking: Exported extends Name ? [] : [Exclude<Exported, Name>]
): ReadonlySet<string> => new Set(names.flat())

export const EXPORTED_PROGRAMS = whole([
  ['now', 'wallClock', 'sleep', 'sleepUntil', 'random', 'record'],
  ['spawn', 'cancel', 'join', 'firstOf', 'send', 'receive'],
  ['range', 'put', 'remove', 'txn', 'compact', 'watch', 'cancelWatch', 'requestProgress'],
  ['leaseGrant', 'leaseKeepAlive', 'leaseRevoke', 'leaseTimeToLive'],
  ['acquire', 'release', 'attempt', 'recorded', 'setMax', 'status', 'unlock'],
  ['acquireInWindow', 'acquireUntilHeld', 'releaseUntilSure', 'untilOpen', 'bootGood', 'reboot'],
  ['proveBoot', 'lockDaemon', 'updateEngine', 'fleetEngine', 'omaha.check', 'omaha.report'],
  ['agent.claim', 'agent.unclaim', 'agent.publishStates'],
  ['disk.readFile', 'disk.writeFile', 'disk.fetchPayload', 'disk.measurePayload', 'disk.discardPayloads'],
  ['disk.readSlot', 'disk.writeSlot', 'disk.readSlotTable', 'disk.takeOutOther', 'disk.putOnTop'],
  ['cut', 'cutPeers', 'mend', 'freeze', 'thaw', 'fillDisk', 'freeDisk', 'setClock'],
  ['killMember', 'startMember', 'powerCut', 'powerOn', 'awaitEvent'],
  ['probeDisk', 'probeLink', 'probeMachine', 'probeMember', 'probePeers'],
])
