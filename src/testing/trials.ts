// Hunts, trials and judgements as the package hands them out. What is misspelt would be left out, and the answer be that all holds.
// They look at what they are given once: the trials of a hunt are the plain ones.

import { hunt as plainHunt, type HuntOptions as PlainHuntOptions } from '../harness/hunt.ts'
import { judge as plainJudge, type OwnPromises } from '../harness/judge.ts'
import { checkedPieces } from '../harness/own/pieces.ts'
import { mistakeIn } from '../harness/own/platform.ts'
import { checkedPromises, noSuchPromise } from '../harness/own/promises.ts'
import {
  runTrial as plainTrial,
  runTrialNow as plainTrialNow,
  type TrialOptions,
  type Tried,
} from '../harness/trial.ts'
import type { Platform } from '../machine/platform.ts'
import { fields, FUNCTION, NUMBER, optional, refuse } from '../runtime/shapes.ts'
import { SCHEDULE_OPTIONS } from '../schedule/arbitrary.ts'
import type { OwnKinds } from '../schedule/own-kinds.ts'
import type { Schedule } from '../schedule/schedule.ts'
import type { InstantWorld, World } from '../worlds/world.ts'
import { asPlain, DRAWING, OF_KINDS, refuseSlips, type ScheduleOptions, SOUGHT, takeKinds } from './drawing.ts'
import { filesNamed } from './kept-schedule.ts'
import { warnBelow } from './warnings.ts'

export interface HuntOptions extends Omit<PlainHuntOptions, keyof ScheduleOptions>, ScheduleOptions {}

export const judge: typeof plainJudge = (tried, events, own) => plainJudge(tried, events, checked(own ?? {}, OF_JUDGE))

export async function runTrial(
  world: World,
  schedule: Schedule,
  platform: Platform,
  options?: TrialOptions & OwnKinds,
): Promise<Tried> {
  const own = checked(options ?? {}, OF_TRIAL)
  takeKinds(own, runTrial)
  warnBelow(runTrial, filesNamed(schedule))
  return await plainTrial(world, schedule, checkedPlatform(platform), own)
}

export function runTrialNow(
  world: InstantWorld,
  schedule: Schedule,
  platform: Platform,
  options: OwnPromises & OwnKinds = {},
): Tried {
  const own = checked(options, OF_JUDGE)
  takeKinds(own, runTrialNow)
  warnBelow(runTrialNow, filesNamed(schedule))
  return plainTrialNow(world, schedule, checkedPlatform(platform), own)
}

export function hunt(given: HuntOptions): ReturnType<typeof plainHunt> {
  const options = checked(given, OF_HUNT)
  takeKinds(options, hunt)
  refuse('hunt: options', HUNT_TYPES(options) ?? DRAWING(options), hunt)
  const { invariant, maxRuns, around } = options
  const unknown = noSuchPromise(invariant, options)
  if (unknown !== undefined) throw new RangeError(unknown)
  const noRuns = maxRuns < 1 ? [`maxRuns is ${JSON.stringify(maxRuns)}, and a hunt runs one schedule at least`] : []
  warnBelow(hunt, [...noRuns, ...(around ?? []).flatMap(filesNamed)])
  return plainHunt({ ...asPlain(options), platform: checkedPlatform(options.platform) })
}

const OF_JUDGE: Readonly<Record<keyof OwnPromises, true>> = { invariants: true, goals: true, except: true }
const OF_TRIAL: Readonly<Record<keyof TrialOptions, true>> = { ...OF_JUDGE, signal: true, onEvent: true, orders: true }
const OF_HUNT: Readonly<Record<keyof HuntOptions, true>> = {
  ...{ world: true, platform: true, seed: true, maxRuns: true, maxMs: true, clock: true, invariant: true, ...OF_JUDGE },
  ...{ ...SCHEDULE_OPTIONS, ...OF_KINDS, around: true, plainFirst: true, stop: true },
  ...{ stopsByHand: true, isSmallEnough: true, onTrial: true, onTried: true, onEventful: true },
}

const HUNT_TYPES = fields({
  ...{ world: fields({ runNow: FUNCTION }, 'simWorld'), clock: FUNCTION },
  ...{ seed: optional(NUMBER), maxRuns: optional(NUMBER), maxMs: optional(NUMBER) },
  invariant: optional(SOUGHT),
})

function checked<Options extends OwnPromises>(options: Options, allowed: object): Options {
  if (Array.isArray(options)) throw new TypeError('the options are a list, expected { invariants: [ … ] }')
  refuseSlips(options, allowed)
  return { ...options, ...checkedPromises(options) }
}

function checkedPlatform(platform: Platform): Platform {
  const mistake = mistakeIn(platform)
  if (mistake !== undefined) throw new TypeError(`platform: ${mistake}`)
  return checkedPieces(platform)
}
