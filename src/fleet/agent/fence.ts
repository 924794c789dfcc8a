// The fence kills a machine's units when the machine is cut off from the registry. Some time after its lease has ended the
// engine deletes its claims, and other machines start its units: they must be dead here before that. The unit manager gets
// the deadline in advance, since the agent may have crashed by then. fleet had no fence (coreos/fleet #1361): units ran
// twice until the machine was back.
//
// The deadline counts from the last keep-alive that was answered, even if the lease has ended early: the engine waits that
// long in any case (engine/lost-machines.ts). The machine then registers again, and its units run on.

import type { FleetFact } from '../../history/event.ts'
import { Mailbox } from '../../runtime/mailbox.ts'
import { now, type Program, receive, receiveUntil, record } from '../../runtime/operation.ts'
import type { LeaseId } from '../../store/contract.ts'
import type { FleetTuning } from '../config.ts'
import type { FleetParts } from '../daemon.ts'
import type { ManagedUnit, Until } from '../manager/manager.ts'
import type { Session } from '../session/session.ts'
import type { UnitName } from '../unit.ts'
import { barredUnits, noteInherited } from './barred.ts'
import { mayRun } from './current.ts'
import { unitHere } from './files.ts'
import type { AgentMemory } from './memory.ts'
import { wakeUp } from './wake.ts'

/** The decisions here that a variant may make in another way. */
export interface FenceRules {
  readonly fenceAt: (session: Session, tuning: FleetTuning) => number
  readonly onSessionLost: (memory: AgentMemory, units: readonly ManagedUnit[]) => readonly UnitName[]
  /** The units at rest that systemd must not start. */
  readonly barredUnits: typeof barredUnits
}

export const FENCE_RULES: FenceRules = {
  /** When all units but global ones are killed, unless a keep-alive is answered before; in ms since the run began. */
  fenceAt: (session, tuning) => session.validUntil - tuning.fenceMs,
  onSessionLost: forgetClaims,
  barredUnits,
}

/** Returns the running units that the fence covers: they are killed. To start them again, the agent needs new claims. */
function forgetClaims(memory: AgentMemory, units: readonly ManagedUnit[]): readonly UnitName[] {
  const guarded = guardedUnits(memory, units)
  const lost = units.filter((unit) => guarded.has(unit.name) && mayRun(unit)).map(({ name }) => name)
  for (const name of lost) memory.fenced.add(name)
  // a start that is on its way must not find the fence open again, with its claims forgotten
  if (memory.starting !== undefined && guarded.has(memory.starting)) memory.fenced.add(memory.starting)
  for (const name of guarded) memory.asked.delete(name)
  memory.claims.clear()
  memory.releasing.clear()
  return lost
}

/** Watches the session, and tells the manager. It never returns. */
export function* keepFence(parts: FleetParts, memory: AgentMemory, rules: FenceRules = FENCE_RULES): Program<void> {
  const { session, config, manager } = parts
  const fenceAt = fenceOf(parts, rules)
  const changes = session.subscribe(new Mailbox(), config.tuning.fenceMs)
  let acted: LeaseId | undefined // the session's lease when the agent was last woken
  let holds = false
  for (;;) {
    const held = holds
    holds = (yield* now()) < fenceAt()
    if (held && !holds) {
      const units = rules.onSessionLost(memory, manager.units())
      yield* record<FleetFact>({ kind: 'fleet.fenced', machine: config.machine, units })
    }
    const before = memory.lease
    memory.lease = holds ? session.lease : undefined
    if (memory.lease !== undefined) memory.toldDeadline = undefined // the manager does not look again at a deadline that has passed
    yield* tellFence(parts, memory, rules)
    if (memory.retryNeeded || memory.lease !== before || session.lease !== acted) yield* wakeUp(memory.wake)
    acted = session.lease
    // a function, not a time: every keep-alive moves the deadline
    if (holds) yield* receiveUntil(changes, fenceAt)
    else yield* receive(changes)
  }
}

/** The deadline as a function, since every keep-alive moves it. */
const fenceOf =
  ({ session, config }: FleetParts, rules: FenceRules) =>
  (): number =>
    rules.fenceAt(session, config.tuning)

/**
 * Tells the unit manager until when all units but global ones may run, if that has changed. Until an agent has a session,
 * its predecessor's deadline stays in force. While a unit that the fence killed is still alive, none of them may run.
 */
export function* tellFence(parts: FleetParts, memory: AgentMemory, rules: FenceRules): Program<void> {
  const { manager } = parts
  const units = manager.units()
  if (memory.fenced.size > 0) forgetDead(memory, units)
  const barred = rules.barredUnits(manager, memory)
  noteInherited(parts, memory, barred)
  const guarded = guardedUnits(memory, units)
  for (const name of barred) guarded.delete(name)
  // a global unit may have a deadline from when it was another unit: that would move no more, and the unit would be killed
  const exempt = units.map(({ name }) => name).filter((name) => !guarded.has(name) && !barred.has(name))
  yield* tellForGood(parts, memory, 'toldExempt', exempt, ALWAYS)
  const closed = [...barred].filter((name) => !memory.inherited.has(name))
  yield* tellForGood(parts, memory, 'toldBarred', closed, NEVER)
  if (memory.lease === undefined && memory.fenced.size === 0) return
  const withSession = memory.fenced.size === 0
  const names = [...guarded].sort().join(' ')
  if (memory.toldDeadline?.withSession === withSession && memory.toldDeadline.units === names) return
  memory.toldDeadline = { units: names, withSession }
  yield* manager.allow(guarded, withSession ? fenceOf(parts, rules) : NEVER)
}

function forgetDead({ fenced, starting }: AgentMemory, units: readonly ManagedUnit[]): void {
  const running = new Set(units.filter(mayRun).map(({ name }) => name))
  for (const name of fenced) if (!running.has(name) && name !== starting) fenced.delete(name)
}

/** Gives units a deadline that does not depend on the session, unless they are the same as last time. */
function* tellForGood(
  { manager }: FleetParts,
  memory: AgentMemory,
  told: 'toldExempt' | 'toldBarred',
  units: readonly UnitName[],
  until: Until,
): Program<void> {
  if (memory[told] === units.join(' ')) return
  memory[told] = units.join(' ')
  if (units.length === 0) return
  memory.toldDeadline = undefined // the call below stops the other units' deadline from moving: it must be set again
  yield* manager.allow(new Set(units), until)
}

const NEVER = (): number => -Infinity
const ALWAYS = (): number => Infinity

/** All units but global ones. A new agent may lose its session before it has read the registry, so their files count too. */
function guardedUnits(memory: AgentMemory, units: readonly ManagedUnit[]): Set<UnitName> {
  const guarded = new Set<UnitName>()
  for (const unit of units) if (!unitHere(memory, unit).requirements.global) guarded.add(unit.name)
  for (const name of memory.claims.keys()) guarded.add(name)
  return guarded
}
