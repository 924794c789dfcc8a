import type { EventOf, MachineId } from '../../history/event.ts'
import { eventsAmong } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import type { View } from '../history/view.ts'

type Checked = EventOf<'update.checked'>

/** When the machine began this check; undefined: its engine did not say. */
export const checkBegan = (view: View, checked: Checked): number | undefined => beginnings(view).get(checked)

const beginnings = memoised((view): ReadonlyMap<Checked, number | undefined> => {
  const open = new Map<MachineId, number>()
  const all = new Map<Checked, number | undefined>()
  for (const event of eventsAmong(view, 'update.status', 'update.checked')) {
    if (event.kind === 'update.checked') {
      all.set(event, open.get(event.machine))
      open.delete(event.machine)
    } else if (event.status === 'UPDATE_STATUS_CHECKING_FOR_UPDATE') open.set(event.machine, event.at)
  }
  return all
})
