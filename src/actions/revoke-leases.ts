// The store ends the leases of a machine that is well and keeps them alive: by `etcdctl lease revoke`, or as a leader of etcd does that
// stood still (etcd-io/etcd #15247). The machine hears of it with its next keep-alive, and all others at once. A cut gets there only
// when the machine has long known, and has stopped its units.

import { revokeLeasesOf } from '../fleet/registry/revoke-leases.ts'
import { fleetOf, membersOf, registeredAs, type Topology } from '../machine/topology.ts'
import { noFleetOn, noMembers } from '../steps/missing.ts'
import type { Action } from './action.ts'
import { onMachine, type OnMachine } from './on-machine.ts'

const withLeases = (topology: Topology) => (membersOf(topology).length === 0 ? [] : fleetOf(topology))

export const revokeLeasesAction: Action<OnMachine<'revoke-leases'>> = {
  ...onMachine(
    'revoke-leases',
    "Ends a machine's session in fleet before its time, and its engine's lead if it has that. The machine goes on, and is not told",
    withLeases,
  ),
  words: ({ machine }) => `the store ends the leases of ${machine}`,
  rare: true,
  notApplicable: ({ machine }, topology) => noFleetOn(machine, topology) ?? noMembers(topology),
  *apply({ machine }, { topology }) {
    const revoked = yield* revokeLeasesOf(registeredAs(topology, machine))
    if (revoked.kind !== 'ok') return { outcome: revoked.kind, detail: revoked.reason }
    return revoked.value.length === 0
      ? { outcome: 'fail', detail: `${machine} has none` }
      : { outcome: 'ok', detail: `its ${revoked.value.join(' and its ')}` }
  },
}
