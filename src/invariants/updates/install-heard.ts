// Whether the server learns that an update is installed. A part of machines-known.

import type { EventOf } from '../../history/event.ts'
import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { heardBy } from '../history/clock-slack.ts'
import { eventsAmong } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { type Counted, each } from '../invariant.ts'
import { instancesOf } from './instances.ts'

/** Else it cannot tell a machine that fell back from one that is still downloading. Source: coreos/bugs #327. */
export function installsHeard(view: View): Counted {
  const known = Map.groupBy(instancesOf(view), ({ instance }) => instance?.machine)
  return each(known.size === 0 ? [] : checksAfterInstalling(view), ({ installed, checked }) => {
    const { machine, version } = installed
    const stored = (known.get(machine) ?? []).filter(
      ({ instance, event }) => instance?.track === checked.track && event.at <= heardBy(view, checked.at),
    )
    const last = stored.at(-1)
    if (!last?.instance?.updateInProgress || last.instance.lastUpdateVersion !== version) return undefined
    if (stored.some(({ instance }) => instance?.status === 'Installed' && instance.lastUpdateVersion === version))
      return undefined
    const says = `${machine} installed ${version} at ${clock(installed.at)} and asked again at ${clock(checked.at)}, and the update server still had it as ${last.instance.status}: that it is installed was not reported (omaha.installedEvents), or not stored.`
    return { says, at: checked.at, events: [installed.id, checked.id] }
  })
}

interface NextCheck {
  readonly installed: EventOf<'update.installed'>
  readonly checked: EventOf<'update.checked'>
}

/** Those of the engine that wrote the slot, with nothing in the way of its report. */
function* checksAfterInstalling(view: View): Generator<NextCheck> {
  const told = eventsAmong(view, 'slot.written', 'update.installed', 'update.checked', 'machine.configured')
  for (const events of Map.groupBy(told, ({ source }) => source).values()) {
    for (const [index, installed] of events.entries()) {
      if (installed.kind !== 'update.installed') continue
      const [written, checked] = [events[index - 1], events[index + 1]]
      if (written?.kind !== 'slot.written' || checked?.kind !== 'update.checked') continue
      const until = heardBy(view, checked.at)
      if (checked.result !== 'no-answer' && until <= view.endedAt && isCalm(view, written.at, until))
        yield { installed, checked }
    }
  }
}
