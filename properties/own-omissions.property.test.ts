// A piece that leaves something out is told what, and is blamed for nothing else.

import { expect, test } from '@jest/globals'
import { withCalls } from '../platforms/seeded-bugs/engine-calls.ts'
import { type Change, withStoreCalls } from '../platforms/seeded-bugs/store-calls.ts'
import { isBroken } from '../src/harness/judge.ts'
import { invariants } from '../src/invariants/index.ts'
import {
  Mailbox,
  ok,
  type Platform,
  type Program,
  QUICK_UPDATES,
  REALISTIC_UPDATES,
  reference,
  sleep,
} from '../src/index.ts'
import { complaints, judged, PUBLISH, start, tried, WITH_UNITS, WITH_UPDATES, without } from './own-pieces-fixture.ts'

const { updateEngine } = reference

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

const STAYS_UP = { ...WITH_UPDATES, strategy: 'off' } as const
const onceInstalled = { on: 'update.installed', plusMs: 100 } as const
const POWER_CUT = { when: onceInstalled, do: 'power-cut', machine: 'm1', forMs: 1_000 } as const
const NO_ARCHIVE = { ...PUBLISH, when: onceInstalled, version: '1.9.0', behaviour: 'no-archive' } as const
const GARBLE = { when: { at: 4_000 }, do: 'garble-state', unit: 'a.service', state: '' } as const
const GARBAGE = { when: { at: 0 }, do: 'leave-garbage', record: 'unit', name: 'stray.service', garbage: '{' } as const

test.each([
  {
    kind: 'update.installed',
    though: 'it installs within the time of a call after its boot',
    spec: STAYS_UP,
    steps: [{ ...PUBLISH, when: { at: 0 } }],
    tuning: { ...QUICK_UPDATES, callTimeoutMs: 3_000 },
  },
  {
    kind: 'update.checked',
    though: 'there is no release',
    spec: WITH_UPDATES,
    steps: [{ when: { at: 9_000 }, do: 'wait' } as const],
  },
  { kind: 'slot.writing', though: 'it never asks for a reboot', spec: STAYS_UP, steps: [PUBLISH, POWER_CUT] },
  { kind: 'slot.written', though: 'it never asks for a reboot', spec: STAYS_UP, steps: [PUBLISH, POWER_CUT] },
  { kind: 'slot.writing', though: 'its update is never booted', spec: STAYS_UP, steps: [PUBLISH, NO_ARCHIVE] },
  {
    kind: 'unit.asked',
    though: 'a step records one for the same unit later',
    spec: WITH_UNITS,
    steps: [start(2_000, 'a.service'), GARBLE],
  },
  { kind: 'unit.asked', though: 'a step records one', spec: WITH_UNITS, steps: [GARBAGE, start(2_000, 'a.service')] },
])('whoever records no $kind is told so, though $though', ({ kind, spec, steps, tuning }) => {
  expect(complaints(reference, spec, steps, tuning)).toEqual([])
  expect(complaints(without(kind), spec, steps, tuning)).toEqual([
    expect.stringMatching(`^events-recorded: .* ${kind}, though`),
  ])
})

test('an API that nobody has asked owes no unit.asked for what a step has left in the registry', () => {
  expect(complaints(without('unit.asked'), WITH_UNITS, [GARBAGE])).toEqual([])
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
