// A schedule's steps in plain words, for whoever reads a report.

import { isOwnTrigger, OWN } from '../history/triggers.ts'
import { isFault, wordsOf } from './kinds.ts'
import type { Operation, Step, TriggerEvent, When } from './schedule.ts'

/** A step in words: `when m1 is granted the lock, plus 200 ms: cut the power of m1 for 3 s`. */
export function describeStep(step: Step): string {
  return `${describeWhen(step.when)}: ${describeOperation(step)}`
}

/** What a step does, without when. */
export function describeOperation(step: Operation): string {
  if (!isFault(step)) return wordsOf(step)
  const lasting = step.forMs === undefined ? 'for good' : `for ${seconds(step.forMs)}`
  return `${wordsOf(step)} ${lasting}`
}

const TRIGGER_WORDS: Readonly<Record<TriggerEvent, string>> = {
  'lock.granted': 'is granted the lock',
  'lock.attempt': 'writes the lock',
  'reboot.started': 'begins a reboot',
  'boot.started': 'begins to boot',
  'boot.good': 'has booted well',
  'store.leader': 'the store loses or gains a leader',
  'rollout.granted': 'is given an update',
  'slot.writing': 'begins to write a slot',
  'slot.written': 'has written a slot',
  'update.installed': 'has installed an update',
  'boot.slot': 'has chosen its slot',
  'update.rolled-back': 'has fallen back to its old release',
  'fleet.joined': 'has joined the fleet',
  'engine.leads': 'leads the fleet',
  'unit.placed': 'is given a unit',
  'unit.claimed': 'may run a unit',
  'unit.up': 'runs a unit',
  'unit.displaced': 'has a unit taken from it',
  'unit.down': 'sees a unit end',
  'fleet.fenced': 'has lost its session',
  'update.failed': 'fails at an update',
  'update.refused': 'refuses a payload',
  'answer.lost': 'has lost an answer',
}

function describeWhen(at: When): string {
  if ('at' in at) return `at ${seconds(at.at)}`
  const event = isOwnTrigger(at.on) ? `records ${at.on.slice(OWN.length)}` : TRIGGER_WORDS[at.on]
  const what = event + (at.nth === undefined ? '' : ` for the ${ordinal(at.nth)} time`)
  const subject = at.on === 'store.leader' ? what : `${at.machine ?? 'any machine'} ${what}`
  return at.plusMs === 0 ? `when ${subject}` : `${seconds(at.plusMs)} after ${subject}`
}

const seconds = (ms: number): string => (ms % 1000 === 0 ? `${ms / 1000} s` : `${ms} ms`)

function ordinal(nth: number): string {
  const isTeen = Math.floor(nth / 10) % 10 === 1
  return `${nth}${isTeen ? 'th' : (['th', 'st', 'nd', 'rd'][nth % 10] ?? 'th')}`
}
