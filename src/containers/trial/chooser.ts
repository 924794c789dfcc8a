// Chooses the next schedule of a hunt. Drawing costs nothing beside a real run, so many are drawn, and the one is played that has
// most of what the hunt has had least.

import fc from 'fast-check'
import { drawAt } from '../../runtime/random.ts'
import { planOf } from '../workload/plan.ts'
import { ofOneTemplate, readTemplate } from '../workload/template.ts'
import { DRAWN, type DrawOptions, faultScheduleArbitrary } from './arbitrary.ts'
import type { FaultSchedule } from './schedule.ts'
import { type Situations, situationsOf } from './situations.ts'
import type { TriedFaults } from './tried-faults.ts'

export interface ChooserOptions {
  readonly seed: number
  /** Nothing is drawn for these: the workload's commands run there. */
  readonly spared?: readonly string[]
  /** For how long each workload runs. */
  readonly lastsMs: number
  /** Some later runs last so long instead, for faults that outlast longer time-outs. Absent: none does. */
  readonly longMs?: number
}

const DRAWS = 300
/** Long runs are dear: the short ones come first, and stay the most. */
const LONG = { from: 8, every: 4 }
/** Every so many runs one is taken as it comes, since situations are only a guess at what matters. */
const BLIND = { from: 13, every: 4 }

export class Chooser {
  readonly #options: ChooserOptions
  readonly #tried: TriedFaults
  readonly #times = new Map<string, number>()
  #chosen = 0

  constructor(options: ChooserOptions, tried: TriedFaults) {
    this.#options = options
    this.#tried = tried
  }

  /** @param executables those of the workload */
  next(all: readonly string[], executables: readonly string[]): FaultSchedule {
    this.#chosen++
    const drawn = this.#draw(all)
    const fitting = drawn.filter(({ steps }) => steps.length > 0).slice(0, this.#isTurnOf(BLIND) ? 1 : DRAWS)
    const schedule = this.#newest(fitting.length > 0 ? fitting : drawn, situationsOf)
    const { seed } = this.#newest(drawn, (each) => commandsOf(each, executables))
    return { ...schedule, seed }
  }

  /** What may be done, and to which of these services. */
  scope(all: readonly string[]): Required<Pick<DrawOptions, 'services' | 'kinds'>> {
    const { spared = [] } = this.#options
    const others = all.filter((name) => !spared.includes(name))
    const kinds = DRAWN.filter((kind) => this.#tried.mayBe(kind) && (kind !== 'cut' || all.length > 1))
    return { services: others.length === 0 ? all : others, kinds }
  }

  #draw(all: readonly string[]): readonly FaultSchedule[] {
    const { seed, lastsMs, longMs = lastsMs } = this.#options
    const arbitrary = faultScheduleArbitrary({ ...this.scope(all), lastsMs: this.#isTurnOf(LONG) ? longMs : lastsMs })
    return fc
      .sample(arbitrary, { seed: drawAt(seed, this.#chosen), numRuns: DRAWS, unbiased: true })
      .map((each) => ({ ...each, steps: each.steps.filter(({ fault }) => this.#tried.fits(fault)) }))
  }

  #isTurnOf({ from, every }: typeof LONG): boolean {
    return this.#chosen >= from && (this.#chosen - from) % every === 0
  }

  /** What the chosen one brings counts as had from now on. */
  #newest(drawn: readonly FaultSchedule[], brings: (schedule: FaultSchedule) => Situations): FaultSchedule {
    const times = (name: string): number => this.#times.get(name) ?? 0
    const worthOf = (schedule: FaultSchedule): number =>
      [...brings(schedule)].reduce((sum, [name, worth]) => sum + worth / (1 + times(name)) ** 2, 0)
    const { schedule } = drawn
      .map((each) => ({ schedule: each, worth: worthOf(each) }))
      .reduce((best, each) => (each.worth > best.worth ? each : best))
    for (const name of brings(schedule).keys()) this.#times.set(name, times(name) + 1)
    return schedule
  }
}

/** What its seed chooses of the workload. */
function commandsOf({ seed }: FaultSchedule, executables: readonly string[]): Situations {
  const names = ofOneTemplate(executables, seed)
  const { first, singleton, endings } = planOf(readTemplate(names), seed)
  const chosen = [`begins ${first}`, `drives ${singleton}`, `ends ${endings[0]}`]
  return new Map(chosen.map((choice) => [`${names[0]} ${choice}`, 1]))
}
