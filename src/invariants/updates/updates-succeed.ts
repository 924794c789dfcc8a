import type { EventOf } from '../../history/event.ts'
import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'

type Ended = EventOf<'update.installed' | 'update.failed' | 'update.refused'>

interface Try {
  readonly since: number
  readonly ended: Ended
}

/**
 * Only of releases that were published as they were declared, and only where nothing had disturbed the cluster since the machine
 * first heard of this one: parts of a download outlast a fault. Source: Dasharo/dasharo-issues #1748 (an
 * update that failed, and came through at the second try).
 */
export const updatesSucceed: Invariant = {
  id: 'updates-succeed',
  promise: 'Undisturbed, an update that a machine begins comes through at the first try.',
  nature: 'safety',
  cases: 'update',
  judge: (view) =>
    each(triesOf(view), ({ since, ended }) => {
      if (ended.kind === 'update.installed') return undefined
      const { machine, version, at, why, id } = ended
      const says = `The update of ${machine} to ${version} failed at ${clock(at)}, though nothing had disturbed the cluster since ${clock(since)}: ${why.replace(/\.$/, '')}.`
      return { says, at, events: [id] }
    }),
}

function* triesOf(view: View): Generator<Try> {
  /** By machine and version: the parts of a download also outlast the offer of a release that is not begun. */
  const heard = new Map<string, number>()
  for (const event of eventsAmong(view, 'update.checked', 'update.installed', 'update.failed', 'update.refused')) {
    const key = `${event.machine} ${event.version}`
    const since = heard.get(key)
    if (event.kind === 'update.checked') {
      if (event.result === 'update' && since === undefined) heard.set(key, event.at)
    } else if (since !== undefined && view.expected.sound.has(event.version)) {
      if (isCalm(view, since, event.at)) yield { since, ended: event }
    }
  }
}
