// What a probe shows of a fault, and how long to wait for it.

import { now, type Operation, type Program, sleep } from '../runtime/operation.ts'
import type { Tuning } from '../machine/tuning.ts'
import { isHeldUp, type Probe } from '../worlds/world.ts'
import type { Observation } from './fault.ts'

/** The fault should have silenced this. */
export function silenced(what: string, probe: Probe): Observation {
  switch (probe) {
    case 'silent':
      return { verdict: 'seen', evidence: `${what} does not answer` }
    case 'down':
      return { verdict: 'inconclusive', evidence: `${what} was not running` }
    case 'answers':
      return { verdict: 'unseen', evidence: `${what} still answers` }
  }
}

/** This should answer again. It may be down for its own reasons, a reboot say, and then its silence proves nothing. */
export function answering(what: string, probe: Probe): Observation {
  if (probe === 'answers') return { verdict: 'seen', evidence: `${what} answers` }
  return probe === 'down'
    ? { verdict: 'inconclusive', evidence: `${what} is not running` }
    : { verdict: 'unseen', evidence: `${what} does not answer` }
}

/** What is not seen spoils the whole trial, and a container on a busy host may take this long to start. */
export const GRACE_MS = 60_000

interface Looking {
  /** Ends it; absent: only what was to be seen does. */
  readonly isEnough?: (observation: Observation) => boolean
  /** How much longer it looks before it settles for `unseen`. */
  readonly graceMs?: number
  /** Between two looks; absent: a quarter of a boot. */
  readonly everyMs?: number
  /** Who is asked. While the host holds it up, nothing but `seen` is taken for its answer. */
  readonly machine?: string
}

/** Waits until it answers. */
export function answersAgain(
  what: string,
  probe: () => Operation<Probe> | Program<Probe>,
  tuning: Tuning,
  looking: Looking = {},
): Program<Observation> {
  function* look(): Program<Observation> {
    return answering(what, yield* probe())
  }
  return untilSeen(tuning, look, looking)
}

/**
 * Looks again and again, for as long as what it waits for may take to show.
 * @returns what it saw last
 */
export function* untilSeen(
  tuning: Tuning,
  look: () => Program<Observation>,
  { isEnough = ({ verdict }) => verdict === 'seen', graceMs = GRACE_MS, everyMs, machine }: Looking = {},
): Program<Observation> {
  const deadline = (yield* now()) + observeMs(tuning)
  for (;;) {
    const seen = yield* look()
    if (machine !== undefined && (yield* waitedForTheHost(machine, seen, deadline + graceMs))) continue
    if (isEnough(seen) || (yield* now()) >= deadline + (seen.verdict === 'unseen' ? graceMs : 0)) return seen
    yield* sleep(everyMs ?? Math.ceil(tuning.bootMs / 4))
  }
}

/** Looks once, and again only while a busy host may be why the machine did not show it. One that is off or hangs is not waited for. */
export function* despiteTheHost(machine: string, look: () => Program<Observation>): Program<Observation> {
  const deadline = (yield* now()) + GRACE_MS
  for (;;) {
    const seen = yield* look()
    if (!(yield* waitedForTheHost(machine, seen, deadline))) return seen
  }
}

const ASK_AGAIN_MS = 200

function* waitedForTheHost(machine: string, { verdict }: Observation, deadline: number): Program<boolean> {
  if (verdict === 'seen' || (yield* now()) >= deadline || !(yield* isHeldUp(machine))) return false
  yield* sleep(ASK_AGAIN_MS)
  return true
}

/** How long the end of a fault may take to show: a boot, an election, and slack for a slow host. */
export const observeMs = (tuning: Tuning): number => 2 * tuning.bootMs + 4 * tuning.electionMs + 10_000
