// Promises that other tests show from one side alone: each is shown a history that breaks it, and the nearest one that does
// not. The two differ in one thing.

import { describe, expect, test } from '@jest/globals'
import type { Event, Fact } from '../history/event.ts'
import { FACTORY_VERSION, type MachineSpec } from '../machine/topology.ts'
import { QUICK, QUICK_UPDATES } from '../machine/tuning.ts'
import { withPackage } from '../updates/rollout/catalogue.ts'
import type { Judgement } from './verdict.ts'
import { judge, violatedBy } from '../harness/judge.ts'
import { LockStory } from './locks/lock-story-fixture.ts'
import { packageFor, payloadOf, Story } from './updates/update-story-fixture.ts'

interface BothWays {
  readonly id: string
  readonly broken: readonly [what: string, judgement: Judgement]
  readonly kept: readonly [what: string, judgement: Judgement]
  /** What both histories break. */
  readonly beside?: readonly string[]
}

const locked = () => new LockStory(3)
const offered = () => new Story().publish('2.0.0')

describe('of reboots', () => {
  const rebooting = (...machines: readonly string[]) => {
    const story = locked().setMax(3)
    for (const machine of machines) story.acquire(machine).begin(machine)
    return story
  }

  /** Each machine has a member of the store, and one of them reboots. */
  const members = () => {
    const story = locked().setMax(2)
    const machines = story.setting.topology.machines.map((spec) => ({ ...spec, roles: ['etcd', 'worker'] as const }))
    story.setting = { ...story.setting, topology: { machines } }
    return story.acquire('m0').begin('m0')
  }

  /** An operator frees the slot, and the machine reboots so long after. */
  const freedBefore = (ms: number) =>
    locked()
      .acquire('m0')
      .unlock('m0')
      .wait(ms - 2) // the answer to the operator comes in between
      .begin('m0')

  const starting = () => {
    const story = locked().acquire('m0').begin('m0').off('m0')
    story.say('world', { kind: 'machine.on', machine: 'm0' })
    return story.start('m0', 'a', FACTORY_VERSION)
  }

  /** A group that has a limit is given another one. */
  const limitSetBy = (source: string) => {
    const story = locked().setMax(2)
    const before = story.events.length
    story.setMax(3)
    const of = (event: Event): Event =>
      event.source === 'operator' ? { ...event, source, id: `${source}/9${event.seq}` } : event
    return judge(story.setting, [...story.events.slice(0, before), ...story.events.slice(before).map(of)])
  }

  /** A machine is back after its reboot, and its etcd member serves so long after the boot was good. */
  const servingAfter = (ms: number) => {
    const facts: readonly Fact[] = [
      { kind: 'store.leader', leader: 'm1', term: 1 },
      { kind: 'store.member', machine: 'm0', health: 'up' },
    ]
    const before = facts.map((fact, seq): Event => ({
      id: `etcd/${seq + 1}`,
      at: 0,
      source: 'etcd',
      seq: seq + 1,
      ...fact,
    }))
    const story = members().off('m0')
    story.say('store', { kind: 'store.member', machine: 'm0', health: 'down' })
    story.say('world', { kind: 'machine.on', machine: 'm0' })
    story.start('m0', 'a', FACTORY_VERSION)
    story.say('store', { kind: 'store.member', machine: 'm0', health: 'up', alone: true })
    story.good('m0').wait(ms - 1)
    story.say('store', { kind: 'store.member', machine: 'm0', health: 'up' })
    return judge(story.setting, [...before, ...story.events])
  }

  /** The store has a change of the lock, and this is how it came out for whoever asked. */
  const toldOf = (outcome: 'unknown' | 'conflict') => {
    const story = locked().acquire('m0')
    const told = story.events.map((event): Event => {
      if (event.kind !== 'lock.attempt-ended') return event
      const { revision: _, ...rest } = event
      return { ...rest, outcome }
    })
    return judge(story.setting, told)
  }

  const unanswered = (times: number) => {
    const story = locked()
    const fact: Fact = { kind: 'lock.unread', group: '', by: 'm0', reason: 'no leader' }
    for (let asked = 0; asked < times; asked++) story.tell('m0', fact)
    return story
  }

  const busy: Fact = { kind: 'lock.busy', group: '', by: 'm1', holders: ['m0'] }

  /** A machine finds the lock held twelve times, and waits so long after each. */
  const refused = (waitMs: (times: number) => number) => {
    const story = locked().acquire('m0')
    for (let times = 0; times < 12; times++) {
      story.tell('m1', busy)
      story.wait(waitMs(times))
    }
    return story.judged()
  }

  /** A machine finds the lock held, which is free soon after, and takes it after so long. @param source whoever tells of that */
  const silent = (ms: number, source = 'm1.1') => {
    const story = locked().acquire('m0')
    story.say(source, busy)
    return story.unlock('m0').wait(ms).acquire('m1').judged()
  }
  const longestMs = QUICK.lockBackoffMaxMs + 2 * QUICK.callTimeoutMs

  const crashed = (source: string) => {
    const story = locked()
    story.say(source, { kind: 'program.crashed', program: 'agent', stack: 'Error: no' })
    return story
  }

  bothWays([
    {
      id: 'never-all-rebooting',
      broken: ['all machines reboot', rebooting('m0', 'm1', 'm2').judged()],
      kept: ['one of them stays', rebooting('m0', 'm1').judged()],
    },
    {
      id: 'etcd-quorum',
      broken: ['a second member of three reboots', members().acquire('m1').begin('m1').judged()],
      kept: ['a second one loses its power', members().acquire('m1').off('m1', 'power-cut').judged()],
    },
    {
      id: 'reboot-holds-lock',
      broken: ['it lost its slot longer ago than a call takes', freedBefore(QUICK.callTimeoutMs + 1).judged()],
      kept: ['it lost it just then', freedBefore(QUICK.callTimeoutMs).judged()],
    },
    {
      id: 'lock-held-through-boot',
      broken: ['a slot is given back before the boot is good', starting().release('m0').good('m0').judged()],
      kept: ['it is given back after that', starting().good('m0').release('m0').judged()],
    },
    {
      id: 'limit-kept',
      broken: ['a machine sets its limit', limitSetBy('m0.1')],
      kept: ['an operator does', limitSetBy('operator')],
    },
    {
      id: 'member-serves-first',
      broken: ['an etcd member hears no leader when the boot is good', servingAfter(QUICK.callTimeoutMs + 1)],
      kept: ['it hears one as soon as anybody can tell', servingAfter(QUICK.callTimeoutMs)],
    },
    {
      id: 'semaphore-consistent',
      broken: ['a change is stored whose attempt failed', toldOf('conflict')],
      kept: ['one is stored whose answer got lost', toldOf('unknown')],
    },
    {
      id: 'backs-off',
      broken: ['a machine asks once more than its waits let it', unanswered(22).judged()],
      kept: ['it asks as often as they do', unanswered(21).judged()],
    },
    {
      id: 'backs-off',
      broken: ['its waits are all alike', refused(() => QUICK.lockBackoffMs)],
      kept: ['they double', refused((times) => Math.min(2 ** times * QUICK.lockBackoffMs, QUICK.lockBackoffMaxMs))],
    },
    {
      id: 'asks-again',
      broken: ['it waits for longer than it ever should', silent(longestMs + 100)],
      kept: ['it has waited for as long as it may', silent(longestMs - 100)],
    },
    {
      id: 'asks-again',
      broken: ['it leaves its FleetLock server in peace for that long', silent(longestMs + 100, 'fleetlock.1')],
      kept: ['it asks that in time', silent(longestMs - 100, 'fleetlock.1')],
    },
    {
      id: 'locks-drain',
      broken: ['a machine that is back keeps its slot', starting().good('m0').settle(QUICK.settleMs)],
      kept: ['one that has no power does', starting().off('m0', 'power-cut').settle(QUICK.settleMs)],
    },
    {
      id: 'no-crash',
      broken: ['a program of a machine throws', crashed('m0.1').judged()],
      kept: ['one of the harness does', crashed('conductor').judged()],
    },
  ])
})

describe('of boots and updates', () => {
  /** The last machine has not booted well before the storm, or stands by. */
  const lacking = (more: Pick<MachineSpec, 'spare'> = {}) => {
    const { setting, events } = new Story()
    const machines = setting.topology.machines.map((spec) => (spec.id === 'm2' ? { ...spec, ...more } : spec))
    const isLate = (event: Event) => event.kind === 'boot.good' && event.machine === 'm2'
    return judge(
      { ...setting, topology: { machines } },
      events.filter((event) => !isLate(event)),
    )
  }

  const tried = () => offered().grant('m0', '2.0.0').install('m0', '2.0.0').reboot('m0').start('m0', 'b', '2.0.0')

  const bootedAfter = (write: (story: Story) => Story) =>
    write(offered().grant('m0', '2.0.0').writing('m0', 'b', '2.0.0'))
      .installed('m0', 'b', '2.0.0')
      .reboot('m0')
      .boot('m0', 'b', '2.0.0')
      .judged()

  /** Its payload is declared so long after the machine has booted it. */
  const declaredAfter = (ms: number) => {
    const payload = payloadOf('3')
    const story = offered().grant('m0', '2.0.0').writing('m0', 'b', '2.0.0').written('m0', 'b', '2.0.0', payload)
    story.installed('m0', 'b', '2.0.0').reboot('m0').start('m0', 'b', '2.0.0', payload)
    story.wait(ms - 1)
    return story.offer(withPackage(story.catalogue, { ...packageFor('2.0.0'), sha256: payload })).good('m0')
  }

  const wentOff = (why: 'lost' | 'reset') => {
    const story = offered()
    story.say('world', { kind: 'machine.off', machine: 'm0', why })
    return story
  }

  bothWays([
    {
      id: 'comes-up',
      broken: ['a machine is not up before the storm', lacking()],
      kept: ['one that stands by is not', lacking({ spare: true })],
    },
    {
      id: 'good-boot-kept',
      broken: ['a machine goes back after a good boot', tried().good('m0').boot('m0', 'a', FACTORY_VERSION).judged()],
      kept: ['it goes back after one that was not', tried().boot('m0', 'a', FACTORY_VERSION).judged()],
    },
    {
      id: 'passive-slot-only',
      broken: ['a slot boots that was half written', bootedAfter((story) => story)],
      kept: ['it was written whole', bootedAfter((story) => story.written('m0', 'b', '2.0.0'))],
    },
    {
      id: 'verified-payload',
      broken: ['a payload was not declared', declaredAfter(QUICK_UPDATES.callTimeoutMs + 1).judged()],
      kept: ['it was, as far as clocks can tell', declaredAfter(QUICK_UPDATES.callTimeoutMs).judged()],
      beside: ['releases-kept'], // the release has had other bytes before
    },
    {
      id: 'no-machine-lost',
      broken: ['a machine has nothing to boot', wentOff('lost').judged()],
      kept: ['its watchdog resets it', wentOff('reset').judged()],
    },
  ])
})

function bothWays(all: readonly BothWays[]): void {
  test.each(all)('$id is violated where $broken.0', ({ id, broken: [, judgement], beside = [] }) =>
    expect(violatedBy(judgement)).toEqual([id, ...beside]),
  )
  test.each(all)('$id holds where $kept.0', ({ kept: [, judgement], beside = [] }) =>
    expect(violatedBy(judgement)).toEqual(beside),
  )
}
