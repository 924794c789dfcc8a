// The disk under an etcd member takes what is written to it, and does not say that it has it: each fsync hangs. The member hears no
// peer and commits nothing meanwhile, and a leader loses its place without knowing (etcd issue 15247). It still reads to its
// clients what it had, and what they have asked of it is done once the disk goes on.

import { revisionNow } from '../machine/store-room.ts'
import { majorityOf, membersOf, type Topology } from '../machine/topology.ts'
import type { Program } from '../runtime/operation.ts'
import { noMemberOn } from '../steps/missing.ts'
import { type Probe, probeMember, resumeFsync, stallFsync } from '../worlds/world.ts'
import type { Fault, Observation } from './fault.ts'
import { MEMBER_LINKS } from './isolate-member.ts'
import { answering, silenced, untilSeen } from './observation.ts'
import { onMachine, type OnMachine } from './on-machine.ts'

export const stallFsyncFault: Fault<OnMachine<'stall-fsync'>> = {
  ...onMachine(
    'stall-fsync',
    'The disk under the member takes writes and confirms none. In the simulation only',
    membersOf,
  ),
  words: ({ machine }) => `stall the disk under etcd on ${machine}`,
  notApplicable: ({ machine }, topology) => noMemberOn(machine, topology),
  rare: true,
  // a member that is cut from its peers has nothing confirmed either
  targets: ({ machine }) => [machine, MEMBER_LINKS],
  *apply({ machine }, { topology, tuning }) {
    const cannot = yield* stallFsync(machine)
    if (cannot !== undefined) return cannot
    return {
      *begun() {
        return observed(machine, yield* probeStalled(machine, topology), silenced)
      },
      *mend() {
        yield* resumeFsync(machine)
      },
      *ended() {
        return yield* untilSeen(tuning, () => resumed(machine, topology))
      },
    }
  },
}

/** `no-majority`: it does not answer, and nor does any other. */
type Confirming = Probe | 'no-majority'

/** Does the member answer what it needs the others for? */
function* probeConfirmed(machine: string, topology: Topology): Program<Confirming> {
  if ((yield* probeMember(machine)) === 'down') return 'down'
  if ((yield* revisionNow(machine)) !== undefined) return 'answers'
  for (const other of membersOf(topology)) {
    if (other !== machine && (yield* revisionNow(other)) !== undefined) return 'silent'
  }
  return 'no-majority'
}

/** During the fault: where all the others are too few for a majority, and none of them is away, it is the stall that silences them too. */
function* probeStalled(machine: string, topology: Topology): Program<Confirming> {
  const seen = yield* probeConfirmed(machine, topology)
  const others = membersOf(topology).filter((member) => member !== machine)
  if (seen !== 'no-majority' || others.length >= majorityOf(others.length + 1)) return seen
  for (const other of others) if ((yield* probeMember(other)) !== 'answers') return seen
  return 'silent'
}

/** After the fault: if there was no majority when the member was asked, and one when the others were, it is asked once more. */
function* probeAgain(machine: string, topology: Topology): Program<Confirming> {
  const seen = yield* probeConfirmed(machine, topology)
  return seen === 'silent' && (yield* revisionNow(machine)) !== undefined ? 'answers' : seen
}

/** @param shows what a probe means, now that the fault has begun or ended */
function observed(machine: string, seen: Confirming, shows: (what: string, probe: Probe) => Observation): Observation {
  const member = `etcd on ${machine}`
  if (seen === 'no-majority') {
    return { verdict: 'inconclusive', evidence: `${member} confirms no read, but the store has no majority that would` }
  }
  return shows(seen === 'down' ? member : `a read that ${member} must have confirmed`, seen)
}

function* resumed(machine: string, topology: Topology): Program<Observation> {
  return observed(machine, yield* probeAgain(machine, topology), answering)
}
