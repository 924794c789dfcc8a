import { isDeepStrictEqual } from 'node:util'
import { describe, expect, test } from '@jest/globals'
import type { Event } from '../../history/event.ts'
import type { MachineSpec } from '../../machine/topology.ts'
import { QUICK, QUICK_UPDATES } from '../../machine/tuning.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import { fleetTimes } from '../../schedule/fleet-arbitrary.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { PLAIN_FILE, saying } from './files.ts'
import { bringsUnit } from './fleet.ts'
import { minimise } from './minimise.ts'

const BARE = { seatrial: 'schedule', version: 1, seed: 0 } as const
const PUBLISH: Step = { when: { at: 0 }, do: 'publish', version: '1.1.0', channel: 'alpha' }
const HANG: Step = { when: { at: 0 }, do: 'hang', machine: 'm2', forMs: 1_000 }

function smallest(machines: readonly Partial<MachineSpec>[], steps: Step[], fails: (each: Schedule) => boolean) {
  const plain = cluster({ both: machines.length }).machines
  const topology = { machines: plain.map((machine, index) => ({ ...machine, channel: 'alpha', ...machines[index] })) }
  const drawn: Schedule = { ...BARE, topology, tuning: QUICK_UPDATES, steps }
  expect(fails(drawn)).toBe(true)
  return minimise(drawn, fails, { keepTopology: false }).schedule
}

function onOneWorker(steps: Step[]): Schedule {
  const machines = cluster({ both: 1 }).machines.map((spec) => ({ ...spec, fleet: { metadata: {} } }))
  return { ...BARE, topology: { machines }, tuning: fleetTimes(QUICK), steps }
}

const has = ({ steps }: Schedule, kind: Step['do']): boolean => steps.some((step) => step.do === kind)

describe('minimise changes two things at once:', () => {
  test('a smaller cluster and a step less with a release that fails', () => {
    const policy: Step = { when: { at: 0 }, do: 'set-policy', track: 'alpha', policy: { safeMode: true } }
    const isBad = ({ steps }: Schedule) => steps.some((step) => step.do === 'publish' && step.behaviour === 'corrupt')
    const fails = (each: Schedule) =>
      has(each, 'publish') &&
      has(each, 'set-policy') &&
      (isBad(each)
        ? each.topology.machines.length === 1 && each.steps.length === 2
        : each.topology.machines.length === 3 && has(each, 'hang'))
    const { topology, steps } = smallest([{}, {}, {}], [PUBLISH, policy, HANG], fails)
    expect([topology.machines.length, steps[0]]).toEqual([1, { ...PUBLISH, behaviour: 'corrupt' }])
  })

  test('one order for a unit in the place of two', () => {
    const order = { when: { at: 0 }, machine: 'm0', unit: 'a.service' }
    const steps: Step[] = [
      { ...order, do: 'submit-unit', file: PLAIN_FILE },
      { ...order, do: 'load-unit' },
    ]
    const fails = (each: Schedule) => each.steps.some(bringsUnit) && has(each, 'load-unit')
    expect(minimise(onOneWorker(steps), fails, { keepTopology: true }).schedule.steps).toEqual([
      { ...steps[1], file: PLAIN_FILE },
    ])
  })

  test.each([
    ['stop-unit', 'load-unit'],
    ['unload-unit', 'submit-unit'],
  ] as const)('a start and a later %s are one %s', (undone, order) => {
    const unit = { when: { at: 0 }, machine: 'm0', unit: 'a.service' }
    const find = onOneWorker([
      { ...unit, do: 'start-unit', file: PLAIN_FILE },
      { ...unit, do: undone },
    ])
    const fails = (each: Schedule) =>
      (has(each, 'start-unit') && has(each, undone)) || (each.steps.length === 1 && has(each, order))
    expect(minimise(find, fails, { keepTopology: true }).schedule.steps).toEqual([
      { ...unit, do: order, file: PLAIN_FILE },
    ])
  })

  test('a list that needs no unit in the place of one that does', () => {
    const list: Step = { when: { at: 0 }, do: 'list', machine: 'm0', what: 'unit-files' }
    const steps: Step[] = [
      { when: { at: 0 }, do: 'submit-unit', machine: 'm0', unit: 'a.service', file: PLAIN_FILE },
      list,
    ]
    const fails = (each: Schedule) =>
      each.steps.some((step) => step.do === 'list' && (step.what === 'machines' || each.steps.some(bringsUnit)))
    expect(minimise(onOneWorker(steps), fails, { keepTopology: false }).schedule.steps).toEqual([
      { ...list, what: 'machines' },
    ])
  })

  test('both units of a list in each other’s place', () => {
    const file = (units: string) => saying(PLAIN_FILE, `Conflicts=${units}`)
    const order = { when: { at: 0 }, do: 'load-unit', machine: 'm0' } as const
    const steps = (units: string): Step[] => [
      { ...order, unit: 'a.service', file: PLAIN_FILE },
      { ...order, unit: 'b.service', file: file(units) },
    ]
    const [sorted, other] = [steps('a.service c.service'), steps('c.service a.service')]
    const fails = (each: Schedule) => [sorted, other].some((one) => isDeepStrictEqual(each.steps, one))
    expect(minimise(onOneWorker(other), fails, { keepTopology: false }).schedule.steps).toEqual(sorted)
  })

  test('one fault in the place of steps that only took a machine down at that time', () => {
    const steps = ['m0', 'm1'].map((machine): Step => ({ when: { at: 0 }, do: 'ask-reboot', machine }))
    const history = [
      { kind: 'phase', phase: 'storm', at: 1_000 },
      { kind: 'machine.off', machine: 'm1', why: 'reboot', at: 8_777 },
    ] as unknown as Event[]
    const fails = (each: Schedule) =>
      each.steps.filter((step) => step.do === 'ask-reboot').length === 2 ||
      each.steps.some((step) => step.do === 'hang' && 'at' in step.when && step.when.at === 7_777)
    const drawn: Schedule = { ...BARE, topology: cluster({ both: 3 }), tuning: QUICK, steps }
    const { schedule } = minimise(drawn, fails, { keepTopology: false, history: () => history })
    expect(schedule.steps).toMatchObject([{ do: 'hang', when: { at: 7_777 } }])
  })

  test('a setting from the beginning in the place of a step', () => {
    const moved: Step = { when: { at: 0 }, do: 'configure', machine: 'm0', channel: 'beta' }
    const fails = ({ topology, steps }: Schedule) =>
      [...topology.machines, ...steps.filter((step) => step.do === 'configure')].some((each) => each.channel === 'beta')
    const { topology, steps } = smallest([{}, {}, {}], [moved], fails)
    expect([topology.machines.map(({ channel }) => channel), steps]).toEqual([['beta'], []])
  })

  test('requests that come later in the place of a fault that held them up', () => {
    const at = (ms: number) => ({ when: { at: ms } })
    const asks = ['m0', 'm1', 'm2'].map((machine): Step => ({ ...at(0), do: 'ask-reboot', machine }))
    const fails = (each: Schedule) => {
      const own = each.steps.filter((step) => step.do === 'ask-reboot')
      const areLate = own.every(({ when }) => 'at' in when && when.at === 4_000)
      return has(each, 'publish') && own.length === 3 && (areLate || has(each, 'hang'))
    }
    const { steps } = smallest([{}, {}, {}], [PUBLISH, ...asks, HANG], fails)
    expect(steps).toMatchObject([at(0), at(4_000), at(4_000), at(4_000)])
  })

  test('a rounder instant with another seed', () => {
    const late: Step = { when: { at: 1_234 }, do: 'withdraw', version: '1.1.0' }
    const fails = ({ seed, steps }: Schedule) => {
      const { when } = steps.find((step) => step.do === 'withdraw') ?? {}
      return when !== undefined && 'at' in when && when.at === (seed === 2 ? 1_000 : 1_234)
    }
    expect(smallest([{}], [late], fails)).toMatchObject({ seed: 2, steps: [{ when: { at: 1_000 } }] })
  })
})

test('a step that has to meet what comes round meets its first turn', () => {
  const fails = ({ steps }: Schedule) =>
    steps.some((step) => step.do === 'withdraw' && 'at' in step.when && step.when.at % 30_000 === 14_000)
  const late: Step = { when: { at: 134_000 }, do: 'withdraw', version: '1.1.0' }
  expect(smallest([{}], [late], fails).steps).toMatchObject([{ when: { at: 14_000 } }])
})

test('a machine that comes after others still does when they have other names', () => {
  const fails = ({ topology, steps }: Schedule) =>
    steps.some(
      (step) =>
        step.do === 'hang' && topology.machines.some(({ id, after }) => id === step.machine && after?.length === 2),
    )
  const { topology } = smallest([{}, {}, { after: ['m0', 'm1'] }], [HANG], fails)
  expect(topology.machines.map(({ id, after }) => [id, after])).toEqual([
    ['m0', ['m1', 'm2']],
    ['m1', undefined],
    ['m2', undefined],
  ])
})

test('a step that only keeps the run going becomes a wait', () => {
  const crashes = { when: { at: 0 }, do: 'power-cut', machine: 'm0', forMs: 1_000 } as const
  const drawn: Schedule = {
    ...BARE,
    topology: cluster({ both: 1 }),
    tuning: QUICK,
    steps: [crashes, { ...HANG, machine: 'm0', when: { at: 7_300 } }],
  }
  const lastsMs = ({ steps }: Schedule) => Math.max(0, ...steps.map(({ when }) => ('at' in when ? when.at : 0)))
  const fails = (each: Schedule) => each.steps[0]?.do === 'power-cut' && each.steps.length > 1 && lastsMs(each) >= 7_000
  const phases = [
    ['storm', 500],
    ['judge', 9_900],
  ] as const
  const history = () => phases.map(([phase, at]) => ({ kind: 'phase', phase, at }) as Event)
  const { steps } = minimise(drawn, fails, { keepTopology: true, history }).schedule
  expect(steps).toMatchObject([{ do: 'power-cut' }, { when: { at: 10_000 }, do: 'wait' }])
})
