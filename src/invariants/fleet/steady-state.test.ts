// A pass says something of units only if they ran: histories in which they did, and in which one did not.

import { describe, expect, test } from '@jest/globals'
import { encodeUnitState } from '../../fleet/registry/codecs.ts'
import { jobKey } from '../../fleet/registry/keys.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { judge } from '../../harness/judge.ts'
import { FleetStory, GLOBAL, PLAIN, service } from './fleet-story-fixture.ts'

const A = 'a.service'
const ONESHOT = PLAIN.replace('[Service]', '[Service]\nType=oneshot')
const MINUTE = 60_000

interface Told {
  readonly steps?: readonly Step[]
  readonly notRunning?: readonly string[]
}

const verdictOf = (story: FleetStory, { steps = [], notRunning = [] }: Told = {}) => {
  const expected = { violated: [], notRunning }
  const schedule: Schedule = { seatrial: 'schedule', version: 1, seed: 1, ...story.setting, steps, expect: expected }
  return judge(schedule, story.events).invariants.find(({ id }) => id === 'steady-state')?.verdict
}
const holds = { kind: 'holds' }
const lacks = (why: unknown) => ({ kind: 'undecided', why })

/** It starts, and ends by itself a moment later. */
const fails = (story: FleetStory, ms = 10): FleetStory =>
  story.starts(A, 'm0').wait(ms).down(A, 'm0', 'exited with 3').shows(A, 'm0', 'activating', 'auto-restart').wait(100)

const placed = (text = PLAIN): FleetStory =>
  new FleetStory().create(A, text).place(A, 'm0').claim(A, 'm0').load(A, 'm0')
const B = 'b.service'
const homeless = (story: FleetStory): FleetStory => {
  story.create(B, service('MachineMetadata=disk=ssd'))
  story.tell('m0', { kind: 'unit.unplaceable', unit: B, why: { m0: 'no ssd', m1: 'no ssd', m2: 'full' } })
  return story
}
const reboots = (story: FleetStory): FleetStory => story.acquire('m0').begin('m0').down(A, 'm0').off('m0')

/** It ran, and its machine is back from a reboot. */
const rebooted = (text = PLAIN): FleetStory =>
  reboots(placed(text).starts(A, 'm0').wait(500)).back('m0').wait(10).load(A, 'm0')
/** The history goes on for so long. */
const lasts = (story: FleetStory, ms: number): FleetStory => story.wait(ms).metadata('m1', 'any', 'thing')

test.each([
  ['by the fence has run', [A], holds],
  ['by something else has not', [B], { kind: 'undecided' }],
])('a unit that was killed %s', (_, units, verdict) => {
  const story = placed().starts(A, 'm0').wait(30_000)
  story.tell('m0', { kind: 'fleet.fenced', machine: 'm0', units })
  story.wait(10).down(A, 'm0', 'killed by SIGKILL').shows(A, 'm0', 'failed', 'failed').wait(1_000)
  story.txn([jobKey(A, 'target-state'), 'inactive'])
  expect(verdictOf(lasts(story, 1_000))).toMatchObject(verdict)
})

describe('steady-state holds', () => {
  test.each<[string, FleetStory]>([
    ['without units', new FleetStory()],
    ['where the unit runs', new FleetStory().create(A).run(A, 'm0')],
    [
      'where it ran until it was stopped',
      new FleetStory().create(A).run(A, 'm0').wait(50).set(A, 'loaded').stop(A, 'm0'),
    ],
    ['where it ran until its machine went down', reboots(placed().starts(A, 'm0').wait(50))],
    ['where it was not to run', new FleetStory().create(A, PLAIN, 'loaded').place(A, 'm0').load(A, 'm0')],
    ['where a global unit runs', new FleetStory().create(A, GLOBAL).runGlobal(A, 'm1')],
    ['where it ended after it had long been up', fails(placed(), 2 * MINUTE)],
    ['where it runs in the end for longer than before it failed', lasts(fails(placed()).starts(A, 'm0'), 50)],
    [
      'where it has just been started again after a fence',
      placed()
        .starts(A, 'm0')
        .wait(500)
        .down(A, 'm0', 'killed by SIGKILL')
        .shows(A, 'm0', 'failed', 'failed')
        .starts(A, 'm0'),
    ],
    ['where it came back after a reboot, at the second try', lasts(fails(rebooted()).starts(A, 'm0'), 50)],
    ['where it did not come back, and was then stopped', fails(rebooted()).set(A, 'loaded')],
    [
      'where it failed as it was stopped, and was started again',
      placed()
        .starts(A, 'm0')
        .wait(500)
        .set(A, 'loaded')
        .wait(5)
        .set(A, 'launched')
        .wait(5)
        .endsAsAsked(A, 'm0')
        .shows(A, 'm0', 'failed', 'failed')
        .starts(A, 'm0'),
    ],
    ['where a oneshot came to its end', placed(ONESHOT).up(A, 'm0').down(A, 'm0', 'exited with 0').load(A, 'm0')],
    ['where it is done, and counts as active', placed().shows(A, 'm0', 'active', 'exited')],
    ['where it was taken back before it had the time to start', placed().wait(8_000).set(A, 'loaded')],
    ['beside one that no machine can take', homeless(new FleetStory().create(A).run(A, 'm0'))],
  ])('%s', (_, story) => expect(verdictOf(story)).toMatchObject(holds))
})

describe('there are no grounds to say', () => {
  const crashes = fails(fails(fails(placed())))
  test.each<[string, FleetStory, RegExp]>([
    ['where the unit was given to no machine', new FleetStory().create(A), /^a\.service has not run: no machine/],
    ['where it fails again and again', crashes, /^a\.service ended by itself on m0: exited with 3$/],
    ['where a reboot caught it between two failures', reboots(fails(placed()).starts(A, 'm0').wait(5)), /^a\.service/],
    ['where the run ends between two failures', lasts(fails(placed(), 500).starts(A, 'm0'), 50), /exited with 3$/],
    [
      'where it did not come back after a reboot',
      fails(rebooted()),
      /^a\.service had run, and is down in the end: it ended by itself on m0: exited with 3$/,
    ],
    ['where it fails ever since a reboot', lasts(fails(rebooted(), 20).starts(A, 'm0'), 5), /has not lasted since/],
    [
      'where it did not come back after a stop',
      fails(
        placed()
          .starts(A, 'm0')
          .wait(500)
          .set(A, 'loaded')
          .down(A, 'm0')
          .load(A, 'm0')
          .wait(10)
          .set(A, 'launched')
          .wait(10),
      ),
      /is down in the end/,
    ],
    [
      'where a global unit fails on one machine',
      fails(new FleetStory().create(A, GLOBAL).wait(10).runGlobal(A, 'm1').load(A, 'm0')),
      /is down in the end: it ended by itself on m0/,
    ],
    ['where a oneshot failed', placed(ONESHOT).up(A, 'm0').down(A, 'm0', 'exited with 1'), /exited with 1$/],
    ['where it is a template', new FleetStory().create('a@.service'), /^a@\.service is a template/],
    ['where it had failed before it was taken back', fails(placed()).set(A, 'loaded'), /exited with 3$/],
    [
      'where it was taken back after a minute and a half',
      placed()
        .wait(2 * MINUTE)
        .set(A, 'loaded'),
      /^a\.service/,
    ],
    ['where it waits for its start', placed(), /^a\.service has not run on m0: it is inactive \(dead\)$/],
  ])('%s', (_, story, why) => expect(verdictOf(story)).toMatchObject(lacks(expect.stringMatching(why))))

  test('where no machine can take any of them: the engine says why', () =>
    expect(verdictOf(homeless(new FleetStory()))).toMatchObject(
      lacks('b.service has not run: no machine can take it (m0, m1: no ssd; m2: full)'),
    ))

  test('where it failed: systemd says why', () => {
    const story = placed()
    story.say('world', { kind: 'unit.failed', machine: 'm0', unit: A, result: 'exit-code', says: 'no such image' })
    expect(verdictOf(story)).toMatchObject(lacks('a.service failed on m0 (exit-code): no such image'))
  })

  test('where it runs and could answer, and never did', () => {
    const silent = {
      unit: A,
      machine: 'm0',
      load: 'loaded',
      active: 'active',
      sub: 'running',
      hash: '',
      launched: true,
    }
    const story = placed()
      .starts(A, 'm0')
      .states(A, 'm0', encodeUnitState({ ...silent, silent: true }))
    expect(verdictOf(story)).toMatchObject(lacks('a.service runs on m0 and has not answered'))
    expect(verdictOf(story.answers(A, 'm0'))).toMatchObject(holds)
  })

  test('but not where its container, which has nothing to answer with, has begun to run just before the end', () => {
    const state = { unit: A, machine: 'm0', load: 'loaded', active: 'active', sub: 'running', hash: '', launched: true }
    const story = placed()
      .starts(A, 'm0')
      .states(A, 'm0', encodeUnitState({ ...state, silent: true }))
      .wait(100)
      .states(A, 'm0', encodeUnitState(state))
    expect(verdictOf(story)).toMatchObject(holds)
  })

  test('where it never answered, and its stop failed later', () => {
    const state = { unit: A, machine: 'm0', load: 'loaded', active: 'active', sub: 'running', hash: '', launched: true }
    const story = placed()
      .starts(A, 'm0')
      .states(A, 'm0', encodeUnitState({ ...state, silent: true }))
      .wait(500)
    story.acquire('m0').begin('m0').down(A, 'm0')
    story.say('world', { kind: 'unit.failed', machine: 'm0', unit: A, result: 'exit-code', says: 'no such container' })
    expect(verdictOf(story.off('m0'))).toMatchObject(lacks('a.service ran on m0 and has not answered'))
  })

  test('where its start was refused, and nobody ever knew it', () => {
    const step: Step = { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: A, file: 'x' }
    const story = new FleetStory()
    const answer = {
      kind: 'operator.answered',
      step: 1,
      does: 'start',
      outcome: 'fail',
      detail: 'line 1: no section',
    } as const
    story.say('conductor', answer)
    expect(verdictOf(story, { steps: [step] })).toMatchObject(lacks('a.service was not started: line 1: no section'))
    expect(verdictOf(story, { steps: [step], notRunning: [A] })).toMatchObject(holds)
  })

  test('where it ran only after the first reboot, and had had the time before', () => {
    const late = (waitMs: number) =>
      placed().wait(waitMs).acquire('m1').begin('m1').off('m1').back('m1').starts(A, 'm0').wait(10)
    expect(verdictOf(late(2 * MINUTE))).toMatchObject(
      lacks(expect.stringMatching(/only from 02:00\.\d on, after the first/)),
    )
    expect(verdictOf(late(MINUTE))).toMatchObject(holds)
  })
})

test('nothing is asked of a unit that need not run', () =>
  expect(verdictOf(new FleetStory().create(A), { notRunning: [A] })).toMatchObject(holds))

describe('a unit that is there to start another one', () => {
  const TIMER = '[Timer]\nOnActiveSec=1h\n'
  const waits = (name: string, text: string): FleetStory =>
    new FleetStory()
      .create(name, text)
      .place(name, 'm0')
      .load(name, 'm0')
      .shows(name, 'm0', 'active', 'waiting')
      .wait(10)
  const lone = (service: string) =>
    lacks(expect.stringContaining(`has nothing to start on m0: ${service} is not there`))

  test('has not run without it, or with it on another machine', () => {
    expect(verdictOf(waits('a.timer', TIMER))).toMatchObject(lone(A))
    expect(verdictOf(waits('a.timer', TIMER).create(A).run(A, 'm1'))).toMatchObject(lone(A))
    expect(verdictOf(waits('a.timer', `${TIMER}Unit=${B}\n`).create(A).run(A, 'm0'))).toMatchObject(lone(B))
    expect(verdictOf(waits('a.socket', '[Socket]\nListenStream=80\n'))).toMatchObject(lone(A))
  })

  test('has run beside it, with a unit of the machine, or as a socket that accepts by itself', () => {
    const beside = waits('a.timer', TIMER).create(A, PLAIN, 'loaded').place(A, 'm0').load(A, 'm0')
    expect(verdictOf(beside)).toMatchObject(holds)
    expect(verdictOf(waits('a.timer', `${TIMER}Unit=ntpdate.service\n`))).toMatchObject(holds)
    expect(verdictOf(waits('a.socket', '[Socket]\nListenStream=80\nAccept=Yes\n'))).toMatchObject(holds)
  })
})
