// Real members as a bench on which storms are tried. Closing it closes the members as well.

import type { ClusterBench } from '../src/worlds/contracts/store/storm.ts'
import { EtcdMembers } from './etcd-members.ts'
import { liveStoreBench } from './live-store-bench.ts'

export async function liveClusterBench(electionMs = 1_000): Promise<ClusterBench> {
  const members = await EtcdMembers.start(electionMs)
  return {
    ...liveStoreBench(members),
    electionMs,
    healthy: async () => {
      await Promise.all(members.names.map((name) => members.healthy(name)))
    },
    leader: () => members.leader(),
    strike: async (member, how) => {
      switch (how) {
        case 'paused':
          await members.freeze(member)
          return () => members.thaw(member)
        case 'killed':
          await members.kill(member)
          return () => members.revive(member)
        case 'cut':
          await members.cut(member)
          return () => members.join(member)
      }
    },
  }
}
