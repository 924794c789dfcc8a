// Slips of the pen in a schedule that a person wrote: names that lead nowhere, next to one that leads somewhere. A run with one
// would pass without having tried what was meant. What merely leads nowhere is no slip, and the run says so: a find that was made
// small may name a group whose machines it could do without.

import { OWN_CHANNEL } from '../actions/versions.ts'
import { writtenIn } from '../machine/conf/written.ts'
import { closestName } from '../runtime/meant.ts'
import { groupsOf, type Topology } from '../machine/topology.ts'
import { CHANNEL_ORDER } from '../updates/rollout/catalogue.ts'
import { referencesIn } from './kinds.ts'
import type { Schedule, Step } from './schedule.ts'
import { unservedGroups } from './zincati-steps.ts'

type Written = Pick<Schedule, 'topology' | 'steps'>

/** Each with its place: `steps[0].group: no machine is in "ap", did you mean "app"?` */
export function slipsIn({ topology, steps }: Written): readonly string[] {
  const offered = offeredBy(steps)
  return [
    ...(offered.length === 0 ? [] : channelSlips(topology, offered)),
    ...configuredSlips({ topology, steps }, CHANNEL_ORDER),
    ...slipsOfSteps({ topology, steps }, () => true),
    ...unservedGroups({ topology, steps }),
  ]
}

/** Groups and channels that some of the steps name. */
export function slipsOfSteps({ topology, steps }: Written, isAmong: (step: Step) => boolean): readonly string[] {
  const followed = [...deliveredWith(topology), ...steps.flatMap((step) => channelOf(step) ?? [])]
  const groups = [...groupsOf(topology), ...steps.flatMap((step) => keyOf(step, 'LOCKSMITHD_GROUP') ?? [])]
  return steps.flatMap((step, index) =>
    (isAmong(step) ? referencesIn(step) : []).flatMap(({ field, to, name }) => {
      const at = `steps[${index}].${field}`
      return to === 'group'
        ? slip(at, 'no machine is in', name, groups)
        : slip(at, 'no machine follows', name, [...followed, ...CHANNEL_ORDER])
    }),
  )
}

/** Machines that follow a channel on which nothing is offered. */
export const channelSlips = ({ machines }: Topology, offered: readonly string[]): readonly string[] =>
  machines.flatMap(({ channel }, index) => {
    const known = [...offered, ...CHANNEL_ORDER]
    const at = `topology.machines[${index}].channel`
    return channel === undefined ? [] : slip(at, 'nothing is ever offered on', channel, known)
  })

/**
 * Configured channels next to one of one's own. These may be meant: `canary-b` beside `canary-a`, in a find that could do without
 * its release, or in a cluster worked by hand where that is yet to come.
 */
export const doubtfulChannels = (written: Written): readonly string[] =>
  configuredSlips(written, offeredBy(written.steps))

/** Steps that have a machine follow a channel on which nothing is offered, next to one of those that may be meant. */
function configuredSlips({ topology, steps }: Written, meant: readonly string[]): readonly string[] {
  const offered = offeredBy(steps)
  if (offered.length === 0) return []
  const known = new Set([...offered, ...CHANNEL_ORDER, ...deliveredWith(topology)])
  return steps.flatMap((step, index) => {
    const channel = channelOf(step)
    if (channel === undefined || known.has(channel)) return []
    const field = 'text' in step && step.text !== undefined ? 'text' : 'channel'
    return slip(`steps[${index}].${field}`, 'nothing is ever offered on', channel, meant)
  })
}

const offeredBy = (steps: readonly Step[]): readonly string[] =>
  steps.flatMap((step) => (step.do === 'publish' || step.do === 'promote' ? [step.channel] : []))

const deliveredWith = ({ machines }: Topology): readonly string[] => machines.flatMap(({ channel }) => channel ?? [])

const channelOf = (step: Step): string | undefined =>
  step.do === 'configure' ? (step.channel ?? keyOf(step, 'GROUP')) : undefined

function slip(at: string, why: string, name: string, known: readonly string[]): readonly string[] {
  // a hunt draws that channel on any cluster, however like it the cluster's own are
  const better = name === OWN_CHANNEL || known.includes(name) ? undefined : closestName(name, known)
  return better === undefined ? [] : [`${at}: ${why} "${name}", did you mean "${better}"?`]
}

/** What the text of an update.conf sets the key to. */
const keyOf = (step: Step, key: string): string | undefined =>
  step.do === 'configure' && step.text !== undefined
    ? writtenIn({ name: '', text: step.text }).lines.findLast((line) => line.key === key)?.value
    : undefined
