import { majorityOf, membersOf } from '../../machine/topology.ts'
import { type Invariant, each } from '../invariant.ts'
import { evidenceOf, sinceWhen, underWay } from './overlap.ts'

/** Members that a fault took down are not counted: the promise is about what the system does to itself. */
export const etcdQuorum: Invariant = {
  id: 'etcd-quorum',
  promise: 'Voluntary reboots alone never take the etcd cluster below a majority.',
  nature: 'safety',
  cases: 'reboot',
  judge(view) {
    const members = membersOf(view.topology)
    const reboots = view.reboots.filter(({ machine }) => members.includes(machine))
    return each(reboots, (reboot) => {
      const down = underWay(view, reboot).filter((other) => members.includes(other.machine))
      if (members.length - down.length >= majorityOf(members.length)) return undefined
      const groups = [...new Set(down.map(({ group }) => group || 'the default one'))].toSorted()
      const apart =
        groups.length === 1 ? '' : ` Their reboot groups (${groups.join(', ')}) each have a lock of their own.`
      return {
        says: `Voluntary reboots left ${members.length - down.length} of ${members.length} etcd members, below the majority of ${majorityOf(members.length)}: ${sinceWhen(down)}.${apart}`,
        at: reboot.started.at,
        events: evidenceOf(view, down),
      }
    })
  },
}
