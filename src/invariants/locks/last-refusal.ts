// Somebody else's FleetLock server is seen to answer, and not what it holds. Where a machine is stuck, its last answer is often why.

import type { MachineId } from '../../history/event.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import type { Violation } from '../verdict.ts'

export function withLastRefusal(view: View, machine: MachineId, stuck: Violation): Violation {
  const last = eventsOf(view, 'fleetlock.answered').findLast(({ by }) => by === machine)
  if (last === undefined || last.status === 200) return stuck
  const { status, operation, id } = last
  const hint = status !== null && status < 300 ? ', and only 200 means yes' : ''
  const answer = `To its last ${operation} the FleetLock server answered ${status ?? 'nothing'}${hint}.`
  return { ...stuck, says: `${stuck.says} ${answer}`, events: [...stuck.events, id] }
}
