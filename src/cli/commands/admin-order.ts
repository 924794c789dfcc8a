// What an operator's request to the update server does, as a step of a schedule.

import type { Topology } from '../../machine/topology.ts'
import { JsonInvalid, parseJson } from '../../runtime/json.ts'
import { parseOrder, ScheduleInvalid } from '../../schedule/codec.ts'
import type { Step } from '../../schedule/schedule.ts'

/** The actions that send their fields as they are. One that publishes makes its own payload. */
const ACTIONS = new Map([
  ['/admin/promote', 'promote'],
  ['/admin/withdraw', 'withdraw'],
  ['/admin/policy', 'set-policy'],
  ['/admin/floor', 'mark-floor'],
  ['/admin/blacklist', 'blacklist'],
])

/** Undefined: no action says the same. */
export function adminOrderOf(path: string, body: string, topology: Topology): Step | undefined {
  const action = ACTIONS.get(path)
  if (action === undefined) return undefined
  try {
    return parseOrder({ ...Object(parseJson(body)), do: action }, topology)
  } catch (error) {
    if (error instanceof JsonInvalid || error instanceof ScheduleInvalid) return undefined
    throw error
  }
}
