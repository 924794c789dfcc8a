// Whether a machine's silence may be the host's doing.

import type { Event } from '../../../history/event.ts'
import type { DockerMachine } from '../machines/machine.ts'

/** A machine says that it starved only once it runs again, so what any of them said this long ago still counts. */
const RECENT_MS = 15_000

/** @param now milliseconds since the run began */
export function isHeldUp(
  { running, frozen }: Pick<DockerMachine, 'running' | 'frozen'>,
  events: readonly Event[],
  now: number,
): boolean {
  const starved = events.findLast(({ kind }) => kind === 'machine.starved')
  return running && !frozen && starved !== undefined && now - starved.at <= RECENT_MS
}
