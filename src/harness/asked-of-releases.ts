// What the steps of operators ask of the catalogue of releases, as promises about it need to know: whether it shows that a step
// was done, and whether it gives a reason to refuse it. The judge's own reading, not the update server's.

import type { AskedOfReleases } from '../invariants/history/expected.ts'
import { CHANNEL_ORDER, channelOf, groupAsked, groupOf, mayOffer, packageOf } from '../invariants/rules/catalogue.ts'
import { newer } from '../invariants/updates/releases.ts'
import { SUBJECT } from '../invariants/updates/unasked-changes.ts'
import type { Step } from '../schedule/schedule.ts'
import type { Catalogue } from '../updates/rollout/catalogue.ts'
import type { Policy } from '../updates/rollout/policy.ts'

/**
 * Undefined: the step is not about releases.
 * @param steps all of its schedule
 */
export function askedOfReleases(step: Step, steps: readonly Step[]): AskedOfReleases | undefined {
  switch (step.do) {
    case 'publish': {
      const { version, channel, behaviour } = step
      return {
        about: [SUBJECT.offer(version, channel)],
        isDone: (catalogue) => hasStood(catalogue, version, channel),
        isDoneAtFirst: (catalogue) =>
          hasStood(catalogue, version, channel) && !packageOf(catalogue, version)?.withdrawn,
        isInOrder: (catalogue) =>
          CHANNEL_ORDER.indexOf(channel) <= 0 &&
          isTakenBy(catalogue, version, channel, behaviour !== 'unsigned') &&
          catalogue.packages.every((each) => newer(version, each.version)),
        isInOrderByOurRules(catalogue) {
          const release = packageOf(catalogue, version)
          const isSameBuild = (other: Step): boolean =>
            other.do !== 'publish' || other.version !== version || other.behaviour === behaviour
          const fits = release
            ? mayOffer(release, channel) && steps.every(isSameBuild)
            : catalogue.packages.every((each) => newer(version, each.version) || newer(each.version, version))
          return (
            fits &&
            CHANNEL_ORDER.indexOf(channel) <= 0 &&
            (pointsAt(catalogue, channel, version) || isTakenBy(catalogue, version, channel, behaviour !== 'unsigned'))
          )
        },
      }
    }
    case 'promote': {
      const { version, channel } = step
      return {
        about: [SUBJECT.offer(version, channel)],
        isDone: (catalogue) => hasStood(catalogue, version, channel),
        isDoneAtFirst: (catalogue) => pointsAt(catalogue, channel, version),
        isInOrder: (catalogue) =>
          CHANNEL_ORDER.indexOf(channel) > 0 &&
          catalogue.packages.every(({ floor }) => floor === undefined) &&
          mayPromote(catalogue, version, channel),
        isInOrderByOurRules: (catalogue) =>
          pointsAt(catalogue, channel, version) || mayPromote(catalogue, version, channel),
      }
    }
    case 'withdraw': {
      const { version } = step
      return {
        about: [SUBJECT.withdrawal(version)],
        isDone: (catalogue) => packageOf(catalogue, version)?.withdrawn === true,
        isInOrder: (catalogue) => packageOf(catalogue, version) !== undefined,
      }
    }
    case 'blacklist': {
      const { version, channels } = step
      return {
        about: [SUBJECT.blacklist(version)],
        isDone: (catalogue) => isSameSet(packageOf(catalogue, version)?.blacklistedChannels ?? [], channels),
        isInOrder: mayBeRefused,
        isInOrderByOurRules(catalogue) {
          const release = packageOf(catalogue, version)
          const needsIt = (channel: string): boolean =>
            release?.floor === undefined ? pointsAt(catalogue, channel, version) : hasStood(catalogue, version, channel)
          return release !== undefined && channels.every((each) => channelOf(catalogue, each) && !needsIt(each))
        },
      }
    }
    case 'mark-floor': {
      const { version } = step
      return {
        about: [SUBJECT.floor(version)],
        isDone(catalogue) {
          const release = packageOf(catalogue, version)
          return release?.floor !== undefined || release?.withdrawn === true // nobody can pass through that
        },
        isInOrder: mayBeRefused,
        isInOrderByOurRules(catalogue) {
          const release = packageOf(catalogue, version)
          if (release === undefined || release.withdrawn || !isReadable(step.reason)) return false
          return !release.blacklistedChannels?.some((channel) => hasStood(catalogue, version, channel))
        },
      }
    }
    case 'set-policy': {
      const { track, policy } = step
      return {
        about: Object.keys(policy).map((field) => SUBJECT.policy(field, track)),
        isDone: (catalogue) => isInForce(policy, groupAsked(catalogue, track)?.policy),
        isDoneAtFirst: (catalogue) =>
          policy.updatesEnabled !== true || groupAsked(catalogue, track)?.policy.updatesEnabled === true,
        // office hours may lack their time zone, and not every update server can require signatures
        isInOrder: (catalogue) =>
          groupAsked(catalogue, track) !== undefined &&
          (policy.officeHours !== true || (policy.timeZone ?? '') !== '') &&
          policy.timeZone !== '' &&
          policy.requireSignature !== true,
      }
    }
    case 'add-channel': {
      const { channel } = step
      return {
        about: [SUBJECT.channel(channel)],
        isDone: (catalogue) => channelOf(catalogue, channel) !== undefined && groupOf(catalogue, channel) !== undefined,
        isInOrder: (catalogue) => groupAsked(catalogue, channel) === undefined,
      }
    }
    default:
      return undefined
  }
}

/** Not every update server knows of blacklists and floors. */
const mayBeRefused = (): boolean => false

/** A reason is sent to machines, in XML. */
const isReadable = (text: string): boolean => text.trim() !== '' && !/\p{C}/u.test(text)

const isSameSet = (some: readonly string[], others: readonly string[]): boolean =>
  some.every((each) => others.includes(each)) && others.every((each) => some.includes(each))

const hasStood = (catalogue: Catalogue, version: string, channel: string): boolean =>
  channelOf(catalogue, channel)?.stood.includes(version) === true

const pointsAt = (catalogue: Catalogue, channel: string, version: string): boolean =>
  channelOf(catalogue, channel)?.version === version

/** It has stood on the channel before, where there is one, and every floor below it on this one. */
function mayPromote(catalogue: Catalogue, version: string, channel: string): boolean {
  const [release, before] = [packageOf(catalogue, version), CHANNEL_ORDER[CHANNEL_ORDER.indexOf(channel) - 1]]
  const floors = catalogue.packages.filter((each) => each.floor !== undefined && newer(version, each.version))
  return (
    release !== undefined &&
    mayOffer(release, channel) &&
    isTakenBy(catalogue, version, channel, release.signature !== undefined) &&
    (before === undefined || hasStood(catalogue, version, before)) &&
    floors.every((floor) => !mayOffer(floor, channel) || hasStood(catalogue, floor.version, channel))
  )
}

/** The channel is there, points at nothing newer, and requires no signature that the release lacks. */
function isTakenBy(catalogue: Catalogue, version: string, channel: string, isSigned: boolean): boolean {
  const target = channelOf(catalogue, channel)
  const isStrict = catalogue.groups.some((each) => each.channel === channel && each.policy.requireSignature === true)
  if (target === undefined || (isStrict && !isSigned)) return false
  return target.version === null || newer(version, target.version)
}

/** A group whose updates were enabled may be stopped by what its machines go through. */
const isInForce = (asked: Partial<Policy>, policy: Policy | undefined): boolean =>
  policy !== undefined &&
  Object.entries(asked).every(
    ([field, value]) => (field === 'updatesEnabled' && value === true) || policy[field as keyof Policy] === value,
  )
