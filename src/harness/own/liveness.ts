// Whether the cluster is at rest says nothing of what a program of one's own has yet to do. Only its liveness promises know that,
// so the conductor asks them before it ends a run.

import type { ConductorFact, Event } from '../../history/event.ts'
import type { Listener } from '../../history/recorder.ts'
import { viewOf } from '../../invariants/history/view.ts'
import type { Invariant } from '../../invariants/invariant.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { expectedOf } from '../expected.ts'
import type { OwnPromises } from '../judge.ts'

/** What the conductor records last of a cluster at rest. */
const ENDING: readonly ConductorFact[] = [{ kind: 'quiet' }, { kind: 'phase', phase: 'judge' }]

/** Of one attempt at a trial. */
export class OwnLiveness {
  readonly #schedule: Schedule
  readonly #promises: readonly Invariant[]
  readonly #events: Event[] = []

  /** @returns undefined: there is no such promise */
  static of(schedule: Schedule, { invariants, except }: OwnPromises): OwnLiveness | undefined {
    const promises = invariants?.filter(({ id, nature }) => nature === 'liveness' && !except?.includes(id))
    return promises?.length ? new OwnLiveness(schedule, promises) : undefined
  }

  private constructor(schedule: Schedule, promises: readonly Invariant[]) {
    this.#schedule = schedule
    this.#promises = promises
  }

  /** What must be told of every event of the trial. It passes them on. */
  listener(next: Listener | undefined): Listener {
    return this.#hear.bind(this, next)
  }

  /** Whether all would hold if the run ended now. One that would be violated may yet come true, like one that is undecided. */
  holdsAt(at: number): boolean {
    const source = 'conductor'
    const next = (this.#events.findLast((event) => event.source === source)?.seq ?? 0) + 1
    const ending = ENDING.map((fact, index) => ({
      id: `${source}/${next + index}`,
      at,
      source,
      seq: next + index,
      ...fact,
    }))
    // from containers they arrive out of order
    const events = this.#events.toSorted((one, other) => one.at - other.at)
    const view = viewOf(this.#schedule, [...events, ...ending], expectedOf(this.#schedule))
    return this.#promises.every(({ judge }) => judge(view).kind === 'holds')
  }

  #hear(next: Listener | undefined, event: Event): void {
    this.#events.push(event)
    next?.(event)
  }
}
