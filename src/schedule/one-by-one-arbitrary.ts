// On a calm day, or when a storm is over, an operator sees to the units: one order after the other, each with all the time that it may take.
//
// Amid faults an order is soon overtaken, and nobody can say whether it was obeyed; and whoever gave up after a failed try is woken by
// the next change. Here each order is judged by itself, with one mishap at most. After a storm it also shows what programs have
// kept wrongly, which nobody sees until they are asked for something again. Now and then one outage lasts through all of them instead.

import fc from 'fast-check'
import { reboots } from '../actions/ask-reboot.ts'
import { METADATA_KEYS } from '../actions/ensemble-arbitrary.ts'
import { fewIn, nextVersionOf, type UnitPool } from '../actions/unit-pool.ts'
import type { DrawnUnit } from '../actions/units-arbitrary.ts'
import type { Setting } from '../machine/setting.ts'
import { firstFleetOf, membersOf } from '../machine/topology.ts'
import { fleetAtRestMs, gotOverMs } from '../machine/tuning.ts'
import { below, numbersFrom, pickingBy, scattered } from './chance.ts'
import { FEW_MACHINES } from './few-machines.ts'
import { type Outage, outageIn, spares } from './outage-arbitrary.ts'
import type { Operation, Schedule, Step } from './schedule.ts'
import { RESTART_MS } from './ways.ts'
import { unitsOf } from './with-units.ts'
import { busyMs } from './workload-arbitrary.ts'

const ORDERS = 7

/** Of so many storms with units one ends in them. They make it cost half as much again. */
const ONE_IN = 4

/**
 * The schedule, which now and then has those orders at its end.
 * @param isFixed its times are somebody's own: only as many orders are given as the storm has room for
 */
export function withOrdersOneByOne(schedule: Schedule, isFixed: boolean): Schedule {
  return below(ONE_IN, scattered(schedule.seed), 112) === 0 ? ordered(schedule, busyMs(schedule), isFixed) : schedule
}

/** How a calm day begins: a few units are started. */
export function calmOpening({ topology }: Setting, pool: UnitPool): fc.Arbitrary<readonly Step[]> {
  const [machine] = firstFleetOf(topology)
  if (machine === undefined) return fc.constant([])
  return fewIn(pool).map((few) =>
    few.map(({ name: unit, text: file }) => ({ when: { at: 0 }, do: 'start-unit', machine, unit, file })),
  )
}

/** That opening, and nothing but the orders. */
export const asCalmDay = (opening: Schedule, isFixed: boolean): Schedule =>
  ordered(opening, spanMs(opening, false), isFixed)

/** From one order to the next. */
const spanMs = ({ tuning }: Setting, hasMishap: boolean): number =>
  fleetAtRestMs(tuning) + (hasMishap ? 4 : 2) * tuning.callTimeoutMs

function ordered(schedule: Schedule, from: number, isFixed: boolean): Schedule {
  const { tuning, seed } = schedule
  const overAt = from + gotOverMs(tuning) + spanMs(schedule, true)
  const outage = isFixed && overAt >= tuning.stormMs ? undefined : outageIn(schedule)
  const operator = new Operator(schedule, scattered(seed) + 113)
  const steps: Step[] = []
  let at = outage ? overAt : from
  for (let given = 0; given < ORDERS && (!isFixed || at < tuning.stormMs); given++) {
    const together = outage ? operator.nextWithout(outage) : operator.next()
    steps.push(...together.map((step) => ({ when: { at }, ...step })))
    at += spanMs(schedule, together.length > 1)
  }
  if (steps.length === 0) return schedule
  if (outage) steps.unshift({ when: { at: from }, ...outage, forMs: at - from })
  else steps.unshift(...littered(schedule, from))
  const stormMs = isFixed ? tuning.stormMs : Math.max(tuning.stormMs, at)
  return { ...schedule, tuning: { ...tuning, stormMs }, steps: [...schedule.steps, ...steps] }
}

/** Of so many schedules with orders and without an outage, one has garbage in its registry. */
const LITTERED_ONE_IN = 4

/** Garbage stays for good. Drawn by itself it is rare, and hardly any order comes after it. */
function littered({ seed }: Schedule, at: number): readonly Step[] {
  const chance = scattered(seed)
  if (below(LITTERED_ONE_IN, chance, 170) !== 0) return []
  const record = below(3, chance, 171) === 0 ? 'machine' : 'unit'
  return [{ when: { at }, do: 'leave-garbage', record, name: 'stray.service', garbage: '{' }]
}

type Verb = `${'start' | 'load' | 'stop' | 'unload' | 'destroy' | 'submit'}-unit`

/** What is asked next of a unit, by what was asked of it last. To ask the same again brings another file. */
const AFTER: Readonly<Record<Verb, readonly Verb[]>> = {
  'start-unit': ['start-unit', 'stop-unit', 'stop-unit', 'unload-unit', 'unload-unit', 'destroy-unit'],
  'load-unit': ['start-unit', 'start-unit', 'unload-unit', 'load-unit'],
  'stop-unit': ['start-unit', 'start-unit', 'unload-unit', 'destroy-unit'],
  'unload-unit': ['start-unit', 'start-unit', 'load-unit'],
  'submit-unit': ['start-unit', 'load-unit'],
  'destroy-unit': ['start-unit', 'start-unit', 'load-unit', 'submit-unit'],
}

const isVerb = (kind: string): kind is Verb => Object.hasOwn(AFTER, kind)

/** Knows the units of a schedule, and what was asked of each last. */
class Operator {
  readonly #schedule: Schedule
  readonly #below: (most: number) => number
  readonly #oneOf: ReturnType<typeof pickingBy>
  readonly #units: readonly DrawnUnit[]
  readonly #asked = new Map<string, Verb>()
  /** The units that have the next version of their file. */
  readonly #changed = new Set<string>()

  constructor(schedule: Schedule, chance: number) {
    this.#schedule = schedule
    this.#below = numbersFrom(chance)
    this.#oneOf = pickingBy(this.#below)
    this.#units = unitsOf(schedule)
    for (const step of schedule.steps) if ('unit' in step && isVerb(step.do)) this.#asked.set(step.unit, step.do)
  }

  /** An order; or what goes wrong, and one or two orders that are given just then. Nothing where there are no units. */
  next(): readonly Operation[] {
    const [unit, machine] = [this.#nextUnit(), this.#oneOf(firstFleetOf(this.#schedule.topology))]
    if (unit === undefined || machine === undefined) return []
    const order = (this.#below(5) === 0 ? this.#aboutMachine(machine) : undefined) ?? this.#aboutUnit(unit, machine)
    if (this.#below(2) === 0) return [order]
    if (order.do === 'ask-reboot') return [...this.#hardOfHearing(machine), order]
    // who hears nothing for a while learns the outcome of both, and not the way there
    const other = this.#nextUnit()
    return [...this.#mishap(machine), order, ...(other && other !== unit ? [this.#aboutUnit(other, machine)] : [])]
  }

  /** An order through a machine that the outage spares. Nothing else goes wrong. */
  nextWithout(outage: Outage): readonly Operation[] {
    const spared = firstFleetOf(this.#schedule.topology).filter((id) => spares(outage, id))
    const [unit, machine] = [this.#nextUnit(), this.#oneOf(spared)]
    return unit === undefined || machine === undefined ? [] : [this.#aboutUnit(unit, machine)]
  }

  /** Those that are down come more often. Else soon few would run, and none would meet another. */
  #nextUnit(): DrawnUnit | undefined {
    const down = this.#units.filter(({ name }) => this.#asked.get(name) !== 'start-unit')
    return (this.#below(2) === 0 ? this.#oneOf(down) : undefined) ?? this.#oneOf(this.#units)
  }

  #aboutUnit(unit: DrawnUnit, machine: string): Operation {
    const { name } = unit
    const last = this.#asked.get(name) ?? 'destroy-unit'
    const verb = this.#oneOf(AFTER[last]) ?? 'start-unit'
    this.#asked.set(name, verb)
    if (verb !== 'start-unit' && verb !== 'load-unit' && verb !== 'submit-unit')
      return { do: verb, machine, unit: name }
    if (verb === last && !this.#changed.delete(name)) this.#changed.add(name)
    return { do: verb, machine, unit: name, file: (this.#changed.has(name) ? nextVersionOf(unit) : unit).text }
  }

  #aboutMachine(machine: string): Operation | undefined {
    return this.#oneOf<Operation>([
      { do: 'crash-daemon', machine, daemon: 'fleet', forMs: RESTART_MS },
      { do: 'set-metadata', machine, key: METADATA_KEYS[0], value: this.#oneOf(['a', 'b']) ?? null },
      ...(reboots(this.#schedule.topology).includes(machine) ? [{ do: 'ask-reboot' as const, machine }] : []),
    ])
  }

  /** A machine that reboots has to find out by itself when all is well again, and does so over a lossy link. */
  #hardOfHearing(machine: string): readonly Operation[] {
    const { topology, tuning } = this.#schedule
    if (membersOf(topology).length === 0) return []
    const forMs = tuning.bootMs + tuning.goodAfterMs + 2 * tuning.callTimeoutMs
    return [{ do: 'lose-answer', machine, calls: 'reads', applied: false, oneIn: 2, forMs }]
  }

  /** The same for each machine but the one that takes the order: nobody knows yet which of them will have to act. No session ends by it. */
  #mishap(through: string): readonly Operation[] {
    const { topology, tuning } = this.#schedule
    if (membersOf(topology).length === 0) return []
    const forMs = Math.ceil(tuning.callTimeoutMs / 2) + this.#below(tuning.callTimeoutMs)
    const lost = { do: 'lose-answer', calls: 'writes', forMs } as const
    const kind = this.#oneOf([
      { do: 'crash-daemon', daemon: 'fleet', forMs },
      { ...lost, applied: false, refused: true },
      { ...lost, applied: this.#below(2) === 0, count: 1 + this.#below(2) },
      { ...lost, applied: false, oneIn: 2 },
      { ...lost, applied: true, lateMs: 1 + this.#below(2 * tuning.callTimeoutMs), count: 1 + this.#below(2) },
    ] as const)
    const others = firstFleetOf(topology).filter((id) => id !== through)
    return kind === undefined ? [] : others.slice(0, FEW_MACHINES).map((machine) => ({ ...kind, machine }))
  }
}
