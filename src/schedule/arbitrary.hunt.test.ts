import { describe, expect, test } from '@jest/globals'
import fc from 'fast-check'
import { ownUnits, type Units } from '../actions/unit-pool.ts'
import { reboots } from '../actions/ask-reboot.ts'
import { actions } from '../actions/index.ts'
import { LADDER } from '../actions/versions.ts'
import { faults } from '../faults/index.ts'
import { hasUpdates, membersOf, updatersOf } from '../machine/topology.ts'
import { QUICK, QUICK_FLEET, QUICK_UPDATES, REALISTIC, type Tuning } from '../machine/tuning.ts'
import { compareVersions } from '../updates/version.ts'
import { cluster, scheduleArbitrary } from './arbitrary.ts'
import { type JsonSchema, jsonSchemaOf } from './schema-walk.ts'
import { topologySchema } from './setting-schema.ts'
import type { Schedule, Step } from './schedule.ts'
import { unitsOf } from './with-units.ts'

const of = <K extends Step['do']>({ steps }: Schedule, kind: K) =>
  steps.filter((step): step is Extract<Step, { readonly do: K }> => step.do === kind)

describe('drawn schedules', () => {
  test('one in three is about updates, where that is left open', () => {
    const drawn = fc.sample(scheduleArbitrary({ pace: 'quick' }), { seed: 1, numRuns: 600 })
    const updating = drawn.filter(({ topology }) => hasUpdates(topology)).length
    expect(updating).toBeGreaterThan(150)
    expect(updating).toBeLessThan(250)
  })

  test('without updates, no time, instant and step is of updates', () => {
    fc.assert(
      fc.property(scheduleArbitrary({ pace: 'mixed', updates: 'never', fleet: 'never' }), (schedule) => {
        expect(schedule.tuning.updates).toBeUndefined()
        expect(JSON.stringify(schedule)).not.toMatch(/"(?:rollout|slot|update|boot\.slot)|publish|configure|-disk/)
        expect(schedule.steps[0]?.do).toBe('ask-reboot')
      }),
    )
  })

  test('beside a reboot by hand a FleetLock server stands still for one call, and without one for longer', () => {
    const { machines } = cluster({ members: 1, workers: 2 })
    const topology = { machines: machines.map((machine) => ({ ...machine, strategy: 'fleetlock' as const })) }
    const drawn = fc.sample(scheduleArbitrary({ topology, tuning: QUICK }), { seed: 1, numRuns: 1_000 })
    const longestHang = (byHand: boolean) =>
      Math.max(
        ...drawn
          .filter((schedule) => of(schedule, 'operator-reboot').length > 0 === byHand)
          .flatMap((schedule) => of(schedule, 'impair-fleetlock'))
          .map(({ how, forMs }) => (how === 'hung' ? forMs : 0)),
      )
    expect(longestHang(true)).toBe(QUICK.callTimeoutMs)
    expect(longestHang(false)).toBeGreaterThan(2 * QUICK.callTimeoutMs)
  })

  test('a FleetLock machine whose requests outlive its boot is asked to reboot once, and does not update itself', () => {
    const { machines } = cluster({ members: 1, workers: 2 })
    const asksOfLate = (more: object, tuning = QUICK) => {
      const topology = {
        machines: machines.map((machine) => ({ ...machine, strategy: 'fleetlock' as const, ...more })),
      }
      return fc.sample(scheduleArbitrary({ topology, tuning }), { seed: 1, numRuns: 500 }).flatMap((schedule) =>
        of(schedule, 'lose-answer')
          .filter(({ calls, lateMs = 0 }) => calls === 'requests' && lateMs > tuning.callTimeoutMs / 2)
          .map(({ machine }) =>
            [...of(schedule, 'ask-reboot'), ...of(schedule, 'operator-reboot')].filter(
              (ask) => ask.machine === machine,
            ),
          )
          .map((asks) => new Set(asks.map(({ when }) => JSON.stringify(when))).size),
      )
    }
    expect(new Set(asksOfLate({}))).toEqual(new Set([1]))
    expect(asksOfLate({ channel: 'alpha' }, QUICK_UPDATES)).toEqual([])
  })

  test('a machine that changed its group is rebooted by hand, unless a store that is full, or whose members fail or reboot at first, may have left that group open', () => {
    const drawn = fc.sample(scheduleArbitrary({ pace: 'quick', updates: 'always', fleet: 'never' }), {
      seed: 1,
      numRuns: 1_500,
    })
    const mayFail = ({ steps, topology }: Schedule): boolean =>
      steps.some((step) => {
        const isEarly = 'at' in step.when && step.when.at < 100
        return step.do === 'fill-store' || (isEarly && 'machine' in step && membersOf(topology).includes(step.machine))
      })
    const byHand = (fails: boolean) =>
      new Set(
        drawn
          .filter((schedule) => mayFail(schedule) === fails)
          .flatMap((schedule) =>
            of(schedule, 'configure')
              .filter(({ text }) => text?.includes('LOCKSMITHD_GROUP=closed'))
              .map((moved) => of(schedule, 'operator-reboot').some(({ machine }) => machine === moved.machine)),
          ),
      )
    expect([byHand(false), byHand(true)]).toEqual([new Set([true]), new Set([false])])
    // its own first reboot is no such reason
    const movesMember = (schedule: Schedule): boolean =>
      of(schedule, 'configure').some(
        ({ text, machine }) => text?.includes('=closed') && membersOf(schedule.topology).includes(machine),
      )
    expect(drawn.filter((schedule) => movesMember(schedule) && !mayFail(schedule)).length).toBeGreaterThan(20)
  })

  test('a given cluster decides by its channels', () => {
    const topology = cluster({ both: 3 })
    const channelled = { machines: topology.machines.map((machine) => ({ ...machine, channel: 'beta' })) }
    const arbitrary = fc.record({
      without: scheduleArbitrary({ pace: 'quick', updates: 'always', topology }),
      having: scheduleArbitrary({ pace: 'quick', updates: 'never', topology: channelled }),
    })
    fc.assert(
      fc.property(arbitrary, ({ without, having }) => {
        expect(of(without, 'publish')).toEqual([])
        expect(having.topology).toBe(channelled)
        const promoted = of(having, 'promote').find(({ channel }) => channel === 'beta')
        expect(of(having, 'publish').map((step) => step.version)).toContain(promoted?.version)
      }),
      { numRuns: 50 },
    )
  })

  describe('a given cluster with times of its own', () => {
    const topology = cluster({ both: 3 })
    const slow = { ...REALISTIC, bootMs: 4_200_000, goodAfterMs: 1, settleMs: 108_000_000 }
    const startsAt = '2026-03-10T20:00:00Z'
    const timesOf = (options: object) =>
      new Set(
        fc
          .sample(scheduleArbitrary({ topology, startsAt, ...options }), { seed: 1, numRuns: 50 })
          .map(({ tuning, startsAt: at }) => JSON.stringify([tuning, at])),
      )
    test('has steps around the moments when its windows open and close', () => {
      const [from, to] = [
        { start: '21:00', length: '30m' },
        { start: '21:20', length: '40m' },
      ]
      const machines = topology.machines.map((machine, index) => ({ ...machine, window: index === 0 ? from : to }))
      const options = { topology: { machines }, startsAt, tuning: { ...REALISTIC, stormMs: 4 * 3_600_000 } }
      const upMs = REALISTIC.bootMs + REALISTIC.goodAfterMs
      const drawn = fc.sample(scheduleArbitrary(options), { seed: 1, numRuns: 120 }).flatMap(({ steps }) => steps)
      for (const minutes of [60, 80, 90, 120]) {
        const near = ({ when }: (typeof drawn)[number]) =>
          'at' in when && Math.abs(when.at + upMs - minutes * 60_000) <= 3 * REALISTIC.callTimeoutMs
        expect(drawn.filter(near).length).toBeGreaterThan(6)
      }
    })

    const only = (tuning: Tuning) => new Set([JSON.stringify([tuning, startsAt])])

    test('keeps them, and its calendar', () => expect(timesOf({ tuning: slow })).toEqual(only(slow)))

    test('keeps with a pace how long its machines take to boot, and to come back', () => {
      const { bootMs, settleMs } = slow
      expect(timesOf({ tuning: slow, pace: 'realistic' })).toEqual(only({ ...REALISTIC, bootMs, settleMs }))
    })

    test('has those of the pace where that says otherwise, or where the file had those of another', () => {
      expect(timesOf({ tuning: slow, pace: 'quick' })).toEqual(only(QUICK))
      expect(timesOf({ tuning: QUICK, pace: 'realistic' })).toEqual(only(REALISTIC))
    })

    test('and so has one that runs units', () => {
      const fleet = { ...QUICK_FLEET, ttlSeconds: 7 }
      const units = { machines: topology.machines.map((spec) => ({ ...spec, fleet: { metadata: {} } })) }
      expect(timesOf({ topology: units, tuning: { ...slow, fleet } })).toEqual(only({ ...slow, fleet }))
    })
  })

  const updating = scheduleArbitrary({ pace: 'mixed', updates: 'always' })

  test('a machine that no lock can help does not update itself', () => {
    fc.assert(
      fc.property(updating, ({ topology, tuning }) => {
        expect(tuning.updates).toBeDefined()
        expect(updatersOf(topology).length).toBeGreaterThan(0)
        expect(reboots(topology)).toEqual(expect.arrayContaining([...updatersOf(topology)]))
      }),
    )
  })

  test('releases ascend', () => {
    expect(LADDER.toSorted(compareVersions)).toEqual(LADDER)
    fc.assert(
      fc.property(updating, (schedule) => {
        const published = of(schedule, 'publish')
        expect(published[0]?.version).toBe('1.1.0')
        const versions = [...new Set(published.map(({ version }) => version))]
        expect(versions).toEqual(LADDER.slice(0, versions.length))
      }),
    )
  })

  test('a version is one build, but for a slip now and then', () => {
    const slipped = fc.sample(updating, { seed: 1, numRuns: 400 }).filter((schedule) => {
      const published = of(schedule, 'publish')
      const builds = new Set(published.map(({ version, behaviour = 'boots' }) => `${version} ${behaviour}`))
      return builds.size > new Set(published.map(({ version }) => version)).size
    })
    expect(slipped.length).toBeGreaterThan(0)
    expect(slipped.length).toBeLessThan(20)
  })

  test('no strategy is drawn that breaks promises by itself', () => {
    fc.assert(
      fc.property(updating, (schedule) => {
        for (const { machine, strategy } of of(schedule, 'configure')) {
          const { roles } = schedule.topology.machines.find(({ id }) => id === machine)!
          expect(strategy).not.toBe('reboot')
          if (!roles.includes('etcd')) expect(strategy).not.toBe('best-effort')
        }
      }),
    )
  })

  test('every kind of step that does something is drawn, and every field of one', () => {
    // clusters in which every kind is applicable, and so many that each is drawn a dozen times
    const applicable = scheduleArbitrary({ pace: 'mixed', updates: 'always', fleet: 'always' })
    const drawn = fc.sample(applicable, { seed: 1, numRuns: 2_000 })
    const steps = drawn.flatMap((schedule) => schedule.steps)
    const missing = Object.values({ ...actions, ...faults }).flatMap((kind) => {
      const ofItsKind = steps.filter((step) => step.do === kind.do)
      return neverGiven(jsonSchemaOf(kind.schema), ofItsKind, kind.do)
    })
    expect(missing.filter((field) => !field.startsWith('wait.'))).toEqual([])
    const kinds = new Set(drawn.flatMap(({ steps }) => steps.map((step) => step.do)))
    expect([...kinds, 'wait'].toSorted()).toEqual(Object.keys({ ...actions, ...faults }).toSorted())
  })
})

test('every field of a machine is drawn, but for its image', () => {
  const drawn = fc.sample(scheduleArbitrary({ turns: true }), { seed: 1, numRuns: 3_000 })
  const machines = drawn.flatMap(({ topology }) => topology.machines)
  const schema = jsonSchemaOf(topologySchema.shape.machines.element)
  expect(neverGiven(schema, machines, 'machine')).toEqual(['machine.image'])
})

/** The fields of a schema, also those within others, that none of these values has. */
function neverGiven(schema: JsonSchema, values: readonly unknown[], path: string): readonly string[] {
  if (values.length === 0 && path.includes('.')) return [path]
  return [schema, ...(schema.anyOf ?? [])].flatMap(({ properties = {} }) =>
    Object.entries(properties).flatMap(([field, inner]) => {
      const given = values.map((value) => (value as Record<string, unknown> | null)?.[field])
      return neverGiven(
        inner,
        given.filter((value) => value !== undefined),
        `${path}.${field}`,
      )
    }),
  )
}

test('units of the samples need not run, and those of a person are to', () => {
  const drawn = (units?: Units): readonly Schedule[] =>
    fc.sample(scheduleArbitrary({ fleet: 'always', ...(units && { units }) }), { numRuns: 50, seed: 1 })
  const own = ownUnits([{ name: 'my-app@.service', text: '[Service]\nExecStart=/opt/serve\n' }])
  expect(drawn().some(({ expect: expected }) => expected?.notRunning?.includes('my-app@1.service'))).toBe(true)
  expect(drawn(own).filter(({ expect: expected }) => expected !== undefined)).toEqual([])
})

test('but for one whose peer was not drawn, also in turn', () => {
  const follows = (peer: string) => `[Service]\nExecStart=/opt/serve\n[X-Fleet]\nMachineOf=${peer}\n`
  const units = ownUnits([
    { name: 'a.service', text: '[Service]\nExecStart=/opt/serve\n' },
    { name: 'b.service', text: follows('a.service') },
    { name: 'c.service', text: follows('b.service') },
  ])
  const excusedWith = new Map<string, string>()
  for (const schedule of fc.sample(scheduleArbitrary({ fleet: 'always', units, maxSteps: 6 }), {
    numRuns: 200,
    seed: 1,
  })) {
    if (schedule.steps.some((step) => /^(submit|unload|destroy)-unit$/.test(step.do))) continue
    const letters = (names: readonly string[] = []) =>
      names
        .map((name) => name.charAt(0))
        .toSorted()
        .join('')
    excusedWith.set(letters(unitsOf(schedule).map(({ name }) => name)), letters(schedule.expect?.notRunning))
  }
  expect(Object.fromEntries(excusedWith)).toMatchObject({ abc: '', ab: '', ac: 'c', bc: 'bc' })
})
