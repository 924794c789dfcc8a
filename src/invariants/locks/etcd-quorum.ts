import { majorityOf, membersOf } from '../../machine/topology.ts'
import type { Reboot } from '../history/view.ts'
import { type Invariant, each } from '../invariant.ts'
import { evidenceOf, needsLock, sinceWhen, underWay } from './overlap.ts'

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
      return {
        says: `Voluntary reboots left ${members.length - down.length} of ${members.length} etcd members, below the majority of ${majorityOf(members.length)}: ${sinceWhen(down)}.${causeOf(down)}`,
        at: reboot.started.at,
        events: evidenceOf(view, down),
      }
    })
  },
}

/** Why no lock kept them apart. Nothing where they share one, or a single member is too many to lose. */
function causeOf(down: readonly Reboot[]): string {
  if (down.length === 1) return ''
  const free = down.filter(({ started }) => started.strategy === 'reboot').map(({ machine }) => machine)
  const groups = [...new Set(down.filter(needsLock).map(({ group }) => group || 'the default one'))].toSorted()
  const take = free.length === 1 ? 'takes' : 'take'
  const whose = free.length === 0 ? 'Their' : "The others'"
  return [
    free.length === 0 ? '' : ` With the strategy reboot, ${free.join(' and ')} ${take} no lock.`,
    groups.length < 2 ? '' : ` ${whose} reboot groups (${groups.join(', ')}) each have a lock of their own.`,
  ].join('')
}
