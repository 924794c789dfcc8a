// What happened, grouped by what it is about and searchable by time, for judges that often ask what came before or after. Each is
// derived once for a history.

import type { Event, EventOf, FactKind, MachineId } from '../../history/event.ts'
import { eventsAmong, eventsOf } from './kinds.ts'
import { isLateMark } from './late-marks.ts'
import { memoised } from './memo.ts'
import { Timeline } from './timeline.ts'
import type { View } from './view.ts'

/** That of a subject of which nothing is known is empty. */
export type Timelines<T> = (view: View, subject: string) => Timeline<T>

export function timelinesBy<T>(
  groupsOf: (view: View) => ReadonlyMap<string | undefined, readonly T[]>,
  timeOf: (one: T) => number,
): Timelines<T> {
  const none = new Timeline<T>([], timeOf)
  const bySubject = memoised(
    (view) => new Map([...groupsOf(view)].map(([subject, all]) => [subject, new Timeline(all, timeOf)])),
  )
  return (view, subject) => bySubject(view).get(subject) ?? none
}

/** @param subjectOf undefined: nobody asks for the event */
export const timelinesOf = <K extends FactKind>(
  kind: K,
  subjectOf: (event: EventOf<K>, view: View) => string | undefined,
  timeOf: (event: EventOf<K>) => number = ({ at }) => at,
): Timelines<EventOf<K>> =>
  timelinesBy((view) => Map.groupBy(eventsOf(view, kind), (event) => subjectOf(event, view)), timeOf)

/** By the name of the machine that they tell of. Without the good marks of boots that were going down. */
export const machineTimelines = <K extends FactKind>(...kinds: K[]): Timelines<EventOf<K>> =>
  timelinesBy(
    (view) =>
      Map.groupBy(eventsAmong(view, ...kinds), (event) => (isLateMark(view, event) ? undefined : nameOf(event))),
    ({ at }) => at,
  )

const nameOf = (event: Event): MachineId | undefined => ('machine' in event ? event.machine : undefined)

export const goodBootsOf = machineTimelines('boot.good')
