// An operator frees the slot of a machine (`locksmithctl unlock`), rightly or not: people do it while the machine is in
// the middle of its reboot.

import { unlock } from '../locksmith/lock.ts'
import { membersOf } from '../machine/topology.ts'
import type { Action } from './action.ts'
import { onMachine, type OnMachine } from './on-machine.ts'
import { insist } from './operator.ts'

export const unlockAction: Action<OnMachine<'unlock'>> = {
  // without a store there is no lock
  ...onMachine('unlock', "Frees the machine's slot of the reboot lock", (topology) =>
    membersOf(topology).length === 0 ? [] : topology.machines.map(({ id }) => id),
  ),
  words: ({ machine }) => `operator unlocks ${machine}`,
  apply: ({ machine }, { topology, tuning }) => {
    const group = topology.machines.find((spec) => spec.id === machine)?.group ?? ''
    return insist(() => unlock(group, machine), tuning, `nothing to free: ${machine} holds no slot`)
  },
}
