// What a hunt has seen so far, in numbers.

import type { Event } from '../history/event.ts'
import { isOwnKind } from '../schedule/own-kinds.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { shortestOf } from '../schedule/shortest.ts'
import { onlyUntried, onlyWaits, openBesideWaits } from './judge.ts'
import { Pairs } from './pairs.ts'
import type { Tried } from './trial.ts'

/** How much of what is possible was tried, where nothing was drawn. */
export interface Covered {
  /** Every schedule of up to so many steps. */
  readonly steps: number
  /** So many different ones in which a cluster was. */
  readonly situations: number
}

/** A run that left this promise undecided. */
export interface Undecided {
  readonly schedule: Schedule
  readonly invariant: string
  readonly why: string
}

export interface HuntTally {
  readonly runs: number
  readonly ms: number
  /** Sum over all runs, in milliseconds of the simulation's clock. */
  readonly virtualMs: number
  readonly undecided: number
  /** Undecided runs whose only reason was machines that still waited to reboot at the end. */
  readonly waiting: number
  /** Of the others. Absent: there is none. */
  readonly shortestUndecided?: Undecided
  /** In how many of those others each promise was undecided. Absent: there is none. */
  readonly open?: Readonly<Record<string, number>>
  /** For each promise that held, on how many cases it was judged, in all runs together. */
  readonly judged: Readonly<Record<string, number>>
  /** In how many runs each promise was broken. Absent: none was. */
  readonly broken?: Readonly<Record<string, number>>
  /** In how many runs each goal was met. */
  readonly goals: Readonly<Record<string, number>>
  /** How often each kind of step was applied. */
  readonly steps: Readonly<Record<string, number>>
  /** How many of those, of kinds of one's own, were not seen to begin or not answered ok. Absent: none. */
  readonly inVain?: Readonly<Record<string, number>>
  /** Kinds of events of which one followed the other on a machine, such as `boot.good > lock.released`. Only where asked for. */
  readonly pairs?: readonly string[]
  readonly covered?: Covered
}

export class Tally {
  runs = 0
  #virtualMs = 0
  #undecided = 0
  #waiting = 0
  #shortestUndecided: Undecided | undefined
  readonly #open: Record<string, number> = {}
  readonly #judged: Record<string, number> = {}
  readonly #broken: Record<string, number> = {}
  readonly #goals: Record<string, number> = {}
  readonly #steps: Record<string, number> = {}
  readonly #inVain: Record<string, number> = {}
  readonly #pairs: Pairs | undefined

  constructor({ pairs = false }: { readonly pairs?: boolean } = {}) {
    if (pairs) this.#pairs = new Pairs()
  }

  add({ judgement, recording, schedule }: Tried): void {
    this.runs++
    this.#virtualMs += recording.endedAt
    if (judgement.verdict === 'undecided' && !onlyUntried(judgement)) {
      this.#undecided++
      const open = openBesideWaits(judgement)
      if (open[0]) this.#shortestUndecided = shortestOf([this.#shortestUndecided, { schedule, ...open[0] }])
      for (const { invariant } of open) this.#open[invariant] = (this.#open[invariant] ?? 0) + 1
    }
    if (onlyWaits(judgement)) this.#waiting++
    for (const { id, verdict } of judgement.invariants) {
      this.#judged[id] = (this.#judged[id] ?? 0) + (verdict.kind === 'holds' ? (verdict.judged ?? 0) : 0)
      if (verdict.kind === 'violated') this.#broken[id] = (this.#broken[id] ?? 0) + 1
    }
    for (const { id, met } of judgement.goals) this.#goals[id] = (this.#goals[id] ?? 0) + (met ? 1 : 0)
    for (const event of recording.events) {
      if (event.kind !== 'step.applied') continue
      const step = schedule.steps[event.step - 1]
      if (step === undefined) continue
      this.#steps[step.do] = (this.#steps[step.do] ?? 0) + 1
      if (isOwnKind(step) && !tookEffect(event.step, recording.events))
        this.#inVain[step.do] = (this.#inVain[step.do] ?? 0) + 1
    }
    this.#pairs?.add(recording.events)
  }

  at(ms: number): HuntTally {
    return {
      runs: this.runs,
      ms,
      virtualMs: this.#virtualMs,
      undecided: this.#undecided,
      waiting: this.#waiting,
      ...(this.#shortestUndecided && { shortestUndecided: this.#shortestUndecided }),
      judged: { ...this.#judged },
      ...ifAny({ ...this.#broken }, { ...this.#open }, { ...this.#inVain }),
      goals: { ...this.#goals },
      steps: { ...this.#steps },
      ...(this.#pairs && { pairs: this.#pairs.all }),
    }
  }
}

/** @param step its place in the schedule, from 1 */
const tookEffect = (step: number, events: readonly Event[]): boolean =>
  events.some((event) =>
    event.kind === 'step.witnessed'
      ? event.step === step && event.what === 'begin' && event.verdict === 'seen'
      : event.kind === 'operator.answered' && event.step === step && event.outcome === 'ok',
  )

type Counts = Readonly<Record<string, number>>

const ifAny = (broken: Counts, open: Counts, inVain: Counts) => ({
  ...(Object.keys(broken).length > 0 && { broken }),
  ...(Object.keys(open).length > 0 && { open }),
  ...(Object.keys(inVain).length > 0 && { inVain }),
})

const COUNTS = ['judged', 'broken', 'open', 'goals', 'steps', 'inVain'] as const

/** What several have seen together, `ms` after they began. */
export function together(tallies: Iterable<HuntTally>, ms: number): HuntTally {
  const sum = { runs: 0, virtualMs: 0, undecided: 0, waiting: 0 }
  const counts: Record<(typeof COUNTS)[number], Record<string, number>> = {
    judged: {},
    broken: {},
    open: {},
    goals: {},
    steps: {},
    inVain: {},
  }
  let covered: Covered | undefined
  let shortestUndecided: Undecided | undefined
  for (const tally of tallies) {
    covered = tally.covered ?? covered
    shortestUndecided = shortestOf([shortestUndecided, tally.shortestUndecided])
    sum.runs += tally.runs
    sum.virtualMs += tally.virtualMs
    sum.undecided += tally.undecided
    sum.waiting += tally.waiting
    for (const kind of COUNTS) {
      for (const [id, times] of Object.entries(tally[kind] ?? {})) counts[kind][id] = (counts[kind][id] ?? 0) + times
    }
  }
  const { broken, open, inVain, ...others } = counts
  return {
    ...sum,
    ...others,
    ...ifAny(broken, open, inVain),
    ms,
    ...(covered && { covered }),
    ...(shortestUndecided && { shortestUndecided }),
  }
}
