// What is somebody's own, given to the package as JavaScript may give it.

import { expect, test } from '@jest/globals'
import { z } from 'zod'
import * as seatrial from '../../index.ts'
import { addOwnKinds } from './kinds.ts'

const { reference, simWorld, ENGINE_RULES, FLEET_ENGINE_RULES, SERVER_RULES } = seatrial

const oneReboot: seatrial.Schedule = {
  ...{ seatrial: 'schedule', version: 1, seed: 1, topology: seatrial.cluster({ both: 3 }), tuning: seatrial.QUICK },
  steps: [{ when: { at: 0 }, do: 'ask-reboot', machine: 'm0' }],
}

const play = (pieces: object, own?: object, schedule = oneReboot) =>
  seatrial.runTrialNow(simWorld, schedule, { ...reference, ...pieces }, own)

const hunt = (options: object) =>
  seatrial.hunt({ world: simWorld, platform: reference, seed: 1, maxRuns: 1, maxMs: 1, clock: () => 0, ...options })

function* idle(): seatrial.Program<void> {
  yield* seatrial.sleep(Infinity)
}

function oops(): never {
  throw new Error('oops')
}

function whyUnsound({ judgement }: seatrial.Tried): string | undefined {
  expect(judgement.verdict).toBe('harness-fault')
  return judgement.assumptions.find(({ id }) => id === 'harness-sound')?.broken?.why
}

test.each([
  [{ ...ENGINE_RULES, mayInstal: () => false }, 'updateEngine: there is no rule mayInstal, expected mayInstall'],
  [{ ...ENGINE_RULES, mayInstall: async () => await Promise.resolve(false) }, 'the rule mayInstall is async'],
  [{ ...ENGINE_RULES, resumes: () => false }, 'the rule resumes is a function that was not called, expected a boolean'],
  [{ mayInstall: () => false }, 'the rule verdict is undefined, expected a function'],
])('rules of the engine that would not be followed are refused: %#', (rules, says) => {
  expect(() => seatrial.updateEngine({} as never, {} as never, rules as never)).toThrow(says)
})

const PARTS = { config: {}, cache: {}, session: {} }

test.each<['fleetEngine' | 'updateEngine' | 'openUpdateService', unknown[], RegExp]>([
  ['fleetEngine', [FLEET_ENGINE_RULES], /^fleetEngine: parts is \{ planner, .*: fleetEngine\(parts, rules\)$/],
  ['fleetEngine', [], /^fleetEngine: parts is undefined, expected what the piece engine is given/],
  ['fleetEngine', [PARTS.config, FLEET_ENGINE_RULES], /^fleetEngine: parts is /],
  ['fleetEngine', [PARTS, null], /^fleetEngine: rules is null, expected \{ planner, /],
  ['updateEngine', [ENGINE_RULES], /^updateEngine: config is \{ .*: updateEngine\(config, handle, rules\)$/],
  ['updateEngine', [{}, ENGINE_RULES], /^updateEngine: handle is \{ /],
  ['updateEngine', [{}], /^updateEngine: handle is undefined/],
  ['openUpdateService', [SERVER_RULES], /^openUpdateService: config is \{ .*: openUpdateService\(config, rules\)$/],
])('%s names an argument that was left out: %#', (name, given, says) => {
  expect(() => Reflect.apply(Reflect.get(seatrial, name), undefined, given) as unknown).toThrow(says)
})

test("an event of one's own may name a machine that the topology has not, as it could in the first release", () => {
  const proveBoot = () => seatrial.record({ kind: 'mine.note', machine: 'my-server' })
  const { judgement, recording } = play({ proveBoot })
  expect(judgement.verdict).toBe('holds')
  expect(seatrial.ownEvents(recording.events)[0]).toMatchObject({ machine: 'my-server' })
})

test('a program may keep fields of its own beside rules and options, as it could in the first release', () => {
  const rules = { ...ENGINE_RULES, asked: 0 }
  expect(() => seatrial.updateEngine({} as never, {} as never, rules)).not.toThrow()
  expect(() => hunt({ label: 'nightly' })).not.toThrow()
})

test('an update server with a rule that there is not crashes, and says why', () => {
  const rules = { ...SERVER_RULES, decid: oops }
  const openUpdates: seatrial.Platform['openUpdates'] = (config) => seatrial.openUpdateService(config, rules)
  const schedule = {
    ...oneReboot,
    topology: { machines: oneReboot.topology.machines.map((machine) => ({ ...machine, channel: 'stable' })) },
    tuning: seatrial.QUICK_UPDATES,
  }
  const { judgement, recording } = play({ openUpdates }, {}, schedule)
  expect(seatrial.violatedBy(judgement)).toContain('no-crash')
  expect(JSON.stringify(recording.events)).toContain('there is no rule decid, expected decide')
})

test.each<[object, string]>([
  [{ lockDeamon: idle }, 'there is no piece lockDeamon, expected lockDaemon'],
  [{ agent: idle }, 'agent belongs in fleet'],
  [{ fleetAgent: idle }, 'fleetAgent belongs in fleet, as agent'],
  [{ fleet: { ...reference.fleet, fleetAgent: idle } }, 'there is no piece fleetAgent, expected agent'],
  [{ fleet: { ...reference.fleet, lockDaemon: idle } }, 'lockDaemon belongs beside fleet'],
  [{ fleet: { agent: idle } }, 'fleet lacks openCache, openSession, engine, answerApi, expected'],
  [{ fleet: { ...reference.fleet, engine: idle() } }, 'fleet.engine is a program, expected a function'],
  [{ mayInstall: () => false }, 'mayInstall belongs in the rules of updateEngine'],
])('a piece that would never run is refused: %#', async (pieces, says) => {
  const platform = { ...reference, ...pieces }
  expect(() => play(pieces)).toThrow(says)
  expect(() => hunt({ platform })).toThrow(says)
  await expect(seatrial.runTrial(simWorld, oneReboot, platform)).rejects.toThrow(says)
})

test('a platform needs no fleet where no machine runs units, and may inherit its parts', () => {
  for (const fleet of [undefined, Object.create(reference.fleet) as object])
    expect(play({ fleet }).judgement.verdict).toBe('holds')
})

test('a piece that is in its place may stand elsewhere too', () => {
  expect(play({ agent: idle, fleet: { ...reference.fleet, agent: idle } }).judgement.verdict).toBe('holds')
})

const mine = { id: 'mine', promise: 'It is.', nature: 'safety', cases: 'boot', judge: () => ({ says: 'It is not.' }) }

test.each([
  [{ invariant: 'reboot-limt' }, 'did you mean "reboot-limit"'],
  [{ invariant: [mine] }, 'those of your own go in invariants'],
  [{ invariants: [{ ...mine, nature: 'safty' }] }, 'invariants[0].nature is "safty"'],
  [{ maxRun: 1 }, 'there is no option maxRun, did you mean "maxRuns"'],
  [{ updates: true }, 'options.updates is true, expected one of "never"'],
  [{ without: ['hagn'] }, 'options.without[0] is "hagn"'],
])('a hunt is refused when it is asked for: %#', (options, says) => expect(() => hunt(options)).toThrow(says))

test('a trial and a judgement take no misspelt option, and no bare violation for a verdict', async () => {
  const { recording, judgement } = play({}, { invariants: [mine] })
  expect(seatrial.violatedBy(judgement)).toEqual(['mine'])
  const judge = (own: object) => seatrial.judge(oneReboot, recording.events, own)
  expect(seatrial.violatedBy(judge({ invariants: [mine] }))).toEqual(['mine'])
  const misspelt: object = { invariant: [mine] }
  const says = 'there is no option invariant, did you mean "invariants"'
  expect(() => judge(misspelt)).toThrow(says)
  await expect(seatrial.runTrial(simWorld, oneReboot, reference, misspelt)).rejects.toThrow(says)
})

const withGoal = (met: (view: seatrial.View) => unknown) => play({}, { goals: [{ id: 'g', says: 'It is.', met }] })

test.each([
  [oops, /^the goal g threw Error: oops, at .*own\.test/],
  [() => [], /^the goal g .* is a list, expected an event or undefined/],
  [() => true, /^the goal g .* is true, expected an event or undefined/],
])('a goal that gives no answer is not met, and a harness fault: %#', (met, says) => {
  const tried = withGoal(met)
  expect(whyUnsound(tried)).toMatch(says)
  expect(tried.judgement.goals.at(-1)).toEqual({ id: 'g', says: 'It is.', met: false })
})

test('a goal is met at an event, and not by nothing', () => {
  expect(withGoal(({ events }) => events[0]).judgement.goals.at(-1)?.met).toBe(true)
  expect(withGoal(() => false).judgement.verdict).toBe('holds')
})

let made = 0

function kind(fields: object) {
  const name = `own-${++made}`
  const schema = z.object({ do: z.literal(name) })
  return { do: name, schema, arbitrary: () => undefined, words: () => 'do it', apply: idle, ...fields } as never
}

function* answering<T>(value: T): seatrial.Program<T> {
  yield* seatrial.now()
  return value
}

const seen = () => answering({ verdict: 'seen', evidence: 'it is' })
const applied = (parts: object) => () => answering({ begun: seen, mend: seen, ended: seen, ...parts })

test.each([
  ['faults', oops, /^apply of the fault own-\d+ failed \(it threw Error: oops, at .*own\.test/],
  ['faults', () => answering(undefined), /^apply of the fault .* is undefined, expected \{ begun, mend, ended \}/],
  ['faults', () => ({}), /^apply of the fault .* expected a program/],
  ['faults', applied({ begun: () => answering(undefined) }), /^begun of the fault .* expected \{ verdict, evidence \}/],
  ['faults', applied({ mend: oops }), /^mend of the fault .* threw Error: oops/],
  ['faults', applied({ ended: undefined }), /^ended of the fault .* is undefined, expected a function/],
  ['actions', oops, /^apply of the action .* threw Error: oops/],
  ['actions', () => answering('done'), /^apply of the action .* expected \{ outcome, detail \}/],
])('a step of one’s own that fails is a harness fault, and its run is kept: %s %#', (list, apply, says) => {
  addOwnKinds({ [list]: [kind({ apply })] })
  const steps = [{ when: { at: 0 }, do: `own-${made}`, ...(list === 'faults' && { forMs: 100 }) }] as never
  const tried = play({}, {}, { ...oneReboot, steps })
  expect(whyUnsound(tried)).toMatch(says)
  expect(tried.recording.events.at(-1)).toMatchObject({ kind: 'phase', phase: 'judge' })
})

test.each([
  [{ words: undefined }, /^faults\[0\] \(own-\d+\) has no words/],
  [{ words: 'do it' }, /words is no function/],
  [{ schema: {} }, /schema is none of zod/],
  [{ apply: async () => await Promise.resolve() }, /apply is async/],
  [{ kind: 'action' }, /belongs in actions/],
  [{ do: undefined }, /^faults\[0\] has no do/],
])('a kind of step that cannot work is refused: %#', (fields, says) => {
  expect(() => addOwnKinds({ faults: [kind(fields)] })).toThrow(says)
})
