// What the faults of both servers have in common where their writes are late. Such a fault is over when the last write has arrived.

import type { Tuning } from '../machine/tuning.ts'
import { type Program, sleep } from '../runtime/operation.ts'
import { holdWrites, mend, probeWrites, type ServerHost } from '../worlds/world.ts'
import type { Applied, Observation } from './fault.ts'

/** @param name such as `the update server` */
export function* withLateWrites(host: ServerHost, name: string, tuning: Tuning): Program<Applied | string> {
  const id = yield* holdWrites(host)
  if (typeof id === 'string') return id
  return {
    begun: () => observed(host, name, true),
    *mend() {
      yield* mend(id)
    },
    *ended() {
      while ((yield* probeWrites(host)).onTheirWay > 0) yield* sleep(tuning.callTimeoutMs)
      return yield* observed(host, name, false)
    },
  }
}

function* observed(host: ServerHost, name: string, expected: boolean): Program<Observation> {
  const { areHeld } = yield* probeWrites(host)
  const evidence = `the writes of ${name} ${areHeld ? 'are held up' : 'go straight to the store'}`
  return { verdict: areHeld === expected ? 'seen' : 'unseen', evidence }
}
