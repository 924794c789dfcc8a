// A timer, a path or a socket whose service is on another machine, or nowhere. systemd refuses to start it and it stays inactive; the
// simulation lets it wait, for nothing. Source: systemd, unit_test_trigger_loaded and socket_start.

import { isOnEveryMachine } from '../../fleet/manager/read/machine-units.ts'
import { Settings } from '../../fleet/manager/read/settings.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { View } from '../history/view.ts'
import { triggeredBy } from '../rules/ties.ts'
import { lastStates, placeOf } from './by-subject.ts'

/** As the half of a sentence that follows its name; undefined: it has its service, or needs none. */
export function loneTrigger(view: View, unit: Unit): string | undefined {
  const service = triggeredBy(unit)
  if (service === undefined || isOnEveryMachine(service) || acceptsItself(unit)) return undefined
  // an image of one's own may bring any unit
  if (view.topology.machines.some(({ image }) => image !== undefined)) return undefined
  const shown = lastStates(view)
  const lone = [...shown.values()].find(
    ({ unit: name, machine, load }) =>
      name === unit.name && load === 'loaded' && !shown.has(placeOf({ unit: service, machine })),
  )
  return lone && `has nothing to start on ${lone.machine}: ${service} is not there (MachineOf= keeps the two together)`
}

/** Such a socket listens without a service, and makes an instance for each connection. */
const acceptsItself = ({ options }: Unit): boolean => new Settings(options).flag('Socket', 'Accept') === true
