// In the simulation all machines live in one process, so a variable of a platform's module is shared by them and outlives their
// reboots, as no memory does. A platform that leans on one holds here and fails in earnest. Such a variable outlives a trial too,
// and that shows: the first schedules of a hunt go differently at its end.

import type { Schedule } from '../../schedule/schedule.ts'
import type { Tried } from '../trial.ts'

/** More than one, since not every piece has work in every schedule. */
const REPEATED = 4

/** Longer runs would hold up the end of a hunt. */
const MOST_EVENTS = 5_000

const WARNING =
  'played again, a schedule gave another history, so what held may not: the platform goes by Date or Math.random, ' +
  'or by a variable outside of its programs, which all simulated machines share and no reboot clears'

export class DeterminismCheck {
  readonly #first: { readonly schedule: Schedule; readonly history: string }[] = []

  saw({ schedule, recording: { events } }: Tried): void {
    if (this.#first.length < REPEATED && events.length <= MOST_EVENTS)
      this.#first.push({ schedule, history: JSON.stringify(events) })
  }

  /** Plays them again. @returns undefined: all went as before, as far as there was time */
  warning(play: (schedule: Schedule) => Tried, stop: () => boolean): string | undefined {
    const differs = this.#first.some(
      ({ schedule, history }) => !stop() && JSON.stringify(play(schedule).recording.events) !== history,
    )
    return differs ? WARNING : undefined
  }
}
