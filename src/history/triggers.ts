// What an event sets off. Worlds show it to the steps that wait for that, and reports say when a trigger came.

import type { Event, MachineId } from './event.ts'
import { isOwn } from './own-events.ts'

/** Before a kind that a platform has made up, so that a misspelt kind of ours is still refused. */
export const OWN = 'own:'

export type OwnTrigger = `${typeof OWN}${string}`

export const isOwnTrigger = (on: string): on is OwnTrigger => on.startsWith(OWN)

export interface Trigger<On = Event['kind'] | OwnTrigger> {
  readonly on: On
  /** Undefined: it is about none. */
  readonly machine: MachineId | undefined
}

export function triggersOf(event: Event): readonly Trigger[] {
  const plain = { on: event.kind, machine: whoseIs(event) }
  // A machine that asks a FleetLock server records no grant, of which it learns no revision. It reboots as soon as it has one.
  if (event.kind === 'reboot.started' && event.strategy === 'fleetlock')
    return [plain, { ...plain, on: 'lock.granted' }]
  const own = ownTriggerOf(event)
  return own ? [plain, own] : [plain]
}

/** It happens on the host that records it: a field `machine` may be missing, or name anybody. */
export const ownTriggerOf = (event: Event): Trigger<OwnTrigger> | undefined =>
  'own' in event && isOwn(event)
    ? { on: `${OWN}${event.kind}`, machine: event.source.replace(/\.\d+$/, '') }
    : undefined

function whoseIs(event: Event): MachineId | undefined {
  if (event.kind === 'lock.granted') return event.holder
  if (event.kind === 'lock.attempt') return event.by
  return 'machine' in event ? event.machine : undefined
}
