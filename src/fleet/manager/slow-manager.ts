// The model of systemd does what it is told in no time, so nothing could come between two orders of an agent, nor between an order and
// its answer: no crash, no fence, no news from the registry. A real one is asked over a bus.

import { type Program, sleep } from '../../runtime/operation.ts'
import type { UnitManager } from './manager.ts'

/**
 * @param manager a plain object, whose functions need no `this`
 * @param orderMs how long each order takes to arrive, and its answer to come back. One whose agent ends before it arrives is lost
 */
export function slowManager(manager: UnitManager, orderMs: number): UnitManager {
  const slowly =
    <Given extends unknown[], Answer>(order: (...given: Given) => Program<Answer>) =>
    (...given: Given): Program<Answer> =>
      overBus(order(...given), orderMs) // nothing is done yet, but a wrong argument throws at once
  const { load, unload, reload, start, stop } = manager
  return {
    ...manager,
    load: slowly(load),
    unload: slowly(unload),
    reload: slowly(reload),
    start: slowly(start),
    stop: slowly(stop),
  }
}

function* overBus<Answer>(order: Program<Answer>, orderMs: number): Program<Answer> {
  yield* sleep(orderMs)
  const answer = yield* order
  yield* sleep(orderMs)
  return answer
}
