// What types would refuse, in a platform that Node runs unchecked: it has crashed, and is told what was expected and where.

import { expect, test } from '@jest/globals'
import * as seatrial from '../src/index.ts'

const { cluster, expectTrial, QUICK, reference, runTrialNow, simWorld, sleep, violatedBy } = seatrial

const schedule: seatrial.Schedule = {
  ...{ seatrial: 'schedule', version: 1, seed: 1, topology: cluster({ members: 1, workers: 1 }), tuning: QUICK },
  steps: [{ when: { at: 0 }, do: 'ask-reboot', machine: 'm1' }],
}

function* naps(): seatrial.Program<void> {
  yield* sleep(1)
}

function tried(name: keyof typeof seatrial, given: readonly unknown[]): seatrial.Tried {
  const call = Reflect.get(seatrial, name) as (...all: readonly unknown[]) => seatrial.Program<unknown>
  return runTrialNow(simWorld, schedule, {
    ...reference,
    *lockDaemon(context, notices) {
      if (context.boot === 1) yield* call(...given)
      yield* reference.lockDaemon(context, notices)
    },
  })
}

const circle = { kind: 'mine', all: [] as unknown[] }
circle.all.push(circle)
const NOTHING = { compares: [], then: [], otherwise: [] }

test.each<[keyof typeof seatrial, string, readonly unknown[]]>([
  ['record', 'event is "mine", expected { kind }', ['mine']],
  ['record', 'event.kind is undefined, expected a text', [{ n: 1 }]],
  ['record', 'event.n is 1n, expected what survives JSON', [{ kind: 'mine', n: 1n }]],
  ['record', 'event.a.b is a Map, expected what survives JSON', [{ kind: 'mine', a: { b: new Map() } }]],
  ['record', 'event.n is NaN', [{ kind: 'mine', n: NaN }]],
  ['record', 'event.all[0] is circular', [circle]],
  ['record', 'event.at is a field of the history', [{ kind: 'mine', at: 'home' }]],
  ['record', 'event.machine is 1, expected a text', [{ kind: 'mine', machine: 1 }]],
  ['record', 'boot.good is a kind of seatrial, and its machine', [{ kind: 'boot.good' }]],
  ['range', 'request is "/k", expected { key }', ['/k']],
  ['range', 'options.withinMs is "soon"', [{ key: '/k' }, { withinMs: 'soon' }]],
  ['put', 'request.value is { a }, expected a text', [{ key: '/k', value: { a: 1 } }]],
  ['put', 'request.value is 1, expected a text', [{ key: '/k', value: 1 }]],
  ['put', 'request is "/k", expected { key, value }', ['/k', 'v']],
  ['remove', 'request.key is undefined', [{ prefix: '/k' }]],
  ['watch', 'request.mailbox is undefined, expected a Mailbox', [{ key: '/k' }]],
  ['txn', 'request.compares is undefined, expected a list', [{ compare: [], success: [] }]],
  ['txn', 'request.then[0] is an operation', [{ ...NOTHING, then: [seatrial.put({ key: '/k', value: 'v' })] }]],
  ['txn', 'request.compares[0].target is "mod"', [{ ...NOTHING, compares: [{ key: '/k', target: 'mod' }] }]],
  ['leaseGrant', 'ttlSeconds is { ttl }', [{ ttl: 5 }]],
  ['leaseRevoke', 'lease is { kind, value }', [seatrial.ok({ lease: '1' })]],
  ['leaseTimeToLive', 'lease is 1, expected a text', [1]],
  ['cancelWatch', 'watch is { kind, value }', [seatrial.ok(1)]],
  ['requestProgress', 'watch is undefined', []],
  ['prefixEnd', 'prefix is { key }', [{ key: '/k' }]],
  ['spawn', 'name is a program, expected a text', [naps()]],
  ['spawn', 'program is a function that was not called, expected a program', ['nap', naps]],
  ['firstOf', 'programs[0] is an operation, expected a program', [[sleep(1)]]],
  ['firstOf', 'programs is a program', [naps(), naps()]],
  ['join', 'task is an operation, expected what yield* spawn', [seatrial.spawn('nap', naps())]],
  ['cancel', 'task is "nap"', ['nap']],
  ['receive', 'mailbox is 100, expected a Mailbox', [100]],
  ['receive', 'withinMs is NaN', [new seatrial.Mailbox(), NaN]],
  ['send', 'mailbox is "hello"', ['hello']],
  ['random', 'bound is undefined', []],
  ['acquire', 'machine is undefined, expected a text', ['']],
  ['reboot', 'revision is undefined', [{ spec: {} }]],
])('%s: %s', (name, says, given) => {
  const { judgement, recording } = tried(name, given)
  expect(violatedBy(judgement)).toContain('no-crash')
  const [what, where] = recording.events.find((event) => event.kind === 'program.crashed')?.stack.split('\n') ?? []
  expect(what).toContain(`${name}: ${says}`)
  expect(where).toContain('own-mistakes.property')
})

test.each<[keyof typeof seatrial, readonly unknown[]]>([
  ['record', [{ kind: 'mine', absent: undefined, when: new Date(0), twice: [NOTHING, NOTHING] }]],
  ['put', [{ key: '/k', value: '', lease: undefined }, { withinMs: Infinity }]],
  ['txn', [{ ...NOTHING, compares: [{ key: '/k', relation: '=', target: 'version', operand: 0 }] }]],
  ['txn', [{ ...NOTHING, then: [{ kind: 'put', key: '/k', value: 'v' }], otherwise: [{ kind: 'range', key: '/k' }] }]],
  ['firstOf', [[naps(), sleep(1)[Symbol.iterator]()]]],
  ['leaseGrant', ['10']],
])('%s takes what it can use', (name, given) => expect(tried(name, given).judgement.verdict).toBe('holds'))

const { topology } = schedule
const withSlots: seatrial.Schedule = {
  ...schedule,
  topology: { ...topology, machines: topology.machines.map((spec) => ({ ...spec, channel: 'stable' })) },
  tuning: seatrial.QUICK_UPDATES,
}

test.each<[string, object]>([
  ['what proveBoot returns is true, expected a program', { proveBoot: () => true }],
  ['what lockDaemon returns is undefined, expected a program', { lockDaemon() {} }],
  ['what updateEngine returns is a function that was not called', { updateEngine: () => naps }],
  ['what chooseSlot returns is "A", expected { kind', { chooseSlot: () => 'A' }],
  ['what openUpdates returns is undefined, expected { omaha, admin }', { openUpdates() {} }],
  ['its slot is "A", expected one of', { chooseSlot: () => ({ kind: 'boot', slot: 'A' }) }],
])('%s', async (says, pieces) => {
  // a folder that cannot be: no report is wanted
  const failing = expectTrial({ ...reference, ...pieces }).toHoldOn(withSlots, { out: '\0' })
  await expect(failing).rejects.toThrow(says)
})

test('a piece need not be a generator itself, and keeps its this', async () => {
  const platform = {
    ...reference,
    ms: QUICK.goodAfterMs,
    proveBoot(): seatrial.Program<void> {
      return sleep(this.ms) as never
    },
    chooseSlot: (table: seatrial.SlotTable) => seatrial.nextBoot(table),
  }
  await expectTrial(platform).toHoldOn(withSlots)
})
