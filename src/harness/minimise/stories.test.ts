import { describe, expect, test } from '@jest/globals'
import type { MachineSpec } from '../../machine/topology.ts'
import { QUICK, QUICK_UPDATES, REALISTIC, type Tuning } from '../../machine/tuning.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import { fleetTimes } from '../../schedule/fleet-arbitrary.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { PLAIN_FILE, saying } from './files.ts'
import { minimise } from './minimise.ts'

const AT_ONCE = { when: { at: 0 } }
const HANGS = ['m0', 'm1', 'm2'].map((machine): Step => ({ ...AT_ONCE, do: 'hang', machine, forMs: 1_000 }))

function findOf(each: Partial<MachineSpec>, tuning: Tuning, steps: readonly Step[]): Schedule {
  const machines = cluster({ both: 3 }).machines.map((machine) => ({ ...machine, ...each }))
  return { seatrial: 'schedule', version: 1, seed: 0, topology: { machines }, tuning, steps }
}

/** Of a find of three faults, whose bug shows in this other way too. */
function endOf(each: Partial<MachineSpec>, tuning: Tuning, shows: (schedule: Schedule) => boolean): Schedule {
  const find = findOf(each, tuning, HANGS)
  const asFound = ({ topology, steps }: Schedule) =>
    topology.machines.every((machine) => Object.keys(each).every((field) => field in machine)) &&
    steps.filter((step) => step.do === 'hang').length === 3
  return minimise(find, (other) => asFound(other) || shows(other), { keepTopology: false }).schedule
}

const says = ({ steps }: Schedule, text: string): boolean => steps.some((step) => JSON.stringify(step).includes(text))

test.each(['--ignore-term', '--after-ms 5000'])('a unit with %s that has to move is a plain story', (habit) => {
  const moves = (each: Schedule) =>
    [habit, 'start-unit', 'MachineMetadata', 'set-metadata'].every((text) => says(each, text))
  expect(endOf({ fleet: { metadata: {} } }, fleetTimes(QUICK), moves).steps).toMatchObject([
    { do: 'start-unit' },
    { do: 'set-metadata' },
  ])
})

test.each(['hung', 'late-writes'])('so is a failing release while the update server has the fault %s', (how) => {
  const shows = (each: Schedule) => says(each, '"behaviour":"hangs"') && says(each, `"how":"${how}"`)
  expect(endOf({ channel: 'alpha' }, QUICK_UPDATES, shows).steps).toMatchObject([{ behaviour: 'hangs' }, { how }])
})

test('so is a release without a signature', () => {
  const end = endOf({ channel: 'alpha' }, QUICK_UPDATES, (each) => says(each, '"behaviour":"unsigned"'))
  expect(end.steps).toMatchObject([{ behaviour: 'unsigned' }])
})

test('so is a release on a channel that no machine follows', () => {
  const isElsewhere = (each: Schedule) =>
    says(each, '"channel":"alpha"') && each.topology.machines.some(({ channel }) => channel === 'stable')
  const find = findOf({ channel: 'alpha' }, QUICK_UPDATES, HANGS)
  const { schedule } = minimise(find, isElsewhere, { keepTopology: false })
  expect(schedule.steps).toMatchObject([{ do: 'publish' }])
})

test('so is an unsigned release that a machine has to boot into', () => {
  const boots = (each: Schedule) =>
    says(each, '"behaviour":"unsigned"') && each.topology.machines.some(({ strategy }) => strategy === 'etcd-lock')
  expect(endOf({ channel: 'alpha' }, QUICK_UPDATES, boots).steps).toMatchObject([{ behaviour: 'unsigned' }])
})

test('so is one fault on a cluster that has come to rest', () => {
  const isLate = ({ steps }: Schedule) =>
    steps.length === 1 &&
    steps.every((step) => step.do === 'isolate-member' && 'at' in step.when && step.when.at >= 2_000)
  expect(endOf({}, QUICK, isLate).steps).toMatchObject([{ when: { at: 2_000 }, do: 'isolate-member' }])
})

test('so is one reboot that takes as long as in production', () => {
  const isSlow = (each: Schedule) => says(each, 'ask-reboot') && each.tuning.bootMs === REALISTIC.bootMs
  expect(endOf({}, QUICK, isSlow)).toMatchObject({ tuning: REALISTIC, steps: [{ do: 'ask-reboot' }] })
})

test('a unit asks for no machine where a cluster of one will do', () => {
  const start = { ...AT_ONCE, do: 'start-unit', machine: 'm0', unit: 'a.service' } as const
  const file = PLAIN_FILE.replace('app', 'app --port 80')
  const find = findOf({ fleet: { metadata: {} } }, fleetTimes(QUICK), [
    { ...start, file: saying(file, 'MachineID=m2') },
  ])
  const isOnLast = (each: Schedule) => {
    const count = each.topology.machines.length
    return says(each, 'MachineID') ? count === 3 : count === 1
  }
  const { schedule } = minimise(find, (each) => says(each, '--port 80') && isOnLast(each), { keepTopology: false })
  expect(schedule.steps).toMatchObject([{ file }])
})

test('metadata is no longer set where a second machine moves the unit as well', () => {
  const file = PLAIN_FILE.replace('app', 'app --port 80')
  const steps: Step[] = [
    { ...AT_ONCE, do: 'load-unit', machine: 'm0', unit: 'a.service', file: saying(file, 'MachineMetadata=zone=a') },
    { when: { at: 1_000 }, do: 'set-metadata', machine: 'm0', key: 'zone', value: 'b' },
  ]
  const find = findOf({ fleet: { metadata: { zone: 'a' } } }, fleetTimes(QUICK), steps)
  const moves = (each: Schedule) =>
    says(each, 'MachineMetadata') ? says(each, 'set-metadata') : each.topology.machines.length > 1
  const { schedule } = minimise(
    { ...find, topology: { machines: find.topology.machines.slice(0, 1) } },
    (each) => says(each, 'load-unit') && says(each, '--port 80') && moves(each),
    { keepTopology: false },
  )
  expect(schedule).toMatchObject({ steps: [{ do: 'load-unit', file }], topology: { machines: [{}, {}] } })
})

test('a find that hangs on its seed gives way to a longer one that does not', () => {
  const find = { ...findOf({}, QUICK, HANGS.slice(0, 2)), seed: 4_711 }
  const hangs = ({ steps }: Schedule) => steps.filter((step) => step.do === 'hang').length
  const fails = (each: Schedule) => hangs(each) >= (each.seed === find.seed ? 2 : 3)
  const { schedule } = minimise(find, fails, { keepTopology: false, firstFind: () => findOf({}, QUICK, HANGS) })
  expect([schedule.seed, hangs(schedule)]).toEqual([0, 3])
})

describe('one step of which no find says anything', () => {
  const endWith = (shows: (schedule: Schedule) => boolean) =>
    endOf({ fleet: { metadata: {} } }, fleetTimes(QUICK), shows).steps

  test.each(['revoke-leases', 'stall-fsync', 'compact'])('of the rare kind %s', (kind) => {
    expect(endWith((each) => says(each, `"do":"${kind}"`))).toMatchObject([{ do: kind }])
  })

  test('a fault that outlasts the usual storm', () => {
    const lasts = ({ steps, tuning }: Schedule) =>
      tuning.stormMs >= 50_000 &&
      steps.some((step) => step.do === 'cut' && step.direction === 'answers' && step.forMs >= 50_000)
    expect(endWith(lasts)).toMatchObject([{ do: 'cut', direction: 'answers' }])
  })
})
