// Two services that count together, and lose what one of them counted if it cannot reach the other when it hands that over:
// every five seconds. On a clock that jumps, so that a run costs nothing.

import { CannotDo, HostCannotDo, type ContainerFault, type ContainerHands } from '../contract.ts'
import type { Clock } from '../workload/workload.ts'
import { JumpingClock } from '../workload/workload-fixture.ts'
import type { StartSubject } from './ports.ts'

const HANDS_OVER_MS = 5_000

export interface Shop {
  readonly clock: JumpingClock
  readonly start: StartSubject
  /** How many were started, and how many of them still run. */
  readonly counts: { started: number; running: number }
}

/** @param chance of the bug to show when the moment has come, by the number of the run */
export function shop({
  chance = () => true,
  refuses = [],
  apart,
  firstFails = false,
  hangs = false,
}: {
  chance?: (run: number) => boolean
  refuses?: readonly ContainerFault['do'][]
  /** This service shares no network with another. */
  apart?: string
  firstFails?: boolean
  /** A driver that meets a cut never ends. */
  hangs?: boolean
} = {}): Shop {
  const clock = new JumpingClock()
  const counts = { started: 0, running: 0 }
  return {
    clock,
    counts,
    start: () => {
      const run = ++counts.started
      counts.running++
      const world = { cut: 0, added: 0, lost: 0, handedOver: clock.now() }
      const handOver = (): void => {
        if (clock.now() - world.handedOver < HANDS_OVER_MS) return
        world.handedOver += HANDS_OVER_MS
        if (world.cut > 0 && chance(run)) world.lost++
      }
      return Promise.resolve({
        services: ['a', 'b', 'c'],
        hands: hands(clock, refuses, apart, world),
        runner: {
          list: () => Promise.resolve(['first_open', 'parallel_driver_add', 'finally_count']),
          async run(name, signal) {
            await clock.sleep(100, signal)
            if (name === 'first_open') return { code: firstFails ? 1 : 0, output: firstFails ? 'no such table' : '' }
            if (name === 'parallel_driver_add') {
              if (hangs && world.cut > 0) {
                await clock.sleep(3_600_000, signal)
                return { code: undefined, output: '' }
              }
              world.added++
              handOver()
              return { code: 0, output: `added ${world.added}` }
            }
            const { lost, added } = world
            return lost === 0
              ? { code: 0, output: 'all there' }
              : { code: 1, output: `counted ${added - lost}, expected ${added}` }
          },
          readAssertions: () => Promise.resolve([]),
        },
        down: () => Promise.resolve([]),
        logOf: (service) => Promise.resolve(`log of ${service}`),
        [Symbol.asyncDispose]: () => {
          counts.running--
          return Promise.resolve()
        },
      })
    },
  }
}

const hands = (
  clock: Clock,
  refuses: readonly string[],
  apart: string | undefined,
  world: { cut: number },
): ContainerHands => ({
  async begin(fault) {
    if (refuses.includes(fault.do)) throw new HostCannotDo(`this kernel cannot ${fault.do}`)
    if (fault.do === 'cut' && apart && fault.peer !== undefined && [fault.service, fault.peer].includes(apart)) {
      throw new CannotDo('they have no network in common')
    }
    const parts = fault.do === 'cut' && fault.service !== 'c' && fault.peer !== 'c'
    await clock.sleep(10, new AbortController().signal)
    if (parts) world.cut++
    return {
      witness: 'seen to act',
      mend: () => {
        if (parts) world.cut--
        return Promise.resolve('seen to end')
      },
    }
  },
  [Symbol.asyncDispose]: () => Promise.resolve(),
})
