// The etcd member of a machine loses its disk. An operator removes it from the cluster and adds it as a new one, which begins with
// an empty data directory and has everything from the others. They must be a majority, or the store is lost and not one member.

import { revisionNow } from '../machine/store-room.ts'
import { membersOf, type Topology } from '../machine/topology.ts'
import type { Tuning } from '../machine/tuning.ts'
import { now, type Program } from '../runtime/operation.ts'
import { noMemberOn } from '../steps/missing.ts'
import { loseMember, probeMember, replaceMember } from '../worlds/world.ts'
import type { Fault, Observation } from './fault.ts'
import { answersAgain, GRACE_MS, silenced } from './observation.ts'
import { onMachine, type OnMachine } from './on-machine.ts'

export const MEMBER_DISK = 'the disk of a member'

/** Why no member can lose its disk. */
export const tooFew = (topology: Topology): string | undefined =>
  membersOf(topology).length < 3 ? 'the other members are no majority: the store would be lost' : undefined

export const replaceMemberFault: Fault<OnMachine<'replace-member'>> = {
  ...onMachine(
    'replace-member',
    'The member loses its disk, and an operator replaces it by a new one. Those that are left must be a majority',
    (topology) => (tooFew(topology) ? [] : membersOf(topology)),
  ),
  words: ({ machine }) => `lose the disk of etcd on ${machine}, and replace the member after it was gone`,
  notApplicable: ({ machine }, topology) => noMemberOn(machine, topology) ?? tooFew(topology),
  rare: true,
  // two that are lost at once can be a majority
  targets: ({ machine }) => [machine, MEMBER_DISK],
  *apply({ machine }, { tuning }) {
    yield* loseMember(machine)
    const member = `etcd on ${machine}`
    return {
      *begun() {
        return silenced(member, yield* probeMember(machine))
      },
      *mend() {
        yield* replaceMember(machine)
      },
      *ended() {
        return yield* takenIn(member, machine, tuning)
      },
    }
  },
}

/**
 * Waits until the new member answers. For as long as other faults leave no majority to take it in it is still lost, and nothing else
 * may befall it; where that is for good, a storm's length is enough to wait.
 */
export function* takenIn(member: string, machine: string, tuning: Tuning): Program<Observation> {
  const deadline = (yield* now()) + tuning.stormMs
  let patientUntil: number | undefined
  for (;;) {
    const could = (yield* revisionNow()) !== undefined
    // the grace of a busy host is counted here, and only while there is a majority
    const seen = yield* answersAgain(member, () => probeMember(machine), tuning, { graceMs: 0 })
    if (seen.verdict !== 'unseen') return seen
    const hasMajority = could && (yield* revisionNow()) !== undefined
    const at = yield* now()
    patientUntil = hasMajority ? (patientUntil ?? at + GRACE_MS) : undefined
    if (at < (patientUntil ?? deadline)) continue
    return hasMajority ? seen : { verdict: 'inconclusive', evidence: 'there is no majority to take it in' }
  }
}
