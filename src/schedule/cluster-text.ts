// The text of a new cluster's file, with comments that say what else it may hold.

import type { Strategy } from '../machine/topology.ts'

export interface ClusterText {
  readonly members: string
  readonly workers: string
  /** Empty: at any time. */
  readonly window: string
  readonly boot: string
  /** False: the machines do not update. */
  readonly channel?: string | false
  readonly strategy?: Strategy
  readonly timeZone?: string
  /** The members of etcd are configured as the others are. */
  readonly membersAlike?: true
}

/** `false` is a setting, and an empty text is none. */
const isSet = (value: string | false | undefined): boolean => value !== undefined && value !== ''

export function clusterText(cluster: ClusterText): string {
  const { members, workers, window, boot, channel, strategy, timeZone, membersAlike } = cluster
  /** A line that is in force, or one that shows how it would be. */
  const field = (name: string, value: string | false | undefined, example: string, says: string): string => {
    const line = isSet(value) ? `${name}: ${JSON.stringify(value)}` : `# ${name}: ${example}`
    return `    ${line.padEnd(34)} # ${says}`
  }
  const set = Object.entries({ window, timeZone, channel, strategy }).flatMap(([name, value]) =>
    isSet(value) ? `\n    ${name}: ${JSON.stringify(value)}` : [],
  )
  return `# yaml-language-server: $schema=./node_modules/seatrial/schemas/cluster.json
# A cluster, as seatrial takes it. An editor that knows the schema above completes and checks it.
seatrial: cluster
version: 1

boot: ${boot}

# Machines of a group take turns to reboot.
groups:
  etcd:${membersAlike ? `\n    machines: ${members}${set.join('')}` : ` ${members}`}
  app:
    machines: ${workers}
${field('max', undefined, '2', 'how many may reboot at once; absent: one')}
${field('window', window, '"Sat 22:30 90m"', 'when they may reboot; absent: at any time')}
${field('timeZone', timeZone, 'Europe/Berlin', 'what their clocks show; absent: UTC')}
${field('channel', channel, 'beta', 'where updates come from; absent: stable')}
${field('strategy', strategy, 'fleetlock', 'absent: etcd-lock, one after the other')}
`
}
