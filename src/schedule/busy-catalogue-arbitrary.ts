// Draws a day in the life of whoever manages releases: a dozen requests about three or four of them, most of which make sense after those
// before. Elsewhere every release takes the straight way to stable; here one is left behind on alpha, made a floor after the next has passed
// it, or barred once it was overtaken. Mostly one machine misses all that, and is then given what the catalogue has come to.

import fc from 'fast-check'
import { mostlyInstalled, type Publish } from '../actions/publish.ts'
import { LADDER } from '../actions/versions.ts'
import type { Setting } from '../machine/setting.ts'
import { updatersOf } from '../machine/topology.ts'
import { turnMs } from '../machine/tuning.ts'
import { CHANNEL_ORDER } from '../updates/rollout/catalogue.ts'
import { addOwnChannels, ownChannels } from './releases-arbitrary.ts'
import type { Operation, Step, When } from './schedule.ts'

const MOST_RELEASES = 4

const VERBS = [
  ...(['publish', 'publish', 'publish', 'promote', 'promote', 'promote', 'promote', 'promote'] as const),
  ...(['mark-floor', 'mark-floor', 'blacklist', 'blacklist', 'withdraw'] as const),
  // These go by no rule: a pipeline runs twice, perhaps with another build, or somebody points any channel at any release.
  ...(['publish again', 'point', 'point'] as const),
]

interface Move {
  readonly verb: (typeof VERBS)[number]
  /** Which release, of those that it can be about. */
  readonly which: number
  /** Which channel, where it may be any. */
  readonly where: number
  readonly behaviour: NonNullable<Publish['behaviour']>
  /** After the one before. */
  readonly waitMs: number
}

/** Undefined: nobody updates itself. */
export function busyCatalogue({ topology, tuning }: Setting): fc.Arbitrary<readonly Step[]> | undefined {
  const machines = updatersOf(topology)
  if (machines.length === 0) return undefined
  const promptMs = Math.ceil(tuning.callTimeoutMs / 10)
  const move = fc.record({
    verb: fc.constantFrom(...VERBS),
    which: fc.nat({ max: 11 }),
    where: fc.nat({ max: 11 }),
    behaviour: mostlyInstalled,
    waitMs: fc.oneof({ weight: 5, arbitrary: fc.constant(promptMs) }, fc.nat({ max: Math.ceil(turnMs(tuning) / 4) })),
  })
  const away = fc.record({ machine: fc.constantFrom(...machines), isGranted: fc.boolean() })
  return fc
    .noBias(fc.tuple(fc.array(move, { minLength: 5, maxLength: 16, size: 'max' }), fc.option(away, { freq: 4 })))
    .map(([moves, gone]) => {
      const steps = [...addOwnChannels(topology), ...requestsOf(moves, ownChannels(topology), promptMs)]
      if (gone === null) return steps
      const { machine, isGranted } = gone
      const when: When = isGranted ? { on: 'rollout.granted', machine, plusMs: 0 } : { at: 0 }
      const forMs = moves.reduce((sum, { waitMs }) => sum + waitMs, tuning.callTimeoutMs)
      return [...steps, { when, do: 'power-cut', machine, forMs }]
    })
}

/** A release, and the furthest channel that it was promoted to, as a place in their order. */
interface Release {
  readonly version: string
  place: number
}

/** @param own channels outside of the order of promotion, which may go back as well as forth */
function requestsOf(moves: readonly Move[], own: readonly string[], promptMs: number): readonly Step[] {
  const releases: Release[] = []
  let at = 0
  const steps = moves.flatMap((move): readonly Step[] => {
    const request = requestOf(releases.length === 0 ? { ...move, verb: 'publish' } : move, releases, own)
    return request ? [{ when: { at: (at += move.waitMs) }, ...request }] : []
  })
  // in the end the newest goes all the way, so that every machine is given something
  const { version = '', place = 0 } = releases.at(-1) ?? {}
  const rest = [...CHANNEL_ORDER.slice(place + 1), ...own]
  return [
    ...steps,
    ...rest.map((channel): Step => ({ when: { at: (at += promptMs) }, do: 'promote', version, channel })),
  ]
}

/** Undefined: there is no release to which it can be done. @param releases are changed as the request would change them */
function requestOf(move: Move, releases: Release[], own: readonly string[]): Operation | undefined {
  const { verb, which, where, behaviour } = move
  const built = { channel: 'alpha', ...(behaviour !== 'boots' && { behaviour }) }
  if (verb === 'publish') {
    const version = LADDER[releases.length]
    if (version === undefined || releases.length === MOST_RELEASES) return undefined
    releases.push({ version, place: 0 })
    return { do: verb, version, ...built }
  }
  const open = verb === 'promote' ? releases.filter(({ place }) => place + 1 < CHANNEL_ORDER.length) : releases
  const release = open[which % open.length]
  if (release === undefined) return undefined
  const { version } = release
  if (verb === 'publish again') return { do: 'publish', version, ...built }
  if (verb === 'point') {
    const channels = own.length > 0 ? own : CHANNEL_ORDER
    return { do: 'promote', version, channel: channels[where % channels.length] ?? '' }
  }
  if (verb === 'promote') return { do: verb, version, channel: CHANNEL_ORDER[++release.place] ?? '' }
  if (verb === 'mark-floor') return { do: verb, version, reason: 'it changes the format of a file' }
  if (verb === 'withdraw') return { do: verb, version }
  // a channel that points at it refuses, so mostly it is barred from those that a newer one has reached
  const passed = Math.max(-1, ...releases.slice(releases.indexOf(release) + 1).map(({ place }) => place))
  return { do: verb, version, channels: CHANNEL_ORDER.filter((_, place) => place <= passed || place > release.place) }
}
