// Kinds of step of one's own, with the slips that types would have told.

import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { z } from 'zod'
import * as seatrial from '../../index.ts'
import { kinds } from '../../schedule/kinds.ts'
import { Tally, together } from '../hunt-tally.ts'

const { reference, simWorld } = seatrial
const setting = { topology: seatrial.cluster({ both: 3 }), tuning: seatrial.QUICK }

function* answering<T>(value: T): seatrial.Program<T> {
  yield* seatrial.now()
  return value
}

function* forEver(): seatrial.Program<void> {
  yield* seatrial.receive(new seatrial.Mailbox())
}

function oops(): never {
  throw new Error('oops')
}

const seen = () => answering({ verdict: 'seen', evidence: 'it is' })
const applied = (parts: object) => () => answering({ begun: seen, mend: seen, ended: seen, ...parts })

let made = 0

/** A schedule with one step of a new kind, read as a test would read it. */
function withKind(parts: object, list = 'faults', fields: object = {}): seatrial.Schedule {
  const name = `nap-${++made}`
  const schema = z.strictObject({ do: z.literal(name), machine: z.string(), forMs: z.int().min(1_200) })
  const kind = { do: name, schema, arbitrary: () => undefined, words: () => 'nap', apply: applied({}), ...parts }
  const steps = [{ when: { at: 0 }, do: name, machine: 'm1', forMs: 1_500, ...fields }]
  const text = JSON.stringify({ seatrial: 'schedule', version: 1, seed: 1, ...setting, steps })
  return seatrial.parseSchedule(text, { [list]: [kind] })
}

const play = (schedule: seatrial.Schedule) => seatrial.runTrialNow(simWorld, schedule, reference)

test('a schedule is read with the kinds that it names, and says so where it was not given them', () => {
  const text = seatrial.formatSchedule(withKind({}))
  expect([text].map(seatrial.parseSchedule)).toHaveLength(1)
  expect(() => seatrial.parseSchedule(text.replace('nap-', 'doze-'))).toThrow(
    /unknown step "doze-.*parseSchedule\(text, \{ faults, actions \}\)/,
  )
})

test.each([
  [{ words: () => {} }, /^words of the fault nap-\d+: what it returns is undefined, expected a text$/],
  [{ words: oops }, /^words of the fault nap-\d+: it threw Error: oops, at .*kinds\.test/],
  [{ notApplicable: () => false }, /^notApplicable of the fault .* is false, expected a text that says why/],
  [{ notApplicable: oops }, /^notApplicable of the fault .* threw Error: oops/],
  [{ targets: () => 'm1' }, /^targets of the fault .* is "m1", expected a list/],
  [{ schema: z.object({ machine: z.string() }) }, /^faults\[0\] \(nap-\d+\): its schema has no field do/],
])('a slip is told by its kind and its field: %#', (parts, says) => {
  expect(() => play(withKind(parts))).toThrow(says)
})

test('a kind is not asked about a machine that there is not', () => {
  expect(() => withKind({ words: oops, notApplicable: oops }, 'faults', { machine: 'm9' })).toThrow('unknown machine')
})

const drawing = (fields: object) => () => fc.constant({ do: `nap-${made}`, machine: 'm0', forMs: 1_300, ...fields })

test.each([
  [oops, 'it threw Error: oops'],
  [() => fc.nat().map(oops), 'it threw Error: oops'],
  [() => ({ do: 'nap' }), 'what it returns is { do }, expected an arbitrary of fast-check'],
  [drawing({ do: undefined }), /what it draws has no do, expected "nap-\d+"/],
  [drawing({ do: 'hang' }), /what it draws has the do "hang", expected "nap-\d+"/],
  [drawing({ forMs: 1_250.5 }), /it drew \{.*1250\.5\}, which no schedule can hold: forMs: .*expected int/],
  [drawing({ machine: 'm9' }), /it drew .* names an unknown machine "m9"/],
])('a draw that no file could hold is refused: %#', (arbitrary, says) => {
  withKind({ arbitrary })
  const kind = kinds[`nap-${made}` as 'hang']
  const draw = () => fc.sample(kind.arbitrary(setting)!, 1)
  expect(draw).toThrow(/^arbitrary of the fault nap-\d+: /)
  expect(draw).toThrow(says)
})

test('a find is made no smaller than its schema allows', () => {
  const schedule = withKind({})
  const fails = ({ steps }: seatrial.Schedule) => steps.some((step) => step.do === `nap-${made}`)
  const small = seatrial.minimise(schedule, fails, { keepTopology: true, maxRuns: 100 }).schedule
  expect(seatrial.parseSchedule(seatrial.formatSchedule(small)).steps).toHaveLength(1)
})

const lasting = (forMs: z.ZodType) => ({ schema: z.strictObject({ do: z.string(), machine: z.string(), forMs }) })
const inMs = (seconds: unknown): number => 1_000 * Number(seconds)

test('a schema may turn what is written into something else, which it reads as the same again', () => {
  const schedule = withKind(lasting(z.union([z.int(), z.string().transform(inMs)])), 'faults', { forMs: '2' })
  expect(schedule.steps).toMatchObject([{ forMs: 2_000 }])
  expect(seatrial.parseSchedule(seatrial.formatSchedule(schedule))).toEqual(schedule)
})

test.each([
  [z.string().transform(inMs), '2', /forMs: .*expected string/],
  [z.int().transform(inMs), 2, /"forMs":2000\} becomes .*"forMs":2000000\}/],
  [z.int().overwrite(inMs), 2, /"forMs":2000\} becomes/],
  [z.any().transform((text: string) => inMs(text.trim())), '2', /it threw TypeError/],
  [z.int().transform(BigInt), 2, /it threw TypeError: .*BigInt/],
])('a step whose run could not be played again is refused when it is read: %#', (schema, forMs, says) => {
  const read = () => withKind(lasting(schema), 'faults', { forMs })
  expect(read).toThrow(/^steps\[0\]: the schema of the fault nap-\d+ must read its own result as the same again/)
  expect(read).toThrow(says)
})

test.each([
  ['actions', forEver, 'apply of the action'],
  ['faults', forEver, 'apply of the fault'],
  ['faults', applied({ begun: forEver }), 'begun of the fault'],
  ['faults', applied({ mend: forEver }), 'mend of the fault'],
])('a step that never returns is a harness fault: %s %#', (list, apply, says) => {
  const { judgement } = play(withKind({ apply }, list))
  expect(judgement.verdict).toBe('harness-fault')
  expect(judgement.assumptions.find(({ broken }) => broken)?.broken?.why).toContain(
    `${says} nap-${made} does not return`,
  )
})

test('what a step has spawned lives as long as the step, and it may outlast the storm', () => {
  let isAlive = false
  function* beside(): seatrial.Program<void> {
    yield* seatrial.sleep(100)
    isAlive = true
  }
  function* mend(): seatrial.Program<void> {
    yield* seatrial.sleep(600_000)
  }
  function* apply(): seatrial.Program<object> {
    yield* seatrial.spawn('beside', beside())
    return yield* applied({ mend })()
  }
  expect(play(withKind({ apply })).judgement.verdict).toBe('holds')
  expect(isAlive).toBe(true)
})

test('steps that were not seen to take effect are counted, however the runs are shared out', () => {
  const unsure = applied({ begun: () => answering({ verdict: 'inconclusive', evidence: 'who knows' }) })
  const answers = (outcome: string) => ({ apply: () => answering({ outcome, detail: '' }) })
  const runs = [
    withKind({ apply: unsure }),
    withKind(answers('fail'), 'actions'),
    withKind({}),
    withKind(answers('ok'), 'actions'),
  ].map(play)
  const tallyOf = (some: readonly seatrial.Tried[]) => {
    const tally = new Tally()
    for (const run of some) tally.add(run)
    return tally.at(0)
  }
  const all = tallyOf([...runs, ...runs])
  expect(all.inVain).toEqual({ [`nap-${made - 3}`]: 2, [`nap-${made - 2}`]: 2 })
  expect(together([tallyOf(runs), tallyOf(runs)], 0)).toEqual(all)
  expect(tallyOf(runs.slice(2))).not.toHaveProperty('inVain')
})
