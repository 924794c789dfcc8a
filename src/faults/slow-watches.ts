// What the store tells a machine's watches comes late, while its calls are answered as ever. So the machine acts on a past that the store
// has left: etcd promises that a watch tells all in order, and not when (etcd.io, "KV API guarantees"). A slow link cannot show that,
// since there the machine's writes are as late as its news.

import { z } from 'zod'
import { askWatchTime, type TimedWatch } from '../machine/control.ts'
import type { Tuning } from '../machine/tuning.ts'
import { type Program, sleep } from '../runtime/operation.ts'
import type { Json } from '../runtime/wire.ts'
import { forMsField, machineField } from '../steps/fields.ts'
import { noMembers } from '../steps/missing.ts'
import { slowWatches } from '../worlds/world.ts'
import type { Fault, Observation } from './fault.ts'
import { despiteTheHost, untilSeen } from './observation.ts'
import { byHowMuch, LEAST_DELAY_MS } from './slowed.ts'

export interface SlowWatches {
  readonly do: 'slow-watches'
  readonly machine: string
  /** How much later each message comes, in milliseconds. */
  readonly delayMs: number
  /** Milliseconds. */
  readonly forMs: number
}

export const slowWatchesFault: Fault<SlowWatches> = {
  do: 'slow-watches',
  schema: z
    .strictObject({
      do: z.literal('slow-watches'),
      machine: machineField,
      delayMs: z.int().min(LEAST_DELAY_MS).describe('How much later each message comes'),
      forMs: forMsField,
    })
    .describe("What the store tells the machine's watches comes late. Its calls are answered as ever"),
  // By itself it changes nothing: schedule/old-news-arbitrary.ts draws it together with what there is to hear of.
  arbitrary: () => undefined,
  rare: true,
  words: ({ machine, delayMs }) => `slow the watches of ${machine} ${byHowMuch(delayMs)}`,
  notApplicable: (_, topology) => noMembers(topology),
  targets: ({ machine }) => [`the watches of ${machine}`],
  *apply(step, { tuning }) {
    yield* slowWatches(step.machine, step.delayMs)
    return {
      *begun() {
        const first = yield* timed(step, 'slow', tuning)
        // on a busy host calls take their time, too; to look for long at once would make every such fault last longer
        if (first.verdict !== 'inconclusive') return first
        return yield* despiteTheHost(step.machine, () => timed(step, 'slow', tuning, tuning.callTimeoutMs))
      },
      *mend() {
        yield* slowWatches(step.machine, 0)
      },
      *ended() {
        yield* sleep(step.delayMs) // it is over when the last of what it has held up has come
        return yield* untilSeen(tuning, () => timed(step, 'quick', tuning), { machine: step.machine })
      },
    }
  },
}

/**
 * The machine makes a watch, the way that its programs go, and asks how far that has come. It does not wait for the whole delay: the fault
 * would last that much longer.
 */
function* timed(
  { machine, delayMs }: SlowWatches,
  expected: 'slow' | 'quick',
  tuning: Tuning,
  mostMs = Math.ceil(tuning.callTimeoutMs / 4),
): Program<Observation> {
  const withinMs = Math.min(delayMs, mostMs)
  const outcome = yield* askWatchTime(machine, withinMs, tuning.callTimeoutMs)
  if (outcome.kind !== 'ok') return { verdict: 'inconclusive', evidence: `${machine} was not there to ask` }
  const { value } = outcome
  if (!isTimed(value)) return { verdict: 'inconclusive', evidence: `a watch of ${machine}: ${JSON.stringify(value)}` }
  const evidence = `a watch of ${machine} ${value.answers ? 'answers' : 'does not answer'} within ${withinMs} ms`
  if (!value.answers && 2 * value.callMs >= withinMs) {
    return { verdict: 'inconclusive', evidence: `${evidence}, but a call takes ${value.callMs} ms too` }
  }
  return { verdict: value.answers === (expected === 'quick') ? 'seen' : 'unseen', evidence }
}

const isTimed = (value: Json): value is TimedWatch => typeof value === 'object' && value !== null && 'answers' in value
