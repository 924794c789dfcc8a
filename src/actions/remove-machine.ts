// A machine is removed from the cluster in good order: it is shut down, and stays off. To lose one without a word is a
// fault, the power cut.

import type { MachineId } from '../history/event.ts'
import { askPowerOff } from '../machine/control.ts'
import { fleetOf, membersOf, type Topology } from '../machine/topology.ts'
import type { Action } from './action.ts'
import { onMachine, type OnMachine } from './on-machine.ts'
import { answerOf } from './operator.ts'

export const removeMachineAction: Action<OnMachine<'remove-machine'>> = {
  ...onMachine(
    'remove-machine',
    'Shuts a machine down in good order, for good. To lose one without a word is a `power-cut` without `forMs`',
    expendable,
  ),
  words: ({ machine }) => `remove ${machine} from the cluster`,
  rare: true,
  aftermath: ({ machine }) => ({ machine, will: 'go down' }),
  *apply({ machine }, { tuning }) {
    return answerOf(yield* askPowerOff(machine, tuning.callTimeoutMs))
  },
}

/** Of the machines that run units those that run no member: a quorum that is gone for good shows nothing more. */
export function expendable(topology: Topology): readonly MachineId[] {
  const members = membersOf(topology)
  const workers = fleetOf(topology).filter((id) => !members.includes(id))
  return workers.length < 2 ? [] : workers
}
