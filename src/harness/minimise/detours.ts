// A find that has been made small just barely fails: its times are the earliest that will do on its own cluster, with its own files.
// Whatever else changes then shifts some latency, and the bug is gone. So the search goes by way of schedules that are no simpler,
// and have room again.

import type { Schedule, Step } from '../../schedule/schedule.ts'
import { textOf } from './order.ts'
import { PLAIN_SEEDS } from './search.ts'
import { momentsIn } from './stories.ts'

/** The same steps at other times, or with other latencies. */
export function detoursFrom(schedule: Schedule): readonly Schedule[] {
  const { steps } = schedule
  const timings = [
    ...[2, 5].map((times) => steps.map((step) => stretched(step, times))),
    ...[0, 1_000].map((apartMs) => spaced(steps, apartMs)),
    ...steps.flatMap((step, index) =>
      index === 0 ? [] : [...momentsIn(schedule), later(step)].map((when) => steps.with(index, { ...step, when })),
    ),
  ]
  const others = [
    ...timings.map((each) => ({ ...schedule, steps: each })),
    ...PLAIN_SEEDS.map((seed) => ({ ...schedule, seed })),
  ]
  return others.filter((other) => textOf(other) !== textOf(schedule))
}

function stretched(step: Step, times: number): Step {
  const when = 'at' in step.when ? { at: times * step.when.at } : step.when
  return 'forMs' in step && step.forMs !== undefined ? { ...step, when, forMs: times * step.forMs } : { ...step, when }
}

/** One after the other, with faults that last into those that follow. */
const spaced = (steps: readonly Step[], apartMs: number): readonly Step[] =>
  steps.map((step, index) => ({ ...stretched(step, steps.length), when: { at: index * apartMs } }))

const later = ({ when }: Step): Step['when'] =>
  'at' in when ? { at: when.at + 1_000 } : { ...when, plusMs: when.plusMs + 1_000 }
