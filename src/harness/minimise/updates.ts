// What minimising does about updates: machines that are all alike, and no updates at all where none are needed.

import { LADDER } from '../../actions/versions.ts'
import { hasUpdates, type MachineSpec } from '../../machine/topology.ts'
import { notApplicable } from '../../schedule/kinds.ts'
import { compareVersions } from '../../updates/version.ts'
import type { Step } from '../../schedule/schedule.ts'
import { following, withOne } from './cluster.ts'
import type { Search } from './search.ts'

/** The lowest versions that people publish, in the same order. */
export function plainVersions(search: Search): void {
  const { best } = search
  const versions = [...new Set(best.steps.flatMap((step) => ('version' in step ? [step.version] : [])))]
  const places = new Map(versions.toSorted(compareVersions).map((version, index) => [version, LADDER[index]]))
  const steps = best.steps.map((step) =>
    'version' in step ? { ...step, version: places.get(step.version) ?? step.version } : step,
  )
  search.try({ ...best, steps })
}

/** The plainest first: nothing needs to be promoted to alpha. */
const PLAIN_CHANNELS = ['alpha', 'stable']

/** Machines follow alpha, and a release is published there when it would have reached them: nobody has to promote it. */
export function withoutPromotions(search: Search): void {
  const { best } = search
  const { steps, topology } = best
  if (!hasUpdates(topology)) return
  const reached = new Map(steps.flatMap((step) => (step.do === 'promote' ? [[step.version, step.when] as const] : [])))
  const others = steps.flatMap((step): readonly Step[] => {
    if (step.do === 'promote') return []
    if (step.do === 'set-policy') return [{ ...step, track: 'alpha' }]
    if (step.do === 'configure' && step.channel !== undefined) return [{ ...step, channel: 'alpha' }]
    return step.do === 'publish'
      ? [{ ...step, when: reached.get(step.version) ?? step.when, channel: 'alpha' }]
      : [step]
  })
  search.try({ ...best, topology: following(topology, () => 'alpha'), steps: others })
}

/** Where it takes a promotion, one may do: what happened on stable happens on beta. */
export function onePromotion(search: Search): void {
  const { best } = search
  if (!best.steps.some((step) => step.do === 'promote' && step.channel === 'stable')) return
  const earlier = (channel: string): string => (channel === 'stable' ? 'beta' : channel)
  const steps = best.steps.flatMap((step): readonly Step[] => {
    if (step.do === 'promote') return step.channel === 'beta' ? [] : [{ ...step, channel: earlier(step.channel) }]
    if (step.do === 'set-policy') return [{ ...step, track: earlier(step.track) }]
    if (step.do === 'blacklist') return [{ ...step, channels: [...new Set(step.channels.map(earlier))] }]
    return step.do === 'configure' && step.channel ? [{ ...step, channel: earlier(step.channel) }] : [step]
  })
  search.try({ ...best, topology: following(best.topology, earlier), steps })
}

/** A machine has from the beginning what a step configures. */
export function configuredAlready(search: Search): void {
  for (const step of search.best.steps) {
    const { steps, topology } = search.best
    if (step.do !== 'configure' || step.text !== undefined || !steps.includes(step)) continue
    const { channel, strategy, window } = step
    const settings = { ...(channel && { channel }), ...(strategy && { strategy }), ...(window && { window }) }
    const configured = withOne(topology.machines, step.machine, (each) => ({ ...each, ...settings }))
    search.try({ ...search.best, topology: configured, steps: steps.filter((each) => each !== step) })
  }
}

/** No machine updates itself, or else all that do have the same channel. */
export function plainChannels(search: Search): void {
  const { best } = search
  const { topology } = best
  if (!hasUpdates(topology)) return
  const still = { machines: topology.machines.map(({ channel: _, ...machine }): MachineSpec => machine) }
  const { updates: _, ...tuning } = best.tuning
  const steps = best.steps.filter((step) => notApplicable(step, still) === undefined)
  if (search.try({ ...best, topology: still, tuning, steps })) return
  for (const channel of PLAIN_CHANNELS) {
    const alike = following(topology, () => channel)
    if (JSON.stringify(alike.machines) === JSON.stringify(topology.machines)) return
    if (search.try({ ...best, topology: alike })) return
  }
}
