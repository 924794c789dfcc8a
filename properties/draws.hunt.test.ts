// What clusters in the wild go through is drawn often enough to be met: for each situation, the share of drawn schedules that
// have it.

import { describe, expect, test } from '@jest/globals'
import fc from 'fast-check'
import { isFault } from '../src/schedule/kinds.ts'
import { scheduleArbitrary, type ScheduleOptions } from '../src/schedule/arbitrary.ts'
import type { Schedule, Step } from '../src/schedule/schedule.ts'
import { CHANNEL_ORDER } from '../src/updates/rollout/catalogue.ts'

type Situation = (schedule: Schedule) => boolean
/** How often it is to be met, in a hundred schedules. */
type Situations = Readonly<Record<string, readonly [percent: number, met: Situation]>>

const HOUR_MS = 3_600_000

const some = <K extends Step['do']>(kind: K, is: (step: Extract<Step, { readonly do: K }>) => boolean = () => true) =>
  function met({ steps }: Schedule) {
    return steps.some((step) => step.do === kind && is(step as Extract<Step, { readonly do: K }>))
  }

const inFile = (pattern: RegExp): Situation => some('start-unit', ({ file = '' }) => pattern.test(file))

/** Milliseconds after the storm began, or after the same event of the same machine. */
const since = ({ when }: Step): readonly [event: string, ms: number] =>
  'at' in when ? ['', when.at] : [`${when.on} ${when.machine}`, when.plusMs]

function asAnotherEnds({ steps, tuning }: Schedule): boolean {
  const ends = steps.flatMap((step) => {
    const [event, ms] = since(step)
    return isFault(step) && step.forMs !== undefined ? [[event, ms + step.forMs] as const] : []
  })
  return steps.filter(isFault).some((step) => {
    const [event, ms] = since(step)
    return ends.some(([of, end]) => of === event && ms >= end && ms - end <= tuning.callTimeoutMs / 5)
  })
}

/** Whoever is granted the lock is away for as long as others back off, and longer. */
const slotHeldLong: Situation = ({ steps, tuning }) =>
  steps.some(
    (step) =>
      (step.do === 'power-cut' || step.do === 'hang') &&
      'on' in step.when &&
      step.when.on === 'lock.granted' &&
      step.when.machine === step.machine &&
      (step.forMs ?? 0) >= tuning.lockBackoffMaxMs,
  )

function configuredAgain({ steps }: Schedule): boolean {
  const wrong = steps.findIndex((step) => step.do === 'configure' && step.text !== undefined)
  const machine = steps.flatMap((step, index) => (index === wrong && 'machine' in step ? [step.machine] : []))[0]
  return steps.some(
    (step, index) => index > wrong && step.do === 'configure' && step.machine === machine && step.text === undefined,
  )
}

/** As many reboot as may, and then fewer may. */
function loweredInUse({ steps }: Schedule): boolean {
  const lowered = steps.find((step) => step.do === 'set-max' && 'on' in step.when && step.when.on === 'reboot.started')
  return steps.some((step) => step.do === 'set-max' && lowered?.do === 'set-max' && step.max > lowered.max)
}

/** The store is compacted while a machine is cut off from it. */
function forgottenMeanwhile({ steps }: Schedule): boolean {
  const compacted = steps.filter((step) => step.do === 'compact').map(since)
  return steps.some((step) => {
    if (step.do !== 'cut') return false
    const [event, from] = since(step)
    return compacted.some(([of, at]) => of === event && from <= at && at <= from + (step.forMs ?? Infinity))
  })
}

/** The power of one machine fails as often as a release may be tried. */
const powerFailsOften: Situation = ({ steps, tuning }) => {
  const cuts = Map.groupBy(
    steps.filter((step) => step.do === 'power-cut'),
    ({ machine }) => machine,
  )
  return [...cuts.values()].some(({ length }) => length > 1 && length >= (tuning.updates?.bootTries ?? 1))
}

/** It is cut off for about two leases, and writes of another one come late as that ends. */
const backAsGivenUp: Situation = (one) =>
  some('cut', (cut) => {
    const [leases, end] = [
      (cut.forMs ?? 0) / 1_000 / (one.tuning.fleet?.ttlSeconds ?? 1),
      since(cut)[1] + (cut.forMs ?? 0),
    ]
    const comesLate = some('lose-answer', (lost) => {
      const [, from] = since(lost)
      return lost.machine !== cut.machine && lost.lateMs !== undefined && from <= end && end <= from + lost.forMs
    })
    return leases > 1.5 && leases < 2.5 && comesLate(one)
  })(one)

const behindAsMade: Situation = (one) =>
  one.steps.some(
    (step) =>
      (step.do === 'isolate-member' || step.do === 'slow-peers') &&
      some('start-unit', (made) => since(made).join() === since(step).join())(one),
  )

/** The one step begins while the other is in force. */
function isWithin(step: Step, fault: Step): boolean {
  const [[event, at], [of, from]] = [since(step), since(fault)]
  return event === of && from <= at && 'forMs' in fault && at < from + (fault.forMs ?? Infinity)
}

const restartedWhileCut: Situation = (one) =>
  some('cut', (cut) => some('crash-daemon', (crash) => crash.machine === cut.machine && isWithin(crash, cut))(one))(one)

const exchangedUnheard: Situation = (one) =>
  some('crash-daemon', (crash) => {
    const meanwhile = { ...one, steps: one.steps.filter((step) => isWithin(step, crash)) }
    return some('destroy-unit')(meanwhile) && some('start-unit')(meanwhile)
  })(one)

const ANY: Situations = {
  'more than eight machines': [1, ({ topology }) => topology.machines.length > 8],
  'a reboot window': [30, ({ topology }) => topology.machines.some(({ window }) => window !== undefined)],
  'a window on a day on which clocks change': [
    4,
    ({ topology }) => topology.machines.some(({ window }) => window?.zone),
  ],
  'a limit above one': [6, some('set-max', ({ max }) => max > 1)],
  'a limit that is lowered while it is made use of': [4, loweredInUse],
  'a clock that is hours, days or years off': [1, some('set-clock', ({ skewMs }) => Math.abs(skewMs) > 2 * HOUR_MS)],
  'a fault that begins as another ends': [4, asAnotherEnds],
  'members that are far from each other': [4, some('slow-peers')],
  'a machine that is replaced under its name': [4, some('replace-machine')],
  'requests that arrive when their caller has given them up': [10, some('lose-answer', ({ lateMs = 0 }) => lateMs > 0)],
  'calls that are refused': [5, some('lose-answer', ({ refused }) => refused === true)],
  'a lossy link': [10, some('lose-answer', ({ oneIn }) => oneIn !== undefined)],
  'a fault that strikes while a program does something again': [
    10,
    ({ steps }) => steps.some(({ when }) => 'nth' in when),
  ],
  'a FleetLock server that all ask': [
    6,
    ({ topology }) => topology.machines.every(({ strategy }) => strategy === 'fleetlock'),
  ],
  'a slot that is held for long': [6, slotHeldLong],
  'a slot that is held for long, and freed': [3, (one) => slotHeldLong(one) && some('unlock')(one)],
}

const UPDATES: Situations = {
  'more than one boot try': [20, ({ tuning }) => (tuning.updates?.bootTries ?? 1) > 1],
  'a channel of one’s own': [
    6,
    ({ topology }) => topology.machines.some(({ channel = 'alpha' }) => !CHANNEL_ORDER.includes(channel)),
  ],
  'power that fails again and again': [4, powerFailsOften],
  'updates that are switched off': [2, some('configure', ({ text = '' }) => text.includes('SERVER=disabled'))],
  'a release that hangs': [8, some('publish', ({ behaviour }) => behaviour === 'hangs')],
  'a release whose file is missing': [4, some('publish', ({ behaviour }) => behaviour === 'missing')],
  'a release that cannot be unpacked': [4, some('publish', ({ behaviour }) => behaviour === 'no-archive')],
  'writes to a disk that are lost': [10, some('lose-answer', ({ calls }) => calls === 'disk')],
  'clocks that are wrong from the beginning': [8, some('set-clock', ({ when }) => 'at' in when && when.at === 0)],
  'a release that follows a fallback': [3, some('publish', (step) => since(step)[0].startsWith('update.rolled-back'))],
  'a server that fails as a failure is reported': [
    3,
    some('impair-updates', (step) => /^update\.(?:failed|refused)/.test(since(step)[0])),
  ],
  'office hours': [6, some('set-policy', ({ policy }) => policy.officeHours === true)],
  'a release that is barred from channels': [2, some('blacklist', ({ channels }) => channels.length > 0)],
  'a file that a daemon refuses, and then one that is right': [6, configuredAgain],
}

const FLEET: Situations = {
  'units that need others': [5, inFile(/^(?:Requires|BindsTo|Wants)=/m)],
  'commands before and after': [5, inFile(/^(?:ExecStartPre|ExecStartPost|ExecStop|ExecStopPost)=/m)],
  'restarts and time limits': [5, inFile(/^(?:Restart|TimeoutStartSec|TimeoutStopSec)=/m)],
  'a rolling reboot under replicas that take longer than a boot to answer': [
    2,
    ({ steps, tuning }) => {
      const startsMs = steps.map((step) => Number(/--start-ms (\d+)/.exec(('file' in step && step.file) || '')?.[1]))
      const slowMs = startsMs.filter((ms) => ms > tuning.bootMs + tuning.goodAfterMs)
      const asked = steps.filter((step) => step.do === 'ask-reboot' && 'at' in step.when && step.when.at > slowMs[0]!)
      return slowMs.length > 1 && asked.length > 1
    },
  ],
  'timers and sockets': [1, some('start-unit', ({ unit }) => /\.(?:timer|socket)$/.test(unit))],
  'a machine that leaves for good': [4, some('remove-machine')],
  'a machine by its id': [1, inFile(/^MachineID=/m)],
  'a machine that joins later': [10, some('add-machine')],
  'a store that forgets what a machine has not heard': [10, forgottenMeanwhile],
  'a machine that is back as it is given up': [8, backAsGivenUp],
  'a daemon that starts anew while its machine is cut off': [3, restartedWhileCut],
  'one unit that goes and one that comes while a daemon is away': [2, exchangedUnheard],
  'two instances whose one file asks for different machines': [
    1,
    (one) => ['a', 'b'].every((zone) => some('start-unit', ({ unit }) => unit === `pinned@${zone}.service`)(one)),
  ],
  'a member that is behind as a unit is made': [4, behindAsMade],
  'a short fault long after all else': [
    8,
    ({ steps, tuning }) =>
      steps.some(
        (step) =>
          isFault(step) &&
          (step.forMs ?? Infinity) <= tuning.callTimeoutMs &&
          since(step)[1] > 12 * tuning.callTimeoutMs,
      ),
  ],
  'leases that the store ends early': [12, some('revoke-leases')],
  'a machine that is removed as it asks for the lock': [
    1,
    ({ steps }) => steps.some((step, at) => step.do === 'remove-machine' && steps[at - 1]?.do === 'ask-reboot'),
  ],
  'a unit that is started, and whose record is garbled': [
    3,
    (one) => some('garble-state', ({ unit }) => some('start-unit', (start) => start.unit === unit)(one))(one),
  ],
  'a record that nobody can read': [4, (one) => some('garble-state')(one) || some('leave-garbage')(one)],
}

/** So many that a share does not hang on the seed. */
const RUNS = 1_000

describe.each([
  ['any cluster', {}, ANY],
  ['clusters that update themselves', { updates: 'always', fleet: 'never' }, UPDATES],
  ['clusters that run units', { updates: 'never', fleet: 'always' }, FLEET],
] as [string, ScheduleOptions, Situations][])('of the schedules for %s', (_, options, situations) => {
  const drawn = fc.sample(scheduleArbitrary(options), { seed: 1, numRuns: RUNS })
  test.each(Object.entries(situations))('enough have %s', (_name, [percent, met]) => {
    expect((100 * drawn.filter(met).length) / RUNS).toBeGreaterThanOrEqual(percent)
  })
})
