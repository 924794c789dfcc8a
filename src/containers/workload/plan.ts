// What the seed chooses of a template for one run. Each choice has a random stream of its own, and none depends on how long
// a command takes: the same seed starts the same commands in the same order.

import { RandomStream } from '../../runtime/random.ts'
import type { Template } from './template.ts'

export interface Plan {
  /** One of those that set up, if there is any. */
  readonly first: string | undefined
  /** The only driver of this run, which runs once; absent: drivers of the other kinds take turns. */
  readonly singleton: string | undefined
  /** What may end the run, most wanted first. Only one does: it may leave nothing as it was. */
  readonly endings: readonly string[]
}

/** The next driver. */
export interface Turn {
  readonly driver: string
  /** It starts once no more than so many others run. */
  readonly alongside: number
  /** No other driver starts before it has ended. */
  readonly alone: boolean
  readonly pauseMs: number
}

/** So that a command that ends at once is not all that the run does. */
const PAUSE_MS = { least: 20, most: 300 }

/** @param ran the commands of a run that is played again. They go first: of a template that has changed the seed chooses others */
export function planOf(template: Template, seed: number, ran: readonly string[] = []): Plan {
  const { first, parallel, serial, singleton, eventually } = template
  const others = parallel.length + serial.length > 0 ? [undefined] : []
  const hasRun = (name: string): boolean => ran.includes(name)
  const alone = singleton.find(hasRun) ?? pick([...singleton, ...others], new RandomStream(seed, 'singleton'))
  const endings = shuffled([...eventually, ...template.finally], new RandomStream(seed, 'ending'))
  return {
    first: first.find(hasRun) ?? pick(first, new RandomStream(seed, 'first')),
    singleton: [...parallel, ...serial].some(hasRun) ? undefined : alone,
    endings: [...endings.filter(hasRun), ...endings.filter((name) => !hasRun(name))],
  }
}

/** @param most so many drivers run at a time */
export function* turnsOf({ parallel, serial }: Template, seed: number, most: number): Generator<Turn, void> {
  const drivers = [...parallel, ...serial]
  const random = new RandomStream(seed, 'drivers')
  // some runs are crowded, and some are not
  const crowd = random.between(1, most)
  for (;;) {
    const driver = pick(drivers, random)
    if (driver === undefined) return
    const alone = serial.includes(driver)
    const alongside = random.below(crowd)
    const pauseMs = random.between(PAUSE_MS.least, PAUSE_MS.most)
    yield { driver, alone, alongside: alone ? 0 : alongside, pauseMs }
  }
}

/** Those that may run beside drivers, one at a time. */
export function* checksOf({ anytime }: Template, seed: number): Generator<Omit<Turn, 'alongside' | 'alone'>, void> {
  const random = new RandomStream(seed, 'anytime')
  for (;;) {
    const driver = pick(anytime, random)
    if (driver === undefined) return
    yield { driver, pauseMs: random.between(PAUSE_MS.least, 4 * PAUSE_MS.most) }
  }
}

const pick = <T>(from: readonly T[], random: RandomStream): T | undefined => from[random.below(from.length)]

function shuffled(names: readonly string[], random: RandomStream): readonly string[] {
  const drawn = names.map((name) => ({ name, rank: random.next() }))
  return drawn.toSorted((one, other) => one.rank - other.rank).map(({ name }) => name)
}
