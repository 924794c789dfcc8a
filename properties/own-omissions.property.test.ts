// A piece that leaves something out is told what, and is blamed for nothing else.

import { expect, test } from '@jest/globals'
import { withCalls } from '../platforms/seeded-bugs/engine-calls.ts'
import { unrecorded } from '../platforms/seeded-bugs/installs-unrecorded.ts'
import { type Change, withStoreCalls } from '../platforms/seeded-bugs/store-calls.ts'
import { isBroken } from '../src/harness/judge.ts'
import { invariants } from '../src/invariants/index.ts'
import { Mailbox, ok, type Platform, type Program, REALISTIC_UPDATES, reference, sleep } from '../src/index.ts'
import { complaints, judged, PUBLISH, start, tried, WITH_UNITS, WITH_UPDATES } from './own-pieces-fixture.ts'

const { updateEngine, fleet } = reference

const without = (kind: string): Platform => ({
  ...reference,
  updateEngine: (context, handle) => unrecorded(kind, updateEngine(context, handle)),
  fleet: {
    ...fleet,
    engine: (parts) => unrecorded(kind, fleet.engine(parts)),
    agent: (parts) => unrecorded(kind, fleet.agent(parts)),
    answerApi: (request, parts) => unrecorded(kind, fleet.answerApi(request, parts)),
    openSession(config, memory) {
      const session = fleet.openSession(config, memory)
      const run = session.run.bind(session)
      return Object.assign(session, { run: () => unrecorded(kind, run()) })
    },
  },
})

test.each([
  { kind: 'slot.written', spec: WITH_UPDATES, step: PUBLISH },
  { kind: 'update.checked', spec: WITH_UPDATES, step: PUBLISH },
  { kind: 'update.installed', spec: WITH_UPDATES, step: PUBLISH },
  { kind: 'update.installed', spec: { ...WITH_UPDATES, strategy: 'off' } as const, step: PUBLISH },
  { kind: 'update.refused', spec: WITH_UPDATES, step: { ...PUBLISH, behaviour: 'unsigned' } as const },
  ...['fleet.joined', 'unit.asked', 'unit.claimed', 'unit.state'].map((kind) => ({
    kind,
    spec: WITH_UNITS,
    step: start(2_000, 'a.service'),
  })),
])('whoever records no $kind is told so', ({ kind, spec, step }) => {
  expect(complaints(reference, spec, [step])).toEqual([])
  expect(complaints(without(kind), spec, [step])).toEqual([
    expect.stringMatching(`^events-recorded: .* ${kind}, though`),
  ])
  // shrinking asks for one promise at a time, and has to come to the same
  const { schedule, recording } = tried(without(kind), spec, [step])
  const broken = invariants.map(({ id }) => id).filter((id) => isBroken(id, schedule, recording.events))
  expect(broken).toEqual(['events-recorded'])
})

test('a fleet engine that records no unit.placed holds, as no judge is misled, and is told of it', () => {
  expect(judged(without('unit.placed'), WITH_UNITS, [start(2_000, 'a.service')])).toMatchObject({
    verdict: 'holds',
    notKnown: [expect.stringContaining('the fleet engine records no unit.placed')],
  })
})

test.each([60_000, 20 * 60_000])('an update engine has to check when it is asked to, %i ms after its boot', (at) => {
  const deaf: Platform = {
    ...reference,
    updateEngine: (context, handle) => updateEngine(context, { ...handle, checks: new Mailbox() }),
  }
  const steps = [{ when: { at }, do: 'check-for-update', machine: 'm1' }] as const
  expect(complaints(reference, WITH_UPDATES, steps, REALISTIC_UPDATES)).toEqual([])
  expect(complaints(deaf, WITH_UPDATES, steps, REALISTIC_UPDATES)).toEqual([
    expect.stringMatching(/^checks-regularly: m1 was asked at/),
  ])
})

function* unsent(): Program<unknown> {
  yield* sleep(1)
  return ok({ status: 200 })
}

test('an update engine has to tell its server that an update is installed', () => {
  const silent: Platform = {
    ...reference,
    updateEngine: (context, handle) =>
      withCalls(updateEngine(context, handle), ({ request }) =>
        JSON.stringify(request).includes('"type":800') ? unsent() : undefined,
      ),
  }
  expect(complaints(silent, { ...WITH_UPDATES, strategy: 'off' }, [PUBLISH])).toEqual([
    expect.stringMatching(/^machines-known: m1 installed 1.1.0 .* was not reported/),
  ])
})

test('an update server that keeps its releases under keys of its own is told where judges look', () => {
  const elsewhere: Change = (request) =>
    JSON.parse(JSON.stringify(request).replaceAll('seatrial.updates/', 'somebody.updates/')) as typeof request
  const platform: Platform = {
    ...reference,
    openUpdates(config) {
      const { omaha, admin } = reference.openUpdates(config)
      return {
        omaha: (request) => withStoreCalls(omaha(request), elsewhere),
        admin: (what, body) => withStoreCalls(admin(what, body), elsewhere),
      }
    },
  }
  expect(complaints(platform, WITH_UPDATES, [PUBLISH])).toEqual([
    expect.stringMatching(/^events-recorded: The update server .* seatrial.updates\//),
  ])
})
