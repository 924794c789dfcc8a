// Rules and pieces of one's own that return something else than their types say.

import { expect, test } from '@jest/globals'
import * as seatrial from '../../index.ts'
import { checkedRules } from './rule-results.ts'

const { reference, ENGINE_RULES, FLEET_ENGINE_RULES, SERVER_RULES } = seatrial

const scheduleOf = (machines: object, ...steps: readonly object[]): seatrial.Schedule =>
  seatrial.parseSchedule(
    JSON.stringify({
      ...{ seatrial: 'cluster', version: 1, times: 'quick', groups: { etcd: { machines: 3, ...machines } } },
      steps: steps.map((step) => ({ when: { at: 0 }, ...step })),
    }),
  )

const UPDATE = scheduleOf({ channel: 'alpha' }, { do: 'publish', version: '1.1.0', channel: 'alpha' })
const LIST = scheduleOf({ units: {} }, { do: 'list', machine: 'etcd-1', what: 'units' })
const unit = (options: string) =>
  scheduleOf(
    { units: {} },
    {
      do: 'start-unit',
      machine: 'etcd-1',
      unit: 'a.service',
      file: `[Service]\nExecStart=/bin/sleep infinity\n${options}`,
    },
  )
const REBOOT = scheduleOf({ strategy: 'fleetlock' }, { do: 'ask-reboot', machine: 'etcd-1' })

const play = (pieces: object, schedule = UPDATE) =>
  seatrial.runTrialNow(seatrial.simWorld, schedule, { ...reference, ...pieces })

const engine = (rules: object): Partial<seatrial.Platform> => ({
  updateEngine: (context, handle) =>
    seatrial.updateEngine(seatrial.engineConfig(context), handle, { ...ENGINE_RULES, ...rules }),
})
const server = (rules: object): Partial<seatrial.Platform> => ({
  openUpdates: (config) => seatrial.openUpdateService(config, { ...SERVER_RULES, ...rules }),
})
const service = (parts: object): Partial<seatrial.Platform> => ({
  openUpdates: (config) => ({ ...reference.openUpdates(config), ...parts }),
})
const fleet = (parts: object) => ({ fleet: { ...reference.fleet, ...parts } })
const deciding = (fields: object) =>
  server({ decide: (asked: never) => ({ ...SERVER_RULES.decide(asked), ...fields }) })

const leading = (rules: object) =>
  fleet({ engine: (parts: never) => seatrial.fleetEngine(parts, { ...FLEET_ENGINE_RULES, ...rules }) })
const placing = (planner: () => unknown) => leading({ planner })

const nothing = (): void => {}

function* silent(): seatrial.Program<void> {
  yield* seatrial.now()
}

test.each<[string, object, seatrial.Schedule?]>([
  ['what planner returns is undefined', placing(nothing), LIST],
  ['what decide returns is undefined, expected { commands, waiting }', placing(() => ({ decide: nothing })), LIST],
  ['what leaseSeconds returns is undefined, expected a number of seconds', leading({ leaseSeconds: nothing }), LIST],
  ['what guarded returns is undefined, expected a list', leading({ guarded: nothing }), unit('')],
  [
    'what whyNot returns is "no room", expected a text for each machine',
    leading({ whyNot: () => 'no room' }),
    unit('[X-Fleet]\nMachineMetadata=disk=none\n'),
  ],
  ["what verdict returns is true, expected { kind: 'ok' } or", engine({ verdict: () => true })],
  ['what verdict returns: its says is undefined', engine({ verdict: () => ({ kind: 'refused', reason: 'no' }) })],
  ['what target returns is "B", expected one of "a", "b"', engine({ target: () => 'B' })],
  ['what mayInstall returns is undefined, expected true or false', engine({ mayInstall: nothing })],
  ['what mayInstall returns is a program', engine({ mayInstall: silent })],
  ['what decide returns is undefined', server({ decide: nothing })],
  ['what decide returns: its kind is "granted"', deciding({ kind: 'granted' })],
  ['what decide returns: its instance is undefined', deciding({ instance: undefined })],
  ['what decide returns: its package is "1.1.0"', deciding({ package: '1.1.0' })],
  ['what checkedIn returns is undefined', server({ checkedIn: nothing })],
  ['what registerEvent returns is undefined', server({ registerEvent: nothing })],
  ['what rolloutAfter returns is a program', server({ rolloutAfter: silent })],
  ['what omaha returns is undefined', service({ omaha: silent })],
  ['what omaha returns is undefined, expected a program', service({ omaha: nothing })],
  ['what admin returns is undefined', service({ admin: silent })],
  ['what answerFleetLock returns is undefined', { answerFleetLock: silent }, REBOOT],
  ['what answerApi returns is undefined', fleet({ answerApi: silent }), LIST],
  ['the platform has no fleet, expected one', { fleet: undefined }, LIST],
  ['what openCache returns is undefined', fleet({ openCache: nothing }), LIST],
  ['what openSession returns is undefined', fleet({ openSession: nothing }), LIST],
])('the platform has crashed: %s', (...[says, pieces, schedule]) => {
  const { judgement } = play(pieces, schedule)
  const verdict = judgement.invariants.find(({ id }) => id === 'no-crash')?.verdict
  expect(verdict?.kind === 'violated' && verdict.violation.says).toContain(says)
})

function onlyItsEnd(...given: Parameters<seatrial.ServerRules['rolloutAfter']>) {
  const after = seatrial.SERVER_RULES.rolloutAfter(...given)
  return after === 'goes-on' ? undefined : after
}

test.each<[string, object]>([
  ['anything that is true', engine({ mayInstall: () => 1 })],
  ['nothing, where that is no', engine({ replaces: nothing })],
  ['nothing, where the rollout goes on', server({ rolloutAfter: onlyItsEnd })],
  [
    'what it keeps beside it',
    engine({
      allows: true,
      mayInstall(this: { readonly allows: boolean }) {
        return this.allows
      },
    }),
  ],
])('a rule may return %s', (_, pieces) => expect(play(pieces).judgement.verdict).toBe('holds'))

test('a rule may return nothing for a release that the machine fell back from', () => {
  const mayInstall = (version: string, failed: readonly string[]) => !failed.includes(version) || undefined
  const rules = checkedRules({ ...ENGINE_RULES, mayInstall } as seatrial.EngineRules, ENGINE_RULES)
  expect(rules.mayInstall('1.1.0', ['1.1.0'])).toBeUndefined()
})

test('a release that a rule forbids is not said to be one that the machine fell back from', () => {
  const { recording } = play(engine({ mayInstall: () => false }))
  const offered = recording.events.find((event) => event.kind === 'update.checked' && event.result === 'update')
  expect(offered).toMatchObject({ why: 'the rule mayInstall forbids it' })
})

test('a planner of its own decides where units go, and is judged by it', () => {
  const file = '[Service]\nExecStart=/bin/sleep infinity\n[X-Fleet]\nConflicts=*.service\n'
  const starts = ['a', 'b'].map((name) => ({ do: 'start-unit', machine: 'etcd-1', unit: `${name}.service`, file }))
  const schedule = scheduleOf({ units: {} }, ...starts)
  const allOnOne = () => {
    const planner = FLEET_ENGINE_RULES.planner()
    const decide = (snapshot: seatrial.Snapshot): seatrial.Placement => {
      const { commands, waiting } = planner.decide(snapshot)
      return { waiting, commands: commands.map((each) => ({ ...each, machine: 'etcd-1' })) }
    }
    return { decide }
  }
  const verdicts = [FLEET_ENGINE_RULES.planner, allOnOne].map((each) => play(placing(each), schedule).judgement.verdict)
  expect(verdicts).toEqual(['holds', 'violated'])
})

test("rules of fleet's engine may be inherited, as those of a class are", () => {
  const engine = (parts: never) => seatrial.fleetEngine(parts, Object.create(FLEET_ENGINE_RULES))
  expect(play(fleet({ engine }), LIST).judgement.verdict).toBe('holds')
})

function resultOf(rule: string, value: unknown): unknown {
  const rules = checkedRules<object>({ ...FLEET_ENGINE_RULES, [rule]: () => value }, FLEET_ENGINE_RULES)
  return (Reflect.get(rules, rule) as () => unknown)()
}

const GUARD = { key: 'a', target: 'mod-revision', relation: '=', operand: 1 }

test.each<[string, unknown, string]>([
  ['leaseSeconds', NaN, 'is NaN, expected a number of seconds'],
  ['leaseSeconds', Infinity, 'is Infinity, expected a number of seconds'],
  ['keepsForMs', NaN, 'is NaN, expected a number of milliseconds'],
  ['keepsForMs', '1000', 'is "1000", expected a number of milliseconds'],
  ['staleMs', undefined, 'is undefined, expected a number of milliseconds'],
  ['mayLead', silent(), 'is a program, expected true or false'],
  ['whyNot', undefined, 'is undefined, expected a text for each machine'],
  ['whyNot', new Map([['m0', 'no room']]), 'is a Map, expected a text for each machine'],
  ['whyNot', { m0: false }, 'its m0 is false, expected a text'],
  ['guarded', [GUARD, { ...GUARD, relation: '==' }], 'its guards[1].relation is "==", expected one of'],
  ['guarded', [{ ...GUARD, operand: undefined }], 'its guards[0].operand is undefined, expected a number'],
  ['guarded', [{ ...GUARD, target: 'value' }], 'its guards[0].operand is 1, expected a text'],
  ['guarded', [false], 'its guards[0] is false, expected { key, target, relation, operand }'],
])("the rule %s of fleet's engine may not return %p", (rule, value, says) => {
  expect(() => resultOf(rule, value)).toThrow(`what ${rule} returns`)
  expect(() => resultOf(rule, value)).toThrow(says)
})

test.each<[string, unknown]>([
  ['leaseSeconds', 1_000_000],
  ['keepsForMs', 0],
  ['keepsForMs', Infinity],
  ['staleMs', 0],
  ['mayLead', undefined],
  ['whyNot', {}],
  ['whyNot', { m0: 'no room' }],
  ['guarded', []],
  ['guarded', [GUARD, { ...GUARD, target: 'value', operand: 'm0' }]],
])("the rule %s of fleet's engine may return %p", (rule, value) => expect(resultOf(rule, value)).toBe(value))
