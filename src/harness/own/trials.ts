// Hunts, trials and judgements as the package hands them out. What is misspelt would be left out, and the answer be that all holds.
// They look at what they are given once: the trials of a hunt are the plain ones.

import type { Platform } from '../../machine/platform.ts'
import { suggestion } from '../../runtime/meant.ts'
import { fields, FUNCTION, is, listOf, NUMBER, oneOf, optional, refuse, TEXT } from '../../runtime/shapes.ts'
import { SCHEDULE_OPTIONS } from '../../schedule/arbitrary.ts'
import { kinds } from '../../schedule/kinds.ts'
import { hunt as plainHunt, type HuntOptions } from '../hunt.ts'
import { judge as plainJudge, type OwnPromises } from '../judge.ts'
import { runTrial as plainTrial, runTrialNow as plainTrialNow, type TrialOptions } from '../trial.ts'
import { checkedPieces } from './pieces.ts'
import { mistakeIn } from './platform.ts'
import { checkedPromises, noSuchPromise } from './promises.ts'

export const judge: typeof plainJudge = (tried, events, own) => plainJudge(tried, events, checked(own ?? {}, OF_JUDGE))

export const runTrial: typeof plainTrial = async (world, schedule, platform, options) =>
  await plainTrial(world, schedule, checkedPlatform(platform), checked(options ?? {}, OF_TRIAL))

export const runTrialNow: typeof plainTrialNow = (world, schedule, platform, own = {}) =>
  plainTrialNow(world, schedule, checkedPlatform(platform), checked(own, OF_JUDGE))

export const hunt: typeof plainHunt = (given) => {
  const options = checked(given, OF_HUNT)
  refuse('hunt: options', HUNT_TYPES(options), hunt)
  const unknown = noSuchPromise(options.invariant, options)
  if (unknown !== undefined) throw new RangeError(unknown)
  return plainHunt({ ...options, platform: checkedPlatform(options.platform) })
}

const OF_JUDGE: Readonly<Record<keyof OwnPromises, true>> = { invariants: true, goals: true }
const OF_TRIAL: Readonly<Record<keyof TrialOptions, true>> = { ...OF_JUDGE, signal: true, onEvent: true, orders: true }
const OF_HUNT: Readonly<Record<keyof HuntOptions, true>> = {
  ...{ world: true, platform: true, seed: true, maxRuns: true, maxMs: true, clock: true, invariant: true, ...OF_JUDGE },
  ...{ ...SCHEDULE_OPTIONS, around: true, plainFirst: true, stop: true },
  ...{ isSmallEnough: true, onTrial: true, onTried: true, onEventful: true },
}

const HOW_OFTEN = optional(oneOf('never', 'sometimes', 'always'))
const HUNT_TYPES = fields({
  ...{ world: fields({ runNow: FUNCTION }, 'simWorld'), clock: FUNCTION },
  ...{ seed: optional(NUMBER), maxRuns: optional(NUMBER), maxMs: optional(NUMBER), maxSteps: optional(NUMBER) },
  ...{ pace: optional(oneOf('quick', 'realistic', 'mixed')), updates: HOW_OFTEN, fleet: HOW_OFTEN },
  without: optional(listOf(is('a kind of step', (name) => Object.hasOwn(kinds, String(name))))),
  invariant: optional(is('the id of a promise; those of your own go in invariants: [ … ]', (id) => !TEXT(id))),
})

function checked<Options extends OwnPromises>(options: Options, allowed: object): Options {
  if (Array.isArray(options)) throw new TypeError('the options are a list, expected { invariants: [ … ] }')
  // only slips: a program may keep what it likes beside its options
  for (const name of Object.keys(options).filter((each) => !Object.hasOwn(allowed, each))) {
    const meant = suggestion(name, Object.keys(allowed))
    if (meant !== '') throw new RangeError(`there is no option ${name}${meant}`)
  }
  return { ...options, ...checkedPromises(options) }
}

function checkedPlatform(platform: Platform): Platform {
  const mistake = mistakeIn(platform)
  if (mistake !== undefined) throw new TypeError(`platform: ${mistake}`)
  return checkedPieces(platform)
}
