// What a request to fleet's API does, as a step of a schedule: the other way round than actions/units.ts, which makes the
// request of the step.

import type { ActionStep } from '../../actions/index.ts'
import type { ApiRequest } from '../../fleet/api/message.ts'
import { changesOf, patchMachines } from '../../fleet/api/machine-patch.ts'
import { Refused } from '../../fleet/api/refused.ts'
import { route } from '../../fleet/api/router.ts'
import { parseTarget } from '../../fleet/api/target.ts'
import { putUnit, wishOf } from '../../fleet/api/unit-put.ts'
import { destroy } from '../../fleet/api/units.ts'
import { serialiseUnitFile, roundTripProblem } from '../../fleet/unit-file/serialise.ts'
import type { MachineId } from '../../history/event.ts'
import { registeredAs, type Topology } from '../../machine/topology.ts'
import { parseOrder, ScheduleInvalid } from '../../schedule/codec.ts'
import type { Step } from '../../schedule/schedule.ts'

/** The cluster that is asked, and what was done to it so far. */
export interface Asked {
  readonly topology: Topology
  readonly steps: readonly Step[]
}

/**
 * Undefined: it changes nothing, fleet will refuse it as it stands, or no action says the same.
 * @param through the machine that it is sent to
 */
export function orderOf(request: ApiRequest, through: MachineId, asked: Asked): Step | undefined {
  try {
    const action = actionStepOf(request, through, asked)
    return action && parseOrder(action, asked.topology)
  } catch (error) {
    if (error instanceof Refused || error instanceof ScheduleInvalid) return undefined
    throw error
  }
}

function actionStepOf(request: ApiRequest, through: MachineId, asked: Asked): ActionStep | undefined {
  const { handler, name } = route(request.method, parseTarget(request.target).path)
  if (handler === putUnit) return wanted(request, name, through, asked)
  if (handler === destroy) return { do: 'destroy-unit', machine: through, unit: name }
  if (handler === patchMachines) return changed(request, through, asked)
  return undefined
}

function wanted(request: ApiRequest, name: string, machine: MachineId, { steps }: Asked): ActionStep | undefined {
  const { options, hasFile, desiredState } = wishOf({ request, name })
  const about = { machine, unit: name }
  if (hasFile) {
    if (roundTripProblem(options) !== undefined) return undefined
    const verb = ({ inactive: 'submit-unit', loaded: 'load-unit', launched: 'start-unit' } as const)[
      desiredState ?? 'inactive'
    ]
    return { do: verb, ...about, file: serialiseUnitFile(options) }
  }
  switch (desiredState) {
    case 'launched':
      return { do: 'start-unit', ...about }
    case 'inactive':
      return { do: 'unload-unit', ...about }
    case 'loaded': {
      // one request for both; fleetctl's word for it depends on where the unit comes from
      const last = steps.findLast((step) => 'unit' in step && step.unit === name)
      return { do: last?.do === 'start-unit' ? 'stop-unit' : 'load-unit', ...about }
    }
    case undefined:
      return undefined
  }
}

/** A step changes one thing; several at once, which are done all or none, have none. */
function changed(request: ApiRequest, through: MachineId, { topology }: Asked): ActionStep | undefined {
  const [change, ...more] = changesOf(request)
  if (change === undefined || more.length > 0) return undefined
  const { key, value = null } = change
  const machine = topology.machines.find(({ id }) => registeredAs(topology, id) === change.machine)?.id
  if (machine === undefined) return undefined
  return { do: 'set-metadata', machine, ...(machine !== through && { through }), key, value }
}
