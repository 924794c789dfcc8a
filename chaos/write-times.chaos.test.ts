// On a busy host the observer hears late of the store's writes. The history still has each cause before its effect.

import { expect, test } from '@jest/globals'
import { presenceKey } from '../src/fleet/registry/keys.ts'
import { runTrial } from '../src/harness/trial.ts'
import type { Event } from '../src/history/event.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK, QUICK_FLEET } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { dockerWorld } from '../src/worlds/docker/docker-world.ts'
import { patiently } from './as-expected.ts'

const BUSY_MS = 200

/** The fault of this test: the harness, and so its observer, stands still between any two things that it does. */
const keepBusy = (): NodeJS.Timeout =>
  setInterval(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, BUSY_MS), BUSY_MS + 10)

test('no machine has joined before the store got its presence', async () => {
  const machines = cluster({ both: 2 }).machines.map((each) => ({ ...each, fleet: { metadata: {} } }))
  const schedule = patiently({
    ...{ seatrial: 'schedule', version: 1, seed: 1, steps: [] },
    topology: { machines },
    tuning: { ...QUICK, fleet: QUICK_FLEET },
  })
  await using world = dockerWorld()
  const joinedAt = new Map<string, number>()
  let busy: NodeJS.Timeout | undefined
  const onEvent = (event: Event): void => {
    if (event.kind === 'boot.started') busy ??= keepBusy()
    if (event.kind === 'fleet.joined' && !joinedAt.has(event.machine)) joinedAt.set(event.machine, event.at)
    if (joinedAt.size === machines.length) clearInterval(busy)
  }
  const { recording } = await runTrial(world, schedule, reference, { onEvent }).finally(() => clearInterval(busy))
  const tooLateMs = Array.from(joinedAt, ([machine, at]) => {
    const put = recording.events.find((event) => event.kind === 'store.put' && event.key === presenceKey(machine))
    return Math.max(0, (put?.at ?? Infinity) - at)
  })
  expect(tooLateMs).toEqual([0, 0])
})
