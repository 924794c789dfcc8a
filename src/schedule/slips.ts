// Slips of the pen in a schedule that a person wrote: names that lead nowhere, next to one that leads somewhere. A run with one
// would pass without having tried what was meant. What merely leads nowhere is no slip, and the run says so: a find that was made
// small may name a group whose machines it could do without.

import { writtenIn } from '../machine/conf/written.ts'
import { closestName } from '../runtime/meant.ts'
import { groupsOf, type Topology } from '../machine/topology.ts'
import { CHANNEL_ORDER } from '../updates/rollout/catalogue.ts'
import { referencesIn } from './kinds.ts'
import type { Schedule, Step } from './schedule.ts'

/** Each with its place: `steps[0].group: no machine is in "ap", did you mean "app"?` */
export function slipsIn({ topology, steps }: Pick<Schedule, 'topology' | 'steps'>): readonly string[] {
  const offered = steps.flatMap((step) => (step.do === 'publish' || step.do === 'promote' ? [step.channel] : []))
  const followed = [
    ...topology.machines.flatMap(({ channel }) => channel ?? []),
    ...steps.flatMap((step) => (step.do === 'configure' ? (step.channel ?? keyOf(step, 'GROUP')) : undefined) ?? []),
  ]
  const groups = [...groupsOf(topology), ...steps.flatMap((step) => keyOf(step, 'LOCKSMITHD_GROUP') ?? [])]
  return [
    ...(offered.length === 0 ? [] : channelSlips(topology, offered)),
    ...steps.flatMap((step, index) =>
      referencesIn(step).flatMap(({ field, to, name }) => {
        const at = `steps[${index}].${field}`
        return to === 'group'
          ? slip(at, 'no machine is in', name, groups)
          : slip(at, 'no machine follows', name, [...followed, ...CHANNEL_ORDER])
      }),
    ),
  ]
}

/** Machines that follow a channel on which nothing is offered. */
export const channelSlips = ({ machines }: Topology, offered: readonly string[]): readonly string[] =>
  machines.flatMap(({ channel }, index) => {
    const known = [...offered, ...CHANNEL_ORDER]
    const at = `topology.machines[${index}].channel`
    return channel === undefined ? [] : slip(at, 'nothing is ever offered on', channel, known)
  })

function slip(at: string, why: string, name: string, known: readonly string[]): readonly string[] {
  const better = known.includes(name) ? undefined : closestName(name, known)
  return better === undefined ? [] : [`${at}: ${why} "${name}", did you mean "${better}"?`]
}

/** What the text of an update.conf sets the key to. */
const keyOf = (step: Step, key: string): string | undefined =>
  step.do === 'configure' && step.text !== undefined
    ? writtenIn({ name: '', text: step.text }).lines.findLast((line) => line.key === key)?.value
    : undefined
