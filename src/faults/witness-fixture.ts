// A witness by itself, on virtual time.

import type { Host } from '../runtime/host.ts'
import { now, type Program } from '../runtime/operation.ts'
import { RandomStream } from '../runtime/random.ts'
import { virtualRunner } from '../runtime/virtual.ts'
import type { Observation } from './fault.ts'

/** Its verdict, and after how many seconds. */
export function witnessed(
  looking: Program<Observation>,
  portsBy: (clock: () => number) => Host['ports'] = () => ({}),
): readonly unknown[] {
  const ended: unknown[] = []
  function* witness(): Program<void> {
    ended.push((yield* looking).verdict, (yield* now()) / 1_000)
  }
  const { kernel, timers } = virtualRunner()
  const random = new RandomStream(1, 'conductor')
  const ports = portsBy(() => timers.now())
  kernel.start('witness', { name: 'conductor', random, ports, record() {}, crashed() {}, frozen: false }, witness())
  timers.advance(3_600_000)
  return ended
}
