// Every kind of fault on real containers: it is seen to take effect and seen to end, and the reference keeps its promises.

import { describe, expect, test } from '@jest/globals'
import { runTrial } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import type { Topology } from '../src/machine/topology.ts'
import { QUICK, QUICK_UPDATES } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { fleetTimes } from '../src/schedule/fleet-arbitrary.ts'
import type { Schedule, Step } from '../src/schedule/schedule.ts'
import { describeOperation } from '../src/schedule/words.ts'
import { dockerWorld } from '../src/worlds/docker/docker-world.ts'
import { hasHeld, patiently } from './as-expected.ts'
import { isHarnessFailure } from './harness-failure.ts'

const at = { at: 0 }
const onGrant = { on: 'lock.granted', plusMs: 0 } as const

/**
 * How long a write of m0 is waited for. Where it has taken the lock before the fault is in force, its next one gives that back, after a
 * boot that takes seconds on a busy host.
 */
const NEXT_WRITE_MS = 9000
const nextWrite = { do: 'lose-answer', machine: 'm0', calls: 'writes', count: 1, forMs: NEXT_WRITE_MS } as const

/** One trial each: what stands together falls on different machines. */
const faults: readonly (readonly Step[])[] = [
  [
    { when: onGrant, do: 'power-cut', machine: 'm1', forMs: 1500 },
    { when: at, do: 'set-clock', machine: 'm2', skewMs: 3_600_000, forMs: 1000 },
    { when: onGrant, ...nextWrite, applied: true },
  ],
  [
    { when: onGrant, do: 'hang', machine: 'm1', forMs: 2000 },
    { when: onGrant, do: 'set-clock', machine: 'm2', skewMs: -3_600_000, forMs: 2000 },
    { when: at, ...nextWrite, applied: false },
  ],
  [
    { when: onGrant, do: 'kill-member', machine: 'm1', forMs: 2000 },
    { when: at, do: 'crash-daemon', machine: 'm0', daemon: 'lock daemon', forMs: 1000 },
    {
      when: at,
      do: 'lose-answer',
      machine: 'm2',
      calls: 'reads',
      applied: false,
      refused: true,
      count: 1,
      forMs: 4000,
    },
  ],
  [
    { when: at, do: 'cut', machine: 'm1', direction: 'both', forMs: 3000 },
    { when: at, do: 'slow-link', machine: 'm0', delayMs: 100, jitterMs: 50, forMs: 3000 },
    { when: at, do: 'cut', machine: 'm2', member: 'm2', direction: 'answers', forMs: 3000 },
  ],
  [
    { when: at, do: 'cut', machine: 'm1', direction: 'answers', forMs: 3000 },
    { when: at, do: 'isolate-member', machine: 'm2', forMs: 3000 },
  ],
  [
    { when: at, do: 'slow-peers', machine: 'm1', delayMs: 60, jitterMs: 20, forMs: 3000 },
    { when: at, ...nextWrite, applied: false, heldMs: 300 },
  ],
  [{ when: onGrant, do: 'replace-member', machine: 'm1', forMs: 2000 }],
  [
    { when: onGrant, do: 'fill-store', forMs: 6000 },
    { when: onGrant, do: 'defragment', machine: 'm1', forMs: 3000 },
  ],
]

const onUpdate = { on: 'rollout.granted', plusMs: 0 } as const

/** A trial each: a second fault of a server is skipped while the first has hold of it, and nobody knows how long that is. */
const updateServerFaults: readonly Step[] = (
  ['truncated', 'corrupted', 'down', 'slow', 'hung', 'unanswered', 'cut-off', 'late-writes'] as const
).map((how) => ({ when: how === 'hung' ? at : onUpdate, do: 'impair-updates', how, forMs: 1500 }))
const lockServerFaults: readonly Step[] = (['down', 'slow', 'unanswered', 'hung', 'cut-off'] as const).map((how) => ({
  when: at,
  do: 'impair-fleetlock',
  how,
  forMs: 1500,
}))

/** On machines that update themselves, while they are about to. */
const updateFaults: readonly (readonly Step[])[] = [
  [
    { when: at, do: 'replace-machine', machine: 'm1', forMs: 1000 },
    {
      when: { on: 'rollout.granted', machine: 'm0', plusMs: 0 },
      do: 'lose-answer',
      machine: 'm0',
      calls: 'disk',
      applied: true,
      count: 1,
      forMs: 8000,
    },
    { when: at, do: 'lose-answer', machine: 'm2', calls: 'disk', applied: true, heldMs: 200, count: 1, forMs: 8000 },
  ],
  [
    { when: onUpdate, do: 'fill-disk', machine: 'm0', forMs: 2000 },
    { when: onUpdate, do: 'crash-daemon', machine: 'm1', daemon: 'update engine', forMs: 1000 },
    { when: { on: 'slot.writing', machine: 'm2', plusMs: 0 }, do: 'power-cut', machine: 'm2', forMs: 1000 },
  ],
]

/** On machines that run units, while one is to be started there. */
const unitFaults: readonly (readonly Step[])[] = [
  [
    { when: at, do: 'refuse-starts', machine: 'm0', forMs: 8000 },
    { when: at, do: 'slow-watches', machine: 'm2', delayMs: 900, forMs: 1500 },
    // not before: whoever starts the unit needs the store
    { when: { on: 'unit.claimed', plusMs: 0 }, do: 'isolate-member', machine: 'm1', peer: 'm2', forMs: 2000 },
  ],
]

const ask: Step = { when: { at: 100 }, do: 'ask-reboot', machine: 'm0' }
const publish: Step = { when: { at: 100 }, do: 'publish', version: '1.1.0', channel: 'alpha' }
const file = '[Service]\nExecStart=/usr/bin/app\n\n[X-Fleet]\nMachineID=m0\n'
const start: Step = {
  when: { at: 500 },
  do: 'start-unit',
  machine: 'm0',
  unit: 'db.service',
  file,
}
const three: Topology = cluster({ both: 3 })
const updating: Topology = { machines: three.machines.map((machine) => ({ ...machine, channel: 'alpha' })) }
const running: Topology = { machines: three.machines.map((machine) => ({ ...machine, fleet: { metadata: {} } })) }
const asking: Topology = {
  machines: three.machines.map((machine) => ({ ...machine, group: 'app', strategy: 'fleetlock' })),
}

/** All that a server's fault needs: one machine that asks it, and a store. */
const oneOf = ({ machines }: Topology): Topology => ({
  machines: [
    { ...machines[0]!, roles: ['worker'] },
    { id: 'm1', roles: ['etcd'], group: 'etcd', strategy: 'off' },
  ],
})

const played = [
  ...faults.map((steps) => ({ steps, first: ask, topology: three, tuning: QUICK })),
  ...lockServerFaults.map((step) => ({ steps: [step], first: ask, topology: oneOf(asking), tuning: QUICK })),
  ...updateServerFaults.map((step) => ({
    steps: [step],
    first: publish,
    topology: oneOf(updating),
    tuning: QUICK_UPDATES,
  })),
  ...unitFaults.map((steps) => ({ steps, first: start, topology: running, tuning: fleetTimes(QUICK) })),
  ...updateFaults.map((steps) => ({ steps, first: publish, topology: updating, tuning: QUICK_UPDATES })),
]

describe('in containers each of these is witnessed, at its beginning and at its end', () => {
  test.each(played.map((each) => ({ ...each, does: each.steps.map(describeOperation).join('; ') })))(
    '$does',
    async ({ steps, first, topology, tuning }) => {
      const schedule: Schedule = {
        seatrial: 'schedule',
        version: 1,
        seed: 1,
        topology,
        tuning,
        steps: [first, ...steps],
      }
      await using world = dockerWorld()
      const tried = await runTrial(world, patiently(schedule), reference)
      const { recording } = tried
      expect(recording.events.filter(isHarnessFailure)).toEqual([])
      const seen = recording.events.flatMap((event) =>
        event.kind === 'step.witnessed' ? [`${event.step} ${event.what} ${event.verdict}`] : [],
      )
      expect(seen.toSorted()).toEqual(steps.flatMap((_, i) => [`${i + 2} begin seen`, `${i + 2} end seen`]))
      hasHeld(tried)
      const refused = recording.events.some((event) => event.kind === 'unit.task-failed' && event.task === 'start')
      expect(refused).toBe(steps.some((step) => step.do === 'refuse-starts'))
      const lost = recording.events.flatMap((event) => (event.kind === 'answer.lost' ? [event.applied] : []))
      expect(lost).toEqual(steps.flatMap((step) => (step.do === 'lose-answer' ? [step.applied] : [])))
      const updates = topology.machines.filter(({ channel }) => channel !== undefined)
      const updated = recording.events.flatMap((event) =>
        event.kind === 'boot.slot' && event.version === '1.1.0' ? [event.machine] : [],
      )
      expect(new Set(updated)).toEqual(new Set(updates.map(({ id }) => id)))
    },
  )
})

test('a write of the FleetLock server reaches a real etcd after the server has given it up', async () => {
  const steps: readonly Step[] = [
    { when: at, do: 'impair-fleetlock', how: 'late-writes', forMs: 3000 },
    { ...ask, when: { at: 500 } },
  ]
  const schedule: Schedule = { seatrial: 'schedule', version: 1, seed: 1, topology: asking, tuning: QUICK, steps }
  await using world = dockerWorld()
  const tried = await runTrial(world, patiently(schedule), reference)
  hasHeld(tried)
  const { events } = tried.recording
  const seen = events.filter((event) => event.kind === 'step.witnessed')
  expect(seen.map(({ what, verdict }) => `${what} ${verdict}`)).toEqual(['begin seen', 'end seen'])
  const taken = events.find((event) => event.kind === 'store.put' && event.value.includes('"holders":["m0"]'))!
  const before = events.filter(({ kind, at }) => kind === 'lock.attempt' && at > seen[0]!.at && at < taken.at)
  expect(before.length).toBeGreaterThan(1) // it had tried anew
  expect(taken.at - before[0]!.at).toBeGreaterThan(QUICK.callTimeoutMs / 2)
})
