// What an agent remembers, for as long as it runs. What must outlive it is elsewhere: units in the manager, claims in the
// registry. A new agent remembers nothing, and finds them there.

import { Mailbox } from '../../runtime/mailbox.ts'
import type { LeaseId } from '../../store/contract.ts'
import type { Unit, UnitName } from '../unit.ts'
import { Attempts } from './attempts.ts'
import type { Wake } from './wake.ts'

/** The right to run a unit, as this agent got it. */
export interface Claim {
  /** The hash of the unit file that the claim is for. */
  readonly hash: string
  /** The mod revision of the claim's key. */
  readonly revision: number
}

export interface AgentMemory {
  /** The session's lease, which new claims require. Undefined: there is none, or the fence's deadline has passed. */
  lease: LeaseId | undefined
  /** The claims that are known to be held. */
  readonly claims: Map<UnitName, Claim>
  /** The claims that are being given back. Nothing is started on them any more. */
  readonly releasing: Map<UnitName, Claim | undefined>
  /** The units for which a claim is being asked for, or given back, at this moment. */
  readonly busy: Set<UnitName>
  /** What the manager was last asked to do with a unit's present file. */
  readonly asked: Map<UnitName, 'start' | 'stop'>
  /** The units whose file goes once they have stopped. */
  readonly unloading: Set<UnitName>
  /** The units as they were loaded. */
  readonly files: Map<UnitName, Unit>
  /** Units that were killed when the session was lost, and may still be alive; or whose start was on its way then, and still is. */
  readonly fenced: Set<UnitName>
  /** What `tellFence` told the manager last: the units with a deadline, and whether it is the session's or has passed. */
  toldDeadline: { readonly units: string; readonly withSession: boolean } | undefined
  /** And the units without one. */
  toldExempt: string
  /** And those that systemd must not start. */
  toldBarred: string
  /** Units that keep the deadline which the agent before gave them, while this one has yet to get their claims. */
  readonly inherited: Set<UnitName>
  /** The unit whose start is ordered, while the manager has not answered. */
  starting: UnitName | undefined
  /** Files were put there or went since the last reload. An agent that has just begun cannot tell. */
  filesChanged: boolean
  /** The last pass left something undone: the next one follows after `agentIntervalMs`, even if nothing changes. */
  retryNeeded: boolean
  /** In the last pass a unit could not be started since the file of one that it requires is not there. */
  lacksFile: boolean
  readonly attempts: Attempts
  readonly wake: Wake
  /** Wakes the publisher: a unit's published state depends on whether this agent has started it. */
  readonly publish: Wake
}

export const freshMemory = (): AgentMemory => ({
  lease: undefined,
  claims: new Map(),
  releasing: new Map(),
  busy: new Set(),
  asked: new Map(),
  unloading: new Set(),
  files: new Map(),
  fenced: new Set(),
  toldDeadline: undefined,
  toldExempt: '',
  toldBarred: '',
  inherited: new Set(),
  starting: undefined,
  filesChanged: true,
  retryNeeded: false,
  lacksFile: false,
  attempts: new Attempts(),
  wake: new Mailbox(),
  publish: new Mailbox(),
})
