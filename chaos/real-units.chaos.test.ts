// Units as people have them, on real machines: each runs a container that publishes a port. They are seen to answer through
// reboots, a hang and a power cut; and what fails says why.

import { expect, test } from '@jest/globals'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrial } from '../src/harness/trial.ts'
import type { Event } from '../src/history/event.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK, QUICK_FLEET } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import type { Schedule, Step } from '../src/schedule/schedule.ts'
import { dockerWorld } from '../src/worlds/docker/docker-world.ts'
import { findEngine } from '../src/worlds/docker/engine/find-engine.ts'
import { ensureImages } from '../src/worlds/docker/images/ensure-images.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import { hasHeld } from './as-expected.ts'

/** It serves HTTP on a port of its own, is small, and is on every host that runs these tests. */
const { toxiproxy: image } = await ensureImages(await findEngine())
const PORT = 8474

/** The talk's unit, with another app. */
const WEB = `[Unit]
Description=MyApp
After=docker.service
Requires=docker.service

[Service]
ExecStartPre=-/usr/bin/docker kill my-app-%i
ExecStartPre=-/usr/bin/docker rm my-app-%i
ExecStart=/usr/bin/docker run --rm --name my-app-%i -p 80:${PORT} ${image} -host=0.0.0.0
ExecStop=/usr/bin/docker stop my-app-%i

[X-Fleet]
Conflicts=my-app@*.service
`

const scheduleOf = (machines: number, steps: readonly Step[]): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed: 1, steps },
  topology: { machines: cluster({ both: machines }).machines.map((each) => ({ ...each, fleet: { metadata: {} } })) },
  tuning: {
    ...QUICK,
    stormMs: 240_000, // it ends with its last step, whose trigger a busy host is late for
    settleMs: 180_000, // a boot waits a third of it for apps, whose image a busy host pulls slowly
    // a host that is busy for some seconds does not cut anybody off
    fleet: { ...QUICK_FLEET, ttlSeconds: 10, stopTimeoutMs: 2_000, drainMs: 4_000 },
  },
})

const of = <K extends Event['kind']>(events: readonly Event[], kind: K) =>
  events.filter((event): event is Extract<Event, { kind: K }> => event.kind === kind)

test('units that run containers answer again after whatever happens to their machines', async () => {
  const machines = ['m0', 'm1', 'm2']
  const rebooted = { on: 'boot.good', nth: machines.length } as const
  const schedule = scheduleOf(machines.length, [
    { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'my-app@1.service', file: WEB },
    { when: { at: 0 }, do: 'start-unit', machine: 'm1', unit: 'my-app@2.service', file: WEB },
    ...machines.map((machine) => ({ when: { at: 6_000 }, do: 'ask-reboot' as const, machine })),
    // after the last reboot, however long they took: a machine that was off has no reboot to ask for any more
    { when: { ...rebooted, plusMs: 0 }, do: 'hang', machine: 'm1', forMs: 6_000 },
    { when: { ...rebooted, plusMs: 8_000 }, do: 'power-cut', machine: 'm2', forMs: 1_500 },
  ])
  await using world = dockerWorld()
  const tried = await runTrial(world, schedule, reference)
  const { events } = tried.recording
  hasHeld(tried)
  expect(of(events, 'step.skipped')).toEqual([])
  expect(new Set(of(events, 'reboot.started').map(({ machine }) => machine))).toEqual(new Set(machines))
  const answers = of(events, 'unit.answers')
  expect(of(events, 'unit.container-up').length).toBeGreaterThan(2)
  expect(of(events, 'unit.container-down')[0]?.container).toMatch(/^my-app-[12]$/)
  expect(new Set(answers.map(({ by }) => by))).toEqual(new Set([`port ${PORT}`]))
  // what ExecStop= ends before a reboot has not ended by itself
  expect(of(events, 'unit.down')[0]).toMatchObject({ asked: true })
  // a container of that name was left by the power cut, and was in nobody's way
  for (const unit of ['my-app@1.service', 'my-app@2.service']) {
    const last = answers.findLast((event) => event.unit === unit)
    const { machine, process } = last ?? {}
    expect(of(events, 'unit.down').filter((down) => down.machine === machine && down.process === process)).toEqual([])
  }
})

test.each([
  ['a command', '[Service]\nType=oneshot\nExecStart=/sbin/reboot\n'],
  ['an action', '[Unit]\nFailureAction=reboot\n[Service]\nExecStart=/bin/false\nRestart=always\nRestartSec=1h\n'],
])(
  'a unit reboots its machine by %s, and is named for it, in both worlds',
  async (_, file) => {
    const unit = 'job.service'
    const steps: Step[] = [
      { when: { at: 0 }, do: 'start-unit', machine: 'm1', unit, file: `${file}[X-Fleet]\nMachineID=m1\n` },
      { when: { on: 'reboot.started', plusMs: 0 }, do: 'destroy-unit', machine: 'm0', unit },
    ]
    const machines = cluster({ both: 1, workers: 1 }).machines.map((each) => ({ ...each, fleet: { metadata: {} } }))
    const schedule = { ...scheduleOf(1, steps), topology: { machines } }
    await using world = dockerWorld()
    for (const each of [simWorld, world]) {
      const { recording, judgement } = await runTrial(each, schedule, reference)
      expect(of(recording.events, 'reboot.started')[0]).toMatchObject({
        machine: 'm1',
        strategy: 'unit',
        orderedBy: 'job.service',
      })
      expect(of(recording.events, 'machine.off')[0]).toMatchObject({ machine: 'm1', why: 'reboot' })
      expect(of(recording.events, 'boot.good').at(-1)?.machine).toBe('m1')
      expect([violatedBy(judgement), judgement.assumptions.filter((one) => 'broken' in one)]).toEqual([[], []])
    }
  },
  240_000,
)

test('what would end systemd leaves the run undecided, and is no fault of the harness', async () => {
  const started = (unit: string, file: string): Step => ({
    when: { at: 0 },
    do: 'start-unit',
    machine: 'm0',
    unit,
    file,
  })
  const schedule = scheduleOf(1, [
    started('forced.service', '[Unit]\nFailureAction=reboot-force\n[Service]\nType=oneshot\nExecStart=/bin/false\n'),
    started('off.service', '[Service]\nType=oneshot\nExecStart=/usr/bin/systemctl poweroff\n'),
  ])
  await using world = dockerWorld()
  const { judgement } = await runTrial(world, schedule, reference)
  expect(judgement.verdict).toBe('undecided')
  expect(judgement.invariants.find(({ id }) => id === 'steady-state')?.verdict).toMatchObject({
    why: expect.stringMatching(/(?:, which no trial plays.*){2}/s),
  })
}, 180_000)

test('a unit that fails says why, in the words of whoever refused', async () => {
  const service = (command: string): string => `[Service]\nExecStart=${command}\n`
  const started = (unit: string, file: string): Step => ({
    ...{ when: { at: 0 }, do: 'start-unit', machine: 'm0', unit, file },
  })
  const schedule = scheduleOf(1, [
    // a simple service is at rest as soon as its process is there, and the trial would not wait for Docker's answer
    started('taken.service', `${service(`/usr/bin/docker run --name taken -p 49153:${PORT} ${image}`)}Type=oneshot\n`),
    started('shell.service', service("/bin/sh -c 'echo no such luck >&2; exit 3'")),
    started('missing.service', service('/no/such/program')),
  ])
  await using world = dockerWorld()
  const { events } = (await runTrial(world, schedule, reference)).recording
  const said = Object.fromEntries(of(events, 'unit.failed').map(({ unit, says }) => [unit, says]))
  expect(said).toEqual({
    'taken.service': expect.stringMatching(/docker: Error response from daemon: .*address already in use/),
    'shell.service': 'no such luck',
    'missing.service': expect.stringContaining('/no/such/program'),
  })
  expect(of(events, 'unit.down').filter(({ asked }) => asked)).toEqual([])
}, 180_000)

test('a container that a unit has detached is missed when it ends, and no other unit is blamed', async () => {
  const started = (unit: string, flag: string): Step => ({
    ...{ when: { at: 0 }, do: 'start-unit', machine: 'm0', unit },
    file: `[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/usr/bin/docker run -d --name %p-%i ${image} ${flag}\n`,
  })
  const schedule: Schedule = {
    ...scheduleOf(1, [started('web@well.service', '-host=0.0.0.0'), started('web@lost.service', '-no-such-flag')]),
    apps: { 'web@lost.service': { ends: { afterMs: 1, code: 2 } } },
  }
  await using world = dockerWorld()
  const { recording, judgement } = await runTrial(world, schedule, reference)
  const detached = of(recording.events, 'unit.detached').map(({ unit, container }) => `${unit} ${container}`)
  expect(detached.toSorted()).toEqual(['web@lost.service web-lost', 'web@well.service web-well'])
  expect(of(recording.events, 'unit.detached-ended')).toMatchObject([{ unit: 'web@lost.service', code: 2 }])
  expect(judgement.invariants.find(({ id }) => id === 'steady-state')?.verdict).toMatchObject({
    why: expect.stringMatching(/^web@lost.service [^;]* web-lost exited with 2[^;]*$/),
  })
}, 180_000)

test('a container that stays behind when its unit moves is a second copy', async () => {
  const [unit, when] = ['web.service', { on: 'unit.down', nth: 1, plusMs: 0 } as const]
  const file = `[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/usr/bin/docker run -d --name web ${image} -host=0.0.0.0\n[X-Fleet]\nMachineMetadata=role=web\n`
  const role = (machine: string, value: string) => ({ do: 'set-metadata', machine, key: 'role', value }) as const
  const schedule = scheduleOf(2, [
    { when: { at: 0 }, ...role('m0', 'web') },
    { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit, file },
    { when, ...role('m0', 'db') },
    { when, ...role('m1', 'web') },
  ])
  await using world = dockerWorld()
  const { judgement } = await runTrial(world, schedule, reference)
  expect(judgement.invariants.find(({ id }) => id === 'at-most-one-copy')?.verdict).toMatchObject({
    violation: { says: expect.stringContaining('On m0, web outlived') },
  })
}, 240_000)

test('systemd says why where it is alone in knowing, and nothing on the machine has written a line yet', async () => {
  const file = '[Service]\nEnvironmentFile=/etc/web.env\nExecStart=/usr/bin/app\n'
  const schedule = scheduleOf(1, [{ when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'web.service', file }])
  await using world = dockerWorld()
  const { recording, judgement } = await runTrial(world, schedule, reference)
  expect(of(recording.events, 'unit.failed')).toMatchObject([{ says: expect.stringContaining('environment files') }])
  expect(judgement.verdict).toBe('undecided')
}, 180_000)
