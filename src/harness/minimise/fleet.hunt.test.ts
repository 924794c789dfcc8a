import { isDeepStrictEqual } from 'node:util'
import { describe, expect, test } from '@jest/globals'
import fc from 'fast-check'
import { readUnit } from '../../fleet/read-unit.ts'
import { conflictBetween } from '../../fleet/x-fleet/conflicts.ts'
import { matchesGlob } from '../../fleet/x-fleet/glob.ts'
import { hasFleet } from '../../machine/topology.ts'
import { cluster, scheduleArbitrary } from '../../schedule/arbitrary.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { PLAIN, service } from '../../invariants/fleet/fleet-story-fixture.ts'
import { PLAIN_FILE } from './files.ts'
import { bringsUnit } from './fleet.ts'
import { minimise } from './minimise.ts'
import { simplerSteps } from '../../schedule/kinds.ts'

const drawn = scheduleArbitrary({ pace: 'quick', maxSteps: 20, updates: 'never', fleet: 'always' })
const count = ({ steps }: Schedule, kind: string): number => steps.filter((step) => step.do === kind).length

function smallest(fails: (candidate: Schedule) => boolean, from = fails): Schedule {
  const start = fc.sample(drawn, { seed: 3, numRuns: 1_000 }).find(from)
  return minimise(start!, fails, { keepTopology: false }).schedule
}

describe('minimise, of units', () => {
  test('keeps none of them where they have no part', () => {
    const { topology, tuning, steps } = smallest((candidate) => count(candidate, 'hang') >= 1)
    expect(steps.map((step) => step.do)).toEqual(['hang'])
    expect(topology.machines.map(({ fleet }) => fleet)).toEqual([undefined])
    expect(tuning.fleet).toBeUndefined()
  })

  test('machines say the same of themselves, and what a step names is still there', () => {
    const hasBoth = (candidate: Schedule) =>
      count(candidate, 'start-unit') >= 1 && count(candidate, 'destroy-unit') >= 1
    const { topology, tuning, steps } = smallest(hasBoth)
    expect(steps.map((step) => step.do).toSorted()).toEqual(['destroy-unit', 'start-unit'])
    expect(topology.machines.flatMap(({ fleet }) => fleet ?? [])).toEqual(
      topology.machines.flatMap(({ fleet }) => (fleet ? [{ metadata: {} }] : [])),
    )
    expect(hasFleet(topology)).toBe(true)
    expect(tuning.fleet).toBeDefined()
  })

  test('units that have to have the same file get a plainer one together', () => {
    const needed = '\n[X-Fleet]\nGlobal=true\n'
    const file = `[Service]\nExecStart=/usr/bin/true --stop-ms 800\nTimeoutStopSec=2\n${needed}`
    const [setting] = fc.sample(drawn, { seed: 3, numRuns: 1 })
    const machine = setting!.topology.machines.find(({ fleet }) => fleet)!.id
    const steps = ['a', 'b'].map((name) => ({
      when: { at: 0 },
      do: 'load-unit',
      machine,
      unit: `${name}.service`,
      file,
    }))
    const filesOf = (schedule: Schedule) => schedule.steps.filter(bringsUnit).map((step) => step.file)
    const fails = (candidate: Schedule) => {
      const [one, other] = filesOf(candidate)
      return one === other && /Service.*ExecStart=.*X-Fleet.*Global=true/s.test(one ?? '')
    }
    const { schedule } = minimise({ ...setting!, steps: steps as Step[] }, fails, { keepTopology: false })
    expect(filesOf(schedule)).toEqual([PLAIN_FILE + needed, PLAIN_FILE + needed])
  })

  test('metadata that it takes to fail are kept', () => {
    const inZoneB = ({ topology }: Schedule) => topology.machines.some(({ fleet }) => fleet?.metadata['zone'] === 'b')
    const { topology, steps } = smallest(inZoneB)
    expect(steps).toEqual([])
    expect(topology.machines).toHaveLength(1)
    expect(topology.machines[0]?.fleet).toEqual({ metadata: { zone: 'b' } })
  })

  test('a unit file has no line that it need not have', () => {
    const conflicts = ({ steps }: Schedule) =>
      steps.some((step) => step.do === 'start-unit' && step.file?.includes('Conflicts=') === true)
    expect(smallest(conflicts).steps).toMatchObject([
      { do: 'start-unit', file: expect.stringMatching(/^\[Service\]\nExecStart=\S+.*\n\s*Conflicts=.*\s*$/) },
    ])
  })

  test('nor an option, a command or an empty line', () => {
    const file = '\n[Service]\nExecStart=/bin/old\nExecStart=\nExecStart=/usr/bin/app --port 80 --stop-ms 300\n\n\n'
    const [some] = fc.sample(drawn, { seed: 3, numRuns: 1 })
    const steps: Step[] = [{ when: { at: 0 }, do: 'submit-unit', machine: 'm0', unit: 'a.service', file }]
    const topology = { machines: cluster({ both: 1 }).machines.map((each) => ({ ...each, fleet: { metadata: {} } })) }
    const fails = (each: Schedule): boolean => JSON.stringify(each.steps).includes('--stop-ms 300')
    expect(minimise({ ...some!, topology, steps }, fails, { keepTopology: false }).schedule.steps).toMatchObject([
      { file: '[Service]\nExecStart=/usr/bin/app --stop-ms 300\n' },
    ])
  })

  test('of files that do the same harm the plainest is taken', () => {
    const [some] = fc.sample(drawn, { seed: 3, numRuns: 1 })
    const topology = { machines: cluster({ both: 1 }).machines.map((each) => ({ ...each, fleet: { metadata: {} } })) }
    const file = '[Service]\nExecStart=/usr/bin/app --stop-ms 300\n'
    const steps: Step[] = [{ when: { at: 0 }, do: 'submit-unit', machine: 'm0', unit: 'a.service', file }]
    const fails = (each: Schedule): boolean =>
      count(each, 'submit-unit') === 1 && /--stop-ms|--ignore-term/.test(JSON.stringify(each.steps))
    expect(minimise({ ...some!, topology, steps }, fails, { keepTopology: false }).schedule.steps).toMatchObject([
      { file: '[Service]\nExecStart=/usr/bin/app --ignore-term\n' },
    ])
  })

  test('are brought first, where steps that only passed the time can go then', () => {
    const [some] = fc.sample(drawn, { seed: 3, numRuns: 1 })
    const { machine } = some!.steps.find((step) => step.do === 'start-unit')!
    const ask = (at: number): Step => ({ when: { at }, do: 'ask-reboot', machine })
    const start = (at: number): Step => ({ when: { at }, do: 'submit-unit', machine, unit: 'a.service', file: PLAIN })
    const ways = [
      [ask(1_000), start(3_000), ask(4_000)],
      [start(0), ask(5_000), ask(5_000)],
      [start(0), ask(5_000)],
    ]
    const fails = ({ steps }: Schedule) => ways.some((way) => isDeepStrictEqual(way, steps))
    expect(minimise({ ...some!, steps: ways[0]! }, fails, { keepTopology: true }).schedule.steps).toEqual(ways[2])
  })

  test('a cluster of one’s own stays as it is', () => {
    const [schedule] = fc.sample(drawn, { seed: 5, numRuns: 1 })
    expect(minimise(schedule!, () => true, { keepTopology: true }).schedule.topology).toEqual(schedule!.topology)
  })

  test('and so do somebody’s own unit files', () => {
    const files = ({ steps }: Schedule) =>
      steps.flatMap((step) => ('file' in step && step.file !== undefined ? step.file : []))
    const schedule = fc
      .sample(drawn, { seed: 5, numRuns: 50 })
      .find((each) => files(each).length > 1 && files(each).every((file) => file.includes('X-Fleet')))
    const starts = (each: Schedule): boolean => files(each).length > 0
    const [kept] = files(minimise(schedule!, starts, { keepTopology: false, keepFiles: true }).schedule)
    expect(files(schedule!)).toContain(kept)
    expect(kept).toMatch(/X-Fleet/)
  })

  test('instances are numbered, and what need not run is named once', () => {
    const [some] = fc.sample(drawn, { seed: 5, numRuns: 1 })
    const [one, other] = ['db@7.service', 'db@4.service']
    const steps = [one, other].map((unit): Step => ({
      when: { at: 0 },
      do: 'start-unit',
      machine: 'm0',
      unit,
      file: PLAIN,
    }))
    const expected = { violated: [], notRunning: [one, other, one] }
    const fails = ({ steps: each }: Schedule): boolean =>
      new Set(each.flatMap((step) => ('unit' in step && step.unit.includes('@') ? step.unit : []))).size === 2
    const small = minimise({ ...some!, steps, expect: expected }, fails, { keepTopology: false }).schedule
    expect(small.steps).toMatchObject([{ unit: 'a@1.service' }, { unit: 'a@2.service' }])
    expect(small.expect?.notRunning).toEqual(['a@1.service', 'a@2.service'])
  })
})

describe('minimise, of units that conflict', () => {
  const [some] = fc.sample(drawn, { seed: 3, numRuns: 1 })
  const topology = { machines: cluster({ both: 1 }).machines.map((each) => ({ ...each, fleet: { metadata: {} } })) }
  const start = (unit: string, file: string): Step => ({ when: { at: 0 }, do: 'start-unit', machine: 'm0', unit, file })
  const against = (glob: string, file = PLAIN_FILE): string => `${file}\n[X-Fleet]\nConflicts=${glob}\n`
  const program = (options: string): string => `${PLAIN_FILE.trim()} ${options}\n`
  const units = ({ steps }: Schedule) => steps.filter(bringsUnit).map(({ unit, file }) => readUnit(unit, file))
  const ended = (steps: readonly Step[], fails: (each: Schedule) => boolean) =>
    minimise({ ...some!, topology, steps }, fails, { keepTopology: false }).schedule.steps

  test('ends in the same two, whichever of them says so, in which words, and whichever is first', () => {
    const served = program('--port 80')
    const fails = (each: Schedule): boolean =>
      JSON.stringify(each.steps).includes('--port 80') &&
      units(each).some((one, _, all) => all.some((other) => conflictBetween(one, other) !== undefined))
    const ends = [
      [start('cat.service', served), start('dog.service', against('*t.service'))],
      [start('b.service', against('a.service', served)), start('a.service', PLAIN_FILE)],
      [start('a.service', PLAIN_FILE), start('b.service', against('a.service', served))],
    ].map((steps) => ended(steps, fails))
    expect(ends[0]).toMatchObject([{ unit: 'a.service' }, { unit: 'b.service' }])
    expect(ends).toEqual([ends[0], ends[0], ends[0]])
  })

  test('a unit that is only spoken of has a plain name too, but one that machines have keeps its own', () => {
    const needing = `[Unit]\nRequires=docker.service\n\n${PLAIN_FILE}`
    const fails = (each: Schedule): boolean =>
      JSON.stringify(each.steps).includes('Requires=docker.service') &&
      units(each).some(({ name, requirements }) => requirements.conflicts.some((glob) => !matchesGlob(glob, name)))
    for (const other of ['sidekick.service', 'z.service', '*t.service']) {
      expect(ended([start('dog.service', against(other, needing))], fails)).toMatchObject([
        { unit: 'a.service', file: expect.stringMatching(/^Conflicts=b\.service$/m) },
      ])
    }
  })

  test('of programs that do the same harm the plainest is taken, whatever else the file has to say', () => {
    const fails = (each: Schedule): boolean =>
      /--stop-ms|--ignore-term/.test(JSON.stringify(each.steps)) && units(each).some((unit) => unit.requirements.global)
    const global = (options: string): string => `${program(options)}\n[X-Fleet]\nGlobal=true\n`
    expect(ended([start('a.service', global('--stop-ms 300'))], fails)).toMatchObject([
      { file: global('--ignore-term') },
    ])
  })

  test('zones are called by the order in which the steps name them', () => {
    const isOutOfItsZone = ({ steps, topology: { machines } }: Schedule): boolean => {
      const wanted = /zone=(\w+)/.exec(JSON.stringify(steps))?.[1]
      const has = machines[0]?.fleet?.metadata['zone']
      return wanted !== undefined && has === wanted && steps.some((step) => step.do === 'set-metadata')
    }
    const [one, other] = [
      ['a', 'b'],
      ['west', 'a'],
    ].map(([from, to]) => {
      const machines = topology.machines.map((each) => ({ ...each, fleet: { metadata: { zone: from! } } }))
      const steps: Step[] = [
        start('a.service', `${PLAIN_FILE}\n[X-Fleet]\nMachineMetadata=zone=${from}\n`),
        { when: { at: 0 }, do: 'set-metadata', machine: 'm0', key: 'zone', value: to! },
      ]
      return minimise({ ...some!, topology: { machines }, steps }, isOutOfItsZone, { keepTopology: false }).schedule
    })
    expect(other).toEqual(one)
  })

  test('another file does what took a step', () => {
    const [slow, stop] = [program('--port 80'), { when: { at: 0 }, do: 'stop-unit', machine: 'm0', unit: 'a.service' }]
    const fails = (each: Schedule): boolean => {
      const text = JSON.stringify(each.steps)
      const replaces = text.includes('Replaces=') && each.steps.length === 2
      return text.includes('--port 80') && units(each).length === 2 && (replaces || count(each, 'stop-unit') === 1)
    }
    expect(ended([start('a.service', slow), start('b.service', PLAIN_FILE), stop as Step], fails)).toHaveLength(2)
  })

  test('a program takes no longer than it must, in one line', () => {
    const fails = (each: Schedule): boolean =>
      each.steps.some((step) => bringsUnit(step) && /app (?:\\\n +)?--after-ms [2-9]000/.test(step.file))
    expect(ended([start('a.service', program('\\\n  --after-ms 7000'))], fails)).toMatchObject([
      { file: program('--after-ms 2000') },
    ])
  })
})

test.each([
  ['leave-garbage', { record: 'unit', name: 'stray@1.service', garbage: '[]' }, { name: 'stray', garbage: '' }],
  ['set-metadata', { machine: 'm0', key: 'zone', value: null }, { value: 'a' }],
])('%s ends with the first values that will do', (kind, fields, ends) => {
  const [some] = fc.sample(drawn, { seed: 3, numRuns: 1 })
  const find = { ...some!, steps: [{ when: { at: 0 }, do: kind, ...fields } as Step] }
  const { schedule } = minimise(find, (each) => count(each, kind) === 1, { keepTopology: false })
  expect(schedule.steps).toMatchObject([ends])
})

describe('simpler unit files', () => {
  const when = { at: 0 }

  test('lack one line each; an empty one does not count, and what a unit cannot start without stays', () => {
    const step: Step = { when, do: 'start-unit', machine: 'm0', unit: 'a.service', file: service('Global=true') }
    const lines = step.file!.split('\n').filter((line) => line !== '')
    const without = simplerSteps(step).map((each) =>
      'file' in each ? each.file?.split('\n').filter(Boolean) : undefined,
    )
    expect(without).toEqual(lines.slice(2).map((line) => lines.filter((other) => other !== line)))
  })

  test('there are none of a step without one', () => {
    expect(simplerSteps({ when, do: 'start-unit', machine: 'm0', unit: 'a.service' })).toEqual([])
    expect(simplerSteps({ when, do: 'hang', machine: 'm0', forMs: 1 })).toEqual([])
  })
})
