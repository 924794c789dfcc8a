import { describe, expect, test } from '@jest/globals'
import fc from 'fast-check'
import { membersOf } from '../../machine/topology.ts'
import { QUICK, REALISTIC } from '../../machine/tuning.ts'
import { cluster, scheduleArbitrary } from '../../schedule/arbitrary.ts'
import { namedBy } from '../../schedule/kinds.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { minimise } from './minimise.ts'

/** On one machine, from the beginning. */
const alone = (steps: readonly Step[]): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed: 0, topology: cluster({ both: 1 }), tuning: QUICK },
  steps: [...steps],
})

const count = (schedule: Schedule, kind: string): number => schedule.steps.filter((step) => step.do === kind).length

describe('minimise', () => {
  test('keeps what fails, and leaves no single step that could go', () => {
    fc.assert(
      fc.property(
        scheduleArbitrary({ pace: 'quick', maxSteps: 20 }),
        fc.constantFrom('hang', 'cut', 'unlock'),
        (schedule, kind) => {
          const fails = (candidate: Schedule) => count(candidate, kind) >= 1 && count(candidate, 'ask-reboot') >= 1
          fc.pre(fails(schedule))
          const { schedule: small } = minimise(schedule, fails, { keepTopology: false })
          expect(small.steps.map((step) => step.do).toSorted()).toEqual(['ask-reboot', kind].toSorted())
          expect(small.steps.map((step) => step.when)).toEqual([{ at: 0 }, { at: 0 }])
          const named = new Set(small.steps.flatMap(namedBy))
          const others = small.topology.machines.filter(({ id }) => !named.has(id))
          expect(others.length === 0 || (others.length === 1 && membersOf({ machines: others }).length === 1)).toBe(
            true,
          )
        },
      ),
      { numRuns: 50 },
    )
  })

  test('a bug that one reboot shows is small after a few trials, however busy its schedule was', () => {
    const busy = fc.sample(scheduleArbitrary({ updates: 'always', fleet: 'always' }), { seed: 1, numRuns: 10 })
    const fails = (candidate: Schedule) => count(candidate, 'ask-reboot') + count(candidate, 'publish') > 0
    for (const schedule of busy) {
      const { steps, tuning } = minimise(schedule, fails, { keepTopology: false, maxRuns: 3 }).schedule
      expect([steps, tuning]).toMatchObject([[{ do: 'ask-reboot' }], QUICK])
    }
  })

  test('of the times that were drawn longer or shorter only those stay that the find needs', () => {
    const find = {
      ...alone([{ when: { at: 0 }, do: 'ask-reboot', machine: 'm0' }]),
      tuning: { ...QUICK, bootMs: 40, reconcileMs: 5_000 },
    }
    const smallest = (fails: (candidate: Schedule) => boolean) =>
      minimise(find, fails, { keepTopology: false }).schedule.tuning
    expect(smallest(({ tuning }) => tuning.reconcileMs === 5_000)).toEqual({ ...QUICK, reconcileMs: 5_000 })
    expect(smallest(() => true)).toEqual(QUICK)
  })

  test('of several ways to the same fault takes the simplest, whichever was drawn', () => {
    const steps: Step[] = [
      { when: { at: 0 }, do: 'ask-reboot', machine: 'm0' },
      { when: { at: 0 }, do: 'unlock', machine: 'm0' },
    ]
    const late: Step = { when: { at: 1_000 }, do: 'ask-reboot', machine: 'm0' }
    const hung: Step = { when: { on: 'lock.granted', plusMs: 0 }, do: 'hang', machine: 'm0', forMs: 1_000 }
    const ways = [late, hung].map((way) => JSON.stringify(way))
    const fails = ({ steps: [, second, third] }: Schedule) =>
      second?.do === 'unlock' && ways.includes(JSON.stringify(third))
    for (const way of [late, hung]) {
      const drawn = alone([...steps, way])
      expect(minimise(drawn, fails, { keepTopology: false }).schedule.steps).toEqual([...steps, late])
    }
  })

  test('puts one fault in the place of several, also in a long find', () => {
    const asks = Array.from({ length: 4 }, (): Step => ({ when: { at: 0 }, do: 'ask-reboot', machine: 'm0' }))
    const cut: Step = { when: { at: 0 }, do: 'power-cut', machine: 'm0', forMs: 1_000 }
    const fails = (each: Schedule) =>
      count(each, 'ask-reboot') === 4 && (count(each, 'power-cut') === 2 || count(each, 'hang') === 1)
    const { schedule } = minimise(alone([...asks, cut, cut]), fails, { keepTopology: false })
    expect(schedule.steps.map((step) => step.do)).toEqual([...asks.map((step) => step.do), 'hang'])
  })

  test('a fault that lasts for less than a call lasts for a whole one if that will do', () => {
    const drawn = alone([{ when: { at: 0 }, do: 'hang', machine: 'm0', forMs: 56 }])
    const hangs = ({ steps: each }: Schedule) => each.some((step) => step.do === 'hang')
    expect(minimise(drawn, hangs, { keepTopology: false }).schedule.steps).toMatchObject([
      { forMs: QUICK.callTimeoutMs },
    ])
  })

  test('and what it holds calls up by is a round time', () => {
    const drawn = alone([{ when: { at: 0 }, do: 'slow-link', machine: 'm0', delayMs: 834, forMs: 1_000 }])
    const isSlow = ({ steps }: Schedule) => steps.some((step) => step.do === 'slow-link' && step.delayMs > 300)
    expect(minimise(drawn, isSlow, { keepTopology: true }).schedule.steps).toMatchObject([{ delayMs: 1_000 }])
  })

  describe('with a first find', () => {
    const times = (length: number, step: Step): Schedule => alone(Array.from({ length }, () => step))
    const hang: Step = { when: { at: 0 }, do: 'hang', machine: 'm0', forMs: 1_000 }
    const unlock: Step = { when: { at: 0 }, do: 'unlock', machine: 'm0' }
    const endOf = (find: Schedule, unlocks: number, options = {}): readonly Step[] => {
      const fails = (each: Schedule) => count(each, 'hang') >= 3 || count(each, 'unlock') >= unlocks
      return minimise(find, fails, { keepTopology: false, firstFind: () => times(9, unlock), ...options }).schedule
        .steps
    }

    test('finds that have nothing in common end where that one does', () => {
      for (const step of [hang, unlock]) expect(endOf(times(5, step), 3)).toEqual([unlock, unlock, unlock])
    })

    test('unless they have fewer steps, or what is tried is somebody’s own', () => {
      expect(endOf(times(5, hang), 4)).toEqual([hang, hang, hang])
      for (const own of [{ keepTopology: true }, { keepFiles: true }])
        expect(endOf(times(5, hang), 3, own)).toEqual([hang, hang, hang])
    })

    test('a find that loses nothing does not use up the runs before that', () => {
      const find = { ...alone(Array.from({ length: 40 }, (_, at) => ({ ...hang, when: { at } }))), seed: 77 }
      let runs = 0
      const fails = (each: Schedule) =>
        ++runs > 0 && (JSON.stringify(each) === JSON.stringify(find) || count(each, 'unlock') >= 3)
      const budget = { stop: () => runs >= 1_000, isHalfSpent: () => runs >= 500 }
      const { schedule } = minimise(find, fails, { keepTopology: false, firstFind: () => times(9, unlock), ...budget })
      expect(schedule.steps).toEqual([unlock, unlock, unlock])
    })

    test('what was reached is not lost by a stop on the way', () => {
      const stop = (smallest: Schedule) => count(smallest, 'unlock') > 0
      expect(endOf(times(5, hang), 3, { stop })).toEqual([hang, hang, hang])
    })
  })

  test('drops two steps that can only go together, though another stands between them', () => {
    const kinds = ['cut', 'hang', 'unlock'] as const
    const drawn = fc.sample(scheduleArbitrary({ pace: 'quick', maxSteps: 20 }), { seed: 3, numRuns: 2_000 })
    const having = drawn.find((each) => kinds.every((kind) => count(each, kind) > 0))!
    const steps = kinds.flatMap((kind) => having.steps.find((step) => step.do === kind) ?? [])
    const fails = (candidate: Schedule) =>
      count(candidate, 'hang') === 1 && count(candidate, 'cut') === count(candidate, 'unlock')
    const { schedule: small } = minimise({ ...having, steps }, fails, { keepTopology: false })
    expect(small.steps.map((step) => step.do)).toEqual(['hang'])
  })

  test('what needs the times of production does not keep the longer storm that was drawn with them', () => {
    const drawn = { ...alone([]), tuning: { ...REALISTIC, stormMs: REALISTIC.stormMs + 359_000 } }
    const fails = ({ tuning }: Schedule) => tuning.bootMs === REALISTIC.bootMs
    expect(minimise(drawn, fails, { keepTopology: false }).schedule.tuning).toEqual(REALISTIC)
  })

  test('leaves the topology alone where it is told to', () => {
    const [schedule] = fc.sample(scheduleArbitrary({ pace: 'quick' }), { seed: 5, numRuns: 1 })
    const { schedule: small } = minimise(schedule!, () => true, { keepTopology: true })
    expect(small.topology).toEqual(schedule!.topology)
    expect(small.steps).toEqual([])
  })

  test('stops at its budget with the smallest so far', () => {
    const [schedule] = fc.sample(scheduleArbitrary({ pace: 'quick' }), { seed: 6, numRuns: 1 })
    const { runs } = minimise(schedule!, () => false, { keepTopology: false, maxRuns: 7 })
    expect(runs).toBe(7)
  })

  test('proposes nothing more once it is told to stop, however long the find', () => {
    const drawn = alone(
      Array.from({ length: 500 }, (_, at) => ({ when: { at }, do: 'hang', machine: 'm0', forMs: 1 + at })),
    )
    let asked = 0
    const { schedule } = minimise(drawn, () => true, { keepTopology: false, stop: () => ++asked > 0 })
    expect(schedule).toEqual(drawn)
    expect(asked).toBeLessThan(50)
  })

  test('drops a step whose only part is to bring about the event that another waits for', () => {
    const drawn = alone([
      { when: { at: 0 }, do: 'ask-reboot', machine: 'm0' },
      { when: { on: 'boot.good', plusMs: 0 }, do: 'unlock', machine: 'm0' },
    ])
    const stamp = { id: '', source: 'conductor', seq: 0 }
    const history = () => [
      { ...stamp, at: 0, kind: 'phase' as const, phase: 'storm' as const },
      ...[0, 1_347].map((at, index) => ({ ...stamp, at, kind: 'step.applied' as const, step: index + 1, does: '' })),
    ]
    const fails = (each: Schedule) =>
      each.steps.some(
        (step) => step.do === 'unlock' && ('at' in step.when ? step.when.at === 1_347 : count(each, 'ask-reboot') > 0),
      )
    const { schedule } = minimise(drawn, fails, { keepTopology: true, history })
    expect(schedule.steps).toEqual([{ when: { at: 1_347 }, do: 'unlock', machine: 'm0' }])
  })

  test('drops all steps that never took place with one run', () => {
    const drawn = alone([1, 2, 3, 4, 5].map((at) => ({ when: { at }, do: 'unlock', machine: 'm0' })))
    const stamp = { id: '', at: 0, source: 'conductor', seq: 0, does: '', why: '' }
    const history = () => [1, 3, 5].map((step) => ({ ...stamp, kind: 'step.skipped' as const, step }))
    const { schedule } = minimise(drawn, () => true, { keepTopology: true, maxRuns: 1, history })
    expect(schedule.steps.map(({ when }) => when)).toEqual([{ at: 2 }, { at: 4 }])
  })

  describe('of updates', () => {
    const updating = scheduleArbitrary({ pace: 'quick', maxSteps: 20, updates: 'always', fleet: 'never' })
    const smallest = (fails: (candidate: Schedule) => boolean, from = fails) => {
      const drawn = fc.sample(updating, { seed: 3, numRuns: 3_000 }).find(from)
      return minimise(drawn!, fails, { keepTopology: false }).schedule
    }

    test('keeps none of them where they have no part', () => {
      const { topology, tuning, steps } = smallest((candidate) => count(candidate, 'hang') >= 1)
      expect(steps).toHaveLength(1)
      expect(topology.machines.map(({ channel }) => channel)).toEqual([undefined])
      expect(tuning).toEqual(QUICK)
    })

    test('a release is well, a policy and a configuration say one thing, and the machines are alike', () => {
      const hasAll = (candidate: Schedule) =>
        candidate.topology.machines.filter(({ channel }) => channel !== undefined).length >= 2 &&
        ['publish', 'set-policy', 'configure'].every((kind) => count(candidate, kind) >= 1)
      const isRich = (drawn: Schedule) =>
        hasAll(drawn) &&
        drawn.steps.every((step) => {
          if (step.do === 'publish') return step.behaviour !== undefined
          if (step.do === 'set-policy') return Object.keys(step.policy).length > 2
          return step.do !== 'configure' || (step.channel !== undefined && step.window !== undefined)
        })
      const { topology, steps } = smallest(hasAll, isRich)
      expect(topology.machines.map(({ channel }) => channel)).toEqual(['alpha', 'alpha'])
      expect(steps).toHaveLength(3)
      for (const step of steps) {
        if (step.do === 'publish') expect(step.behaviour).toBeUndefined()
        if (step.do === 'set-policy') expect(Object.keys(step.policy)).toHaveLength(1)
        if (step.do === 'configure') expect(Object.keys(step)).toHaveLength(4)
      }
    })

    test('keeps a field that it takes to fail', () => {
      const { steps } = smallest(({ steps: each }) => each.some((s) => s.do === 'publish' && s.behaviour === 'corrupt'))
      expect(steps).toMatchObject([{ do: 'publish', behaviour: 'corrupt' }])
    })
  })
})
