// What the world hears of the simulated cluster. Who leads and whether there is a quorum is told only when it changes.

import type { WatchEvent } from '../../../store/contract.ts'
import type { Node } from '../network.ts'
import type { Health, Member } from './member.ts'

/** Is told what happens, at once and in order. It must not call back into the cluster. */
export interface ClusterObserver {
  /** @param by the client that asked for it; undefined: the cluster itself */
  committed(revision: number, events: readonly WatchEvent[], by: Node | undefined): void
  /** The leader that can commit: undefined from the moment that it cannot any more. */
  leaderChanged(leader: string | undefined, term: number): void
  /** @param alone it runs, but does not hear the leader that the others have */
  memberChanged(member: string, health: Health, alone: boolean): void
  quorumChanged(has: boolean): void
}

export interface Standing {
  /** The one that can commit. */
  readonly leader: Member | undefined
  readonly term: number
  readonly quorum: boolean
}

/** Tells what differs between the two. @returns whether the leader is another one, or the same in another term */
export function tellChanges(
  observer: ClusterObserver,
  members: readonly Member[],
  before: Standing,
  { leader, term, quorum }: Standing,
): boolean {
  if (quorum !== before.quorum) observer.quorumChanged(quorum)
  if (leader) tellWhoIsAlone(observer, members, leader)
  if (leader === before.leader && (leader === undefined || term === before.term)) return false
  observer.leaderChanged(leader?.name, term)
  return true
}

function tellWhoIsAlone(observer: ClusterObserver, members: readonly Member[], leader: Member): void {
  for (const member of members) {
    const alone = member !== leader && !member.connected
    if (!member.running || alone === member.alone) continue
    member.alone = alone
    observer.memberChanged(member.name, member.health, alone)
  }
}
