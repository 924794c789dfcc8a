import { describe, expect, test } from '@jest/globals'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import type { Schedule, Step, When } from '../schedule/schedule.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { formats } from './formats/index.ts'
import { headline } from './headline.ts'
import type { RunResult } from './result.ts'
import { passingSample } from './sample-result.ts'
import { outcomeWords, stepOutcomes } from './steps.ts'
import { clock } from './time-words.ts'

const tuning = { ...QUICK, stormMs: 10_000 }

function ran(steps: readonly Step[], more: Partial<Schedule> = {}): RunResult {
  const topology = cluster({ both: 3 })
  const schedule: Schedule = { seatrial: 'schedule', version: 1, seed: 1, topology, tuning, steps, ...more }
  const { judgement, recording } = runTrialNow(simWorld, schedule, reference)
  return { ...passingSample(), schedule, judgement, events: recording.events }
}

const lastOutcome = (result: RunResult): string | undefined => stepOutcomes(result).map(outcomeWords).at(-1)
const forPeople = formats.filter(({ id }) => id !== 'json')

describe('a fault', () => {
  const cut = (forMs: number): Step => ({ when: { at: 1_000 }, do: 'power-cut', machine: 'm1', forMs })

  test('that was to outlast the storm is said to be cut short, in the headline of a pass too', () => {
    const result = ran([cut(60_000)])
    expect(lastOutcome(result)).toMatch(/m1 is off; \S+ mended after 9 s: the storm ended first; \S+ m1 answers$/)
    expect(headline(result)).toContain('Cut short: cut the power of m1 for 60 s (after 9 s: the storm ended first).')
  })

  test.each(forPeople)('and so in $id, whatever the verdict', ({ render }) => {
    const result = ran([cut(60_000)])
    const undecided = { ...result, judgement: { ...result.judgement, verdict: 'undecided' as const } }
    expect(render(undecided, { colour: false })).toContain('the storm ended first')
  })

  test.each([1_000, 9_000])('that has lasted its %i ms is not', (forMs) => {
    const result = ran([cut(forMs)])
    expect(`${headline(result)} ${lastOutcome(result)}`).not.toContain('storm')
  })
})

describe('a step that was skipped', () => {
  const asks = ['m0', 'm1'].map((machine): Step => ({ when: { at: 0 }, do: 'ask-reboot', machine }))
  const compact = (when: When): Step => ({ when, do: 'compact' })
  const plusMs = 60_000

  describe.each(['etcd-lock', 'fleetlock'] as const)('among machines of %s', (strategy) => {
    const topology = { machines: cluster({ both: 3 }).machines.map((spec) => ({ ...spec, group: 'all', strategy })) }

    test.each([
      { on: 'lock.granted' },
      { on: 'lock.granted', machine: 'm1' },
      { on: 'lock.granted', nth: 2 },
      { on: 'lock.attempt', machine: 'm1' },
      { on: 'boot.good', machine: 'm1' },
      { on: 'boot.good', machine: 'm2' },
      { on: 'reboot.started', nth: 3 },
    ] as const)('says whether %j came, as a step without a delay saw it', (trigger) => {
      const result = ran([...asks, compact({ ...trigger, plusMs: 0 }), compact({ ...trigger, plusMs })], { topology })
      const came = stepOutcomes(result).at(-2)?.applied
      expect(lastOutcome(result)).toBe(
        came
          ? `skipped: its trigger came at ${clock(came.at)}, but the storm ended before its delay was over`
          : 'skipped: its trigger did not come',
      )
    })
  })

  describe('for a window that opens after the storm', () => {
    const window = { start: '00:01', length: '1h' }
    const topology = { machines: cluster({ both: 3 }).machines.map((spec) => ({ ...spec, window })) }
    const steps = [...asks, compact({ on: 'reboot.started', nth: 2, plusMs: 0 })]
    const within = (stormMs: number) => ran(steps, { topology, tuning: { ...QUICK, stormMs, settleMs: 120_000 } })

    test('says when its trigger came, and what to do', () => {
      const result = within(10_000)
      const second = result.events.filter(({ kind }) => kind === 'reboot.started')[1]
      expect(lastOutcome(result)).toBe(
        `skipped: its trigger came at ${clock(second?.at ?? 0)}, when the storm was over`,
      )
      expect(headline(result)).toMatch(/The storm ends after 10 s: set startsAt nearer .* a larger tuning\.stormMs\./)
    })

    test('which helps', () => expect(headline(within(120_000))).not.toMatch(/Never done|storm/))
  })

  test('for an instant after the storm says what to do, and one whose trigger never came does not', () => {
    expect(headline(ran([...asks, compact({ at: 20_000 })]))).toContain('The storm ends after 10 s: run a copy')
    expect(headline(ran([...asks, compact({ on: 'unit.up', plusMs: 0 })]))).not.toContain('storm')
  })

  test('for a storm that ended early is not told to allow a longer one', () => {
    const result = ran([...asks, compact({ on: 'boot.good', machine: 'm2', plusMs: 0 })])
    const last = result.events.at(-1)!
    const good = { ...last, kind: 'boot.good', machine: 'm2', boot: 2 } as const
    const late = { ...result, events: result.events.toSpliced(-1, 0, good) }
    expect(headline(late)).toContain(
      'The storm ended once all was at rest: a step “wait” at a later time keeps it going.',
    )
  })

  test('says so where it waited for its turn', () => {
    const steps = [...asks, compact({ on: 'unit.up', plusMs: 0 }), compact({ on: 'lock.granted', plusMs: 0 })]
    expect(lastOutcome(ran(steps, { inTurn: true }))).toMatch(/came at \S+, but the storm ended before its turn$/)
  })

  test.each(forPeople)('is not said in $id to lack a trigger that came', ({ render }) => {
    const text = render(ran([...asks, compact({ on: 'lock.granted', plusMs })]), { colour: false })
    expect(text).toContain('its trigger came')
    expect(text).not.toMatch(/(?<!"why":")its trigger did not come(?! in time)/) // a page holds the events as they are
  })
})
