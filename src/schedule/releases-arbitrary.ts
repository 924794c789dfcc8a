// Draws releases on their way to the machines: one is published, and soon after it is promoted as far as the machines'
// channels are.

import fc from 'fast-check'
import { drawnBehaviour } from '../actions/publish.ts'
import { setPolicyAction } from '../actions/set-policy.ts'
import { LADDER } from '../actions/versions.ts'
import type { Setting } from '../machine/setting.ts'
import type { Topology } from '../machine/topology.ts'
import { CHANNEL_ORDER } from '../updates/rollout/catalogue.ts'
import type { Step, When } from './schedule.ts'

/** Stands for the next version, which `rising` puts in its place. */
const NEXT = LADDER[LADDER.length - 1] as string

/** How releases do on machines, and how long people wait before each promotion. */
interface Releases {
  readonly behaviours: typeof drawnBehaviour
  readonly waitsMs: fc.Arbitrary<number>
}

const anyReleases = ({ tuning: { bootMs, goodAfterMs, callTimeoutMs } }: Setting): Releases => ({
  behaviours: drawnBehaviour,
  waitsMs: fc.oneof(fc.nat({ max: 2 * callTimeoutMs }), fc.nat({ max: 2 * (bootMs + goodAfterMs) })),
})

/** How a schedule with updates opens: at most four steps, the first of which may be a policy. */
export function firstRelease(setting: Setting, releases = anyReleases(setting)): fc.Arbitrary<readonly Step[]> {
  const { topology, tuning } = setting
  const release = releaseArbitrary(setting, fc.record({ at: fc.nat({ max: tuning.callTimeoutMs }) }), releases)
  const policies = setPolicyAction.arbitrary(setting)
  if (!policies) return release
  const tracks = new Set(topology.machines.flatMap(({ channel }) => channel ?? []))
  return fc
    .record({ release, policy: fc.option(policies, { freq: 2, nil: undefined }), track: fc.constantFrom(...tracks) })
    .map(({ release: steps, policy, track }) => [
      ...addOwnChannels(topology),
      ...(policy ? [{ when: { at: 0 }, ...policy, track }] : []),
      ...steps,
    ])
}

/** At most three steps. */
export function releaseArbitrary(
  setting: Setting,
  instants: fc.Arbitrary<When>,
  { behaviours, waitsMs } = anyReleases(setting),
): fc.Arbitrary<readonly Step[]> {
  const { topology } = setting
  const reach = Math.max(0, ...topology.machines.map(({ channel }) => CHANNEL_ORDER.indexOf(channel ?? '')))
  const further = CHANNEL_ORDER.slice(1, reach + 1)
  return fc
    .record({ instant: instants, behaviour: behaviours, waits: fc.tuple(waitsMs, ...further.map(() => waitsMs)) })
    .map(({ instant, behaviour, waits }) => {
      const bad = behaviour === 'boots' ? {} : { behaviour }
      const steps: Step[] = [{ when: instant, do: 'publish', version: NEXT, channel: 'alpha', ...bad }]
      let when = instant
      for (const [index, channel] of further.entries()) {
        when = delayed(when, waits[index + 1] ?? 0)
        steps.push({ when, do: 'promote', version: NEXT, channel })
      }
      for (const channel of ownChannels(topology))
        steps.push({ when: delayed(instant, waits[0]), do: 'publish', version: NEXT, channel })
      return steps
    })
}

/** A release that is withdrawn when the first machines run it; mostly the one before it is, too, first or last. */
export function recalledArbitrary(setting: Setting, instants: fc.Arbitrary<When>): fc.Arbitrary<readonly Step[]> {
  const { bootMs, goodAfterMs } = setting.tuning
  const delays = fc.nat({ max: 4 * (bootMs + goodAfterMs) })
  const before = fc.record({ release: releaseArbitrary(setting, instants), isFirst: fc.boolean() })
  return fc
    .tuple(releaseArbitrary(setting, instants), delays, fc.option(before, { freq: 3, nil: undefined }))
    .map(([steps, plusMs, also]) => {
      const when = delayed(steps.at(-1)?.when ?? { at: 0 }, plusMs)
      const recalled: Step = { when, do: 'withdraw', version: NEXT }
      if (also === undefined) return [...steps, recalled]
      const other: Step = { when: delayed(when, also.isFirst ? 0 : plusMs), do: 'withdraw', version: BEFORE }
      return [...also.release.map(asBefore), ...steps, ...(also.isFirst ? [other, recalled] : [recalled, other])]
    })
}

/** Stands for the version before the next one. */
const BEFORE = LADDER[LADDER.length - 2] as string

const asBefore = (step: Step): Step =>
  step.do === 'publish' || step.do === 'promote' ? { ...step, version: BEFORE } : step

/** Those that machines follow outside of the order of promotion. */
export const ownChannels = ({ machines }: Topology): readonly string[] => [
  ...new Set(machines.flatMap(({ channel }) => (channel && !CHANNEL_ORDER.includes(channel) ? [channel] : []))),
]

export const addOwnChannels = (topology: Topology): readonly Step[] =>
  ownChannels(topology).map((channel) => ({ when: { at: 0 }, do: 'add-channel', channel }))

export const delayed = (when: When, ms: number): When =>
  'at' in when ? { at: when.at + ms } : { ...when, plusMs: when.plusMs + ms }

/**
 * Joins the groups, and gives releases ascending versions. A step that publishes a version again publishes the same release; any other
 * gets the next version, and what its group does with it afterwards is renamed with it.
 */
export function rising(groups: readonly (readonly Step[])[]): readonly Step[] {
  const published = new Map<string, Step & { readonly do: 'publish' }>()
  return groups.flatMap((steps) => {
    const names = new Map<string, string>()
    return steps.map((step) => {
      if (step.do === 'promote' || step.do === 'withdraw' || step.do === 'mark-floor') {
        return { ...step, version: names.get(step.version) ?? step.version }
      }
      if (step.do !== 'publish') return step
      const before = published.get(names.get(step.version) ?? step.version)
      if (before !== undefined) return { ...before, when: step.when, channel: step.channel }
      const risen = { ...step, version: LADDER[published.size] ?? step.version }
      published.set(risen.version, risen)
      names.set(step.version, risen.version)
      return risen
    })
  })
}
