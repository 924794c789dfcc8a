// Which of two schedules is the simpler one. It is decided here, once and for every part of a schedule: passes propose, and
// this order says whether a proposal is one. Because it is total, finds from different seeds can meet in one schedule.

import { parseGoDuration } from '../../locksmith/go-duration.ts'
import { oddTimesIn } from '../../machine/odd-times.ts'
import type { MachineSpec } from '../../machine/topology.ts'
import { kinds, namedBy, placeOf } from '../../schedule/kinds.ts'
import { type Schedule, type Step, placeOfTrigger, type When } from '../../schedule/schedule.ts'
import { misnamedIn } from './unit-names.ts'

/** Seeds up to this one are as good as each other, until all else is the same. */
export const MOST_PLAIN_SEED = 2

/** Of a schedule that was shrunk: it needs latencies that few runs have. */
export const hangsOnSeed = ({ seed }: Schedule): boolean => seed > MOST_PLAIN_SEED

/**
 * When runs begin that need a calendar, the simplest first: after a window that opens at midnight, or so many seconds before it.
 */
export const STARTS: readonly string[] = [
  '2026-01-05T00:00:10Z',
  ...['50', '55', '58', '59'].map((second) => `2026-01-04T23:59:${second}Z`),
]

/** A step of a rare kind is less simple than any of the others. */
const RARE = Object.keys(kinds).length

/** To do nothing is simplest of all. */
const weightOf = (kind: Step['do']): number => (kind === 'wait' ? -1 : placeOf(kind) + (kinds[kind].rare ? RARE : 0))

/** Another word for yes, or a pattern that is not just for all instances. */
const ROUNDABOUT = /^Global=(?!true$)|^Conflicts=.*(?<!@)[*?[]/m

/** From what matters most to a reader to what matters least. Less is simpler. */
const MEASURES: readonly ((schedule: Schedule) => number)[] = [
  (schedule) => (hangsOnSeed(schedule) ? 1 : 0),
  ({ steps }) => steps.length,
  ({ topology }) => topology.machines.length,
  ({ tuning }) => (tuning.updates ? 1 : 0) + (tuning.fleet ? 1 : 0),
  ({ tuning }) => oddTimesIn(tuning).length,
  ({ tuning }) => tuning.bootMs,
  ({ tuning }) => (tuning.fleet?.pageKeys === undefined ? 0 : 1),
  ({ tuning }) => tuning.fleet?.orderMs ?? 0,
  ({ topology }) => sum(topology.machines, ({ window, blackout }) => (window?.also || blackout ? 1 : 0)),
  ({ topology }) => sum(topology.machines, ({ window }) => (window ? parseGoDuration(window.length) : 0)),
  ({ startsAt }) => (startsAt === undefined ? 0 : rankIn(STARTS, startsAt)),
  ({ steps }) => sum(steps, (step) => (step.do === 'publish' && step.behaviour !== undefined ? 1 : 0)),
  ({ topology }) => sum(topology.machines, oddities),
  ({ steps }) => sum(steps, ({ do: kind }) => weightOf(kind)),
  ({ steps }) => sum(steps, ({ when }) => awkwardness(when)),
  ({ steps }) => sum(steps, (step) => ('file' in step && ROUNDABOUT.test(step.file ?? '') ? 1 : 0)),
  misnamedIn,
  ({ steps }) => sum(steps, (step) => JSON.stringify({ ...step, when: 0, forMs: 0 }).replaceAll(NUMBER, ':0').length),
  ({ steps }) => sum(numbersIn(steps), unroundness),
  ({ steps }) => sum(steps, ({ when }) => ('on' in when ? placeOfTrigger(when.on) : 0)),
  ({ steps }) => sum(numbersIn(steps), (number) => number),
  ({ topology, steps }) => {
    const places = new Map(topology.machines.map(({ id }, index) => [id, index]))
    return sum(steps.flatMap(namedBy), (id) => places.get(id) ?? 0)
  },
  ({ tuning }) => tuning.stormMs + tuning.settleMs,
  ({ seed }) => seed,
]

export function isSimpler(one: Schedule, other: Schedule): boolean {
  for (const measure of MEASURES) {
    const difference = measure(one) - measure(other)
    if (difference !== 0) return difference < 0
  }
  return textOf(one) < textOf(other)
}

/** The same for schedules that differ in no more than the order of their fields. */
export const textOf = ({ seed, startsAt, steps, topology, tuning }: Schedule): string =>
  JSON.stringify([seed, startsAt, steps.map(fieldsOf), topology.machines.map(fieldsOf), tuning])

const fieldsOf = (value: object) => Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1))

/**
 * What comes before a schedule is simpler than it. Of a thousand the first few may be all that is tried, so each is measured only
 * as far as it takes to tell it from those that come next.
 */
export function* simplestFirst(schedules: readonly Schedule[], from = 0): Generator<Schedule, void, void> {
  const measure = MEASURES[from]
  if (measure === undefined || schedules.length < 2) return yield* schedules
  const alike = [...Map.groupBy(schedules, measure)].sort(([one], [other]) => one - other)
  for (const [, each] of alike) yield* simplestFirst(each, from + 1)
}

/** From 1; what is not in the list comes after it. */
const rankIn = (list: readonly string[], value: string): number =>
  list.includes(value) ? list.indexOf(value) + 1 : list.length + 1

const sum = <T>(values: readonly T[], of: (value: T) => number): number =>
  values.reduce((total, value) => total + of(value), 0)

/** What sets a machine apart from one that has both roles, and shares the one lock. */
function oddities({
  roles,
  group,
  strategy,
  channel,
  fleet,
  timeZone,
  image,
  spare,
  bootMs,
  after,
  soakMs,
}: MachineSpec): number {
  const odd = [
    roles.length === 1,
    group !== '',
    strategy !== 'etcd-lock',
    channel !== undefined,
    channel !== undefined && channel !== 'alpha',
    fleet?.engine !== undefined,
    fleet?.id !== undefined,
    timeZone !== undefined,
    image !== undefined,
    spare !== undefined,
    bootMs !== undefined,
    after !== undefined,
    soakMs !== undefined,
  ]
  return odd.filter(Boolean).length + Object.keys(fleet?.metadata ?? {}).length
}

/** A whole second is plainer than an event, and that is plainer than any other time. */
function awkwardness(when: When): number {
  if ('at' in when) return when.at % 1_000 === 0 ? 0 : 2
  return (when.machine === undefined ? 0 : 2) + (when.nth ?? 1)
}

export const delayOf = (when: When): number => ('at' in when ? when.at : when.plusMs)

const NUMBER = /(?<="):-?\d+/g

/** Instants, lengths and all others, without their signs. */
const numbersIn = (steps: readonly Step[]): readonly number[] =>
  (JSON.stringify(steps).match(NUMBER) ?? []).map((text) => Math.abs(Number(text.slice(1))))

/** 0 is the roundest time, then come whole seconds; each further digit makes a number less round. */
function unroundness(ms: number): number {
  if (ms === 0) return 0
  const text = String(ms)
  const zeros = text.length - text.replace(/0+$/, '').length
  return text.length - zeros + Math.max(0, 3 - zeros)
}
