// Adds changes that matter to whoever is in the middle of something, and that would hardly ever come at such a moment if they were drawn
// one by one: a machine joins when units run, a limit is lowered while it is made use of, a machine changes its group in mid-reboot, an
// operator reboots one by hand while others are at the lock, the store forgets what somebody who is cut off has not heard yet. As in
// turns-arbitrary.ts they follow from the schedule's own seed, and take no draw from all the rest.

import { reboots } from '../actions/ask-reboot.ts'
import { WORKS_AND_ENDS } from '../actions/ensemble-arbitrary.ts'
import { mostDrawn, sparing } from '../actions/set-max.ts'
import { hasFleet, membersOf } from '../machine/topology.ts'
import { askedAfterHours, askedAtClosing } from './after-hours-arbitrary.ts'
import { afterBadRelease } from './bad-release-arbitrary.ts'
import { below, inTurn, oneOf, scattered } from './chance.ts'
import { leasesEnded } from './ended-leases-arbitrary.ts'
import { orderedGoingDown } from './going-down-arbitrary.ts'
import {
  changedWhileHeldUp,
  outlivesItsBoot,
  rebootedWhileHeldUp,
  takenBackAtOnce,
  takenBackWhileDown,
} from './held-up-arbitrary.ts'
import {
  askedAlone,
  askedElsewhere,
  askedTogether,
  backAsGivenUp,
  fleetRestarted,
  forgotten,
  garbledInUse,
  leavesAtTheLock,
  leavesUnheard,
  lostAfterAll,
  outOfTheBlue,
} from './late-units-arbitrary.ts'
import {
  cutOffOnTrial,
  diskInDoubt,
  failsAfterOthers,
  powerFailsAgain,
  replacedAfterFallback,
  slotInUse,
} from './late-updates-arbitrary.ts'
import { looked } from './looks-arbitrary.ts'
import { meanwhile } from './meanwhile-arbitrary.ts'
import { byOldNews } from './old-news-arbitrary.ts'
import { movedAndBack } from './other-channel-arbitrary.ts'
import { keptClosed, regrouped } from './regrouped-arbitrary.ts'
import { delayed } from './releases-arbitrary.ts'
import type { Schedule, Step } from './schedule.ts'
import { contradicted, otherWindow, relabelled, switchedOn, withdrawnAfterAll } from './second-thoughts-arbitrary.ts'
import { signaturesRequired } from './signatures-arbitrary.ts'
import { onSlowDisk } from './slow-disk-arbitrary.ts'
import { stoppedAtRest } from './stopped-at-rest-arbitrary.ts'
import { turnedAway } from './turned-away-arbitrary.ts'
import { RESTART_MS, waysIn } from './ways.ts'
import { failsByWrongClock, wrongClocks } from './wrong-clocks-arbitrary.ts'

/** The steps that it adds to a schedule: none where that has no cluster for it. */
type Story = (schedule: Schedule, chance: number) => readonly Step[]

/** Whether a schedule, with the stories that it has got so far, gets the story. */
type Share = (chance: number, schedule: Schedule) => boolean

/** Schedules are dealt into so many lots. Two stories that have no lot in common never meet. */
const LOTS = 16

const lots =
  (...some: readonly number[]): Share =>
  (chance) =>
    some.includes(chance % LOTS)

/** A quarter of the lots. */
const quarter = (which: number): Share => lots(which, which + 4, which + 8, which + 12)

/** One schedule in so many, whatever its lot. Of those with one salt, `which` tells apart the ones that never meet. */
const oneIn =
  (many: number, salt: number, which = 0): Share =>
  (chance) =>
    below(many, chance, salt) === which

const withoutUnits =
  (share: Share): Share =>
  (chance, schedule) =>
    share(chance, schedule) && !hasFleet(schedule.topology)

/** Not beside `movedAndBack`, which publishes the next version too. */
const publishing =
  (share: Share): Share =>
  (chance, schedule) =>
    share(chance, schedule) && !quarter(3)(chance, schedule)

/** Not beside `memberLost`, `leavesUnheard` or any other loss: of a cluster that has lost its majority, or all workers, nothing can be said. */
const losingNoOther =
  (share: Share): Share =>
  (chance, schedule) =>
    share(chance, schedule) && !lots(3, 11)(chance, schedule) && !schedule.steps.some(losesOne)

const losesOne = (step: Step): boolean =>
  step.do === 'power-cut'
    ? step.forMs === undefined
    : ['replace-member', 'replace-machine', 'remove-machine'].includes(step.do)

/** Only a unit that ends by itself shows whether a new daemon has taken it over, and few are such. */
const startsJob = ({ steps }: Schedule): boolean =>
  steps.some((step) => step.do === 'start-unit' && step.file?.includes(WORKS_AND_ENDS))

const STORIES: readonly (readonly [Story, Share])[] = [
  [joined, () => true],
  [lowered, quarter(0)],
  [askedTogether, quarter(0)],
  [askedAlone, lots(2, 10)],
  [diskInDoubt, quarter(0)],
  [slotInUse, lots(2, 6)],
  [onSlowDisk, lots(13, 14)],
  [replacedAfterFallback, lots(1)],
  [forgotten, quarter(1)],
  [rebootedWhileHeldUp, withoutUnits(quarter(1))],
  [regrouped, withoutUnits(lots(2, 10))],
  [rebootedByHand, withoutUnits(lots(6, 14))],
  [changedWhileHeldUp, quarter(2)],
  [memberLost, lots(3)],
  [powerFailsAgain, lots(7)],
  [movedAndBack, lots(11, 15)],
  [leavesUnheard, lots(3, 11)],
  [recoversUnheard, oneIn(4, 50)],
  [restartedMeanwhile, oneIn(4, 50, 1)],
  [restartedMeanwhile, (chance, schedule) => hasFleet(schedule.topology) && oneIn(8, 50, 2)(chance, schedule)],
  [(schedule, chance) => afterBadRelease(schedule, scattered(chance + 61)), publishing(oneIn(2, 60))],
  [withdrawnAfterAll, publishing(oneIn(6, 60, 1))],
  [signaturesRequired, publishing(oneIn(12, 60, 5))],
  [failsAfterOthers, lots(5)],
  [cutOffOnTrial, oneIn(24, 125)],
  [contradicted, oneIn(6, 60, 3)],
  [otherWindow, lots(9)],
  [askedAfterHours, oneIn(4, 187)],
  [askedAtClosing, oneIn(4, 187, 1)],
  [switchedOn, oneIn(2, 184)],
  [askedElsewhere, oneIn(8, 64, 0)],
  [backAsGivenUp, oneIn(8, 64, 1)],
  [outOfTheBlue, oneIn(8, 64, 2)],
  [takenBackAtOnce, oneIn(8, 64, 3)],
  [takenBackWhileDown, oneIn(8, 64, 7)],
  [garbledInUse, oneIn(18, 109)],
  [fleetRestarted, (chance, schedule) => (startsJob(schedule) ? oneIn(2, 231) : oneIn(8, 64, 6))(chance, schedule)],
  [turnedAway, oneIn(8, 64, 5)],
  [stoppedAtRest, oneIn(2, 102)],
  [outlivesItsBoot, oneIn(16, 66)],
  [lostAfterAll, losingNoOther(oneIn(16, 67))],
  [leavesAtTheLock, losingNoOther(oneIn(16, 67, 1))],
  [orderedGoingDown, losingNoOther(oneIn(8, 106))],
  [byOldNews, oneIn(6, 69)],
  [leasesEnded, oneIn(6, 69, 1)],
  [meanwhile, oneIn(4, 68)],
  [looked, oneIn(4, 65)],
  [relabelled, oneIn(16, 64, 4)],
  [(schedule, chance) => wrongClocks(schedule, scattered(chance + 63)), oneIn(8, 62)],
  [failsByWrongClock, oneIn(16, 62, 1)],
]

export function withLateChanges(schedule: Schedule): Schedule {
  const chance = scattered(schedule.seed)
  const steps = [...schedule.steps]
  const soFar = { ...schedule, steps }
  for (const [story, share] of STORIES) if (share(chance, soFar)) steps.push(...story(schedule, chance))
  return steps.length === schedule.steps.length ? schedule : { ...schedule, steps: keptClosed(soFar) }
}

/** A machine that stands by is there to be added. */
function joined({ topology, tuning, steps }: Schedule, chance: number): readonly Step[] {
  if (steps.some((step) => step.do === 'add-machine')) return []
  const { bootMs, goodAfterMs, callTimeoutMs } = tuning
  return topology.machines
    .filter((machine) => machine.spare === true)
    .map(({ id: machine }) => ({
      when: { at: 2 * callTimeoutMs + below(4 * (bootMs + goodAfterMs), chance, 1) },
      ...{ do: 'add-machine', machine },
    }))
}

/** Two machines of a group reboot at once, and an operator lowers the limit to one. Then a third one is asked to. */
function lowered({ topology, tuning }: Schedule, chance: number): readonly Step[] {
  const [group] = sparing(topology)
  if (group === undefined || membersOf(topology).length === 0 || mostDrawn(topology, group) < 2) return []
  const rebootable = reboots(topology)
  const able = topology.machines.filter(
    ({ id, strategy, ...machine }) =>
      machine.group === group && strategy === 'etcd-lock' && machine.spare !== true && rebootable.includes(id),
  )
  const [first, second, third] = inTurn(able, chance, 2).map(({ id }) => id)
  if (first === undefined || second === undefined || third === undefined) return []
  const { bootMs, callTimeoutMs } = tuning
  // then it holds the lock; not every lock daemon says when it was granted that
  const down = (plusMs: number) => ({ on: 'reboot.started' as const, machine: second, plusMs })
  const plusMs = below(20, chance, 3)
  return [
    { when: { at: 0 }, do: 'set-max', group, max: 2 },
    { when: { at: callTimeoutMs }, do: 'ask-reboot', machine: first },
    { when: { at: callTimeoutMs }, do: 'ask-reboot', machine: second },
    { when: down(plusMs), do: 'set-max', group, max: 1 },
    { when: down(plusMs + below(bootMs, chance, 4)), do: 'ask-reboot', machine: third },
  ]
}

/** A machine is lost for good with its member of the store, which whoever asked that one has to notice; then others are to reboot. */
function memberLost({ topology, tuning: { callTimeoutMs }, steps }: Schedule, chance: number): readonly Step[] {
  const members = membersOf(topology)
  const lost = oneOf(members, chance, 16)
  // one that is replaced needs a majority of the others
  const isReplaced = steps.some((step) => step.do === 'replace-member' || step.do === 'replace-machine')
  if (lost === undefined || members.length < LOSING_ONE || isReplaced) return []
  const others = reboots(topology).filter((id) => id !== lost)
  const machine = oneOf(others, chance, 17)
  const at = below(callTimeoutMs, chance, 18)
  return [
    { when: { at }, do: 'power-cut', machine: lost },
    ...(machine === undefined
      ? []
      : [{ when: { at: at + 2 * callTimeoutMs }, do: 'ask-reboot', machine } satisfies Step]),
  ]
}

/** A daemon that crashed has to find out how things stand, and just then some of its calls are lost. */
function recoversUnheard({ topology, tuning, steps }: Schedule, chance: number): readonly Step[] {
  const crashes = steps.filter((step) => step.do === 'crash-daemon')
  const crash = oneOf(crashes, chance, 51)
  if (crash === undefined) return []
  const { when, machine, daemon, forMs } = crash
  const { calls: all = [] } =
    waysIn(topology).find((way) => way.daemon === daemon && way.machines.includes(machine)) ?? {}
  const kinds = [...new Set(all)]
  const calls = oneOf(kinds, chance, 52)
  if (calls === undefined) return []
  const lost = { calls, applied: below(2, chance, 53) === 0, oneIn: 2 }
  const { initialMs = 0, fuzzMs = 0 } = tuning.updates ?? {}
  // an update engine that has started anew waits before it asks its server
  const waitMs = daemon === 'update engine' && calls === 'requests' ? initialMs + fuzzMs : 0
  return [{ when, do: 'lose-answer', machine, ...lost, forMs: forMs + waitMs + tuning.callTimeoutMs }]
}

/** The other way round: early in the longest trouble that a machine has with its calls, a daemon starts anew and knows nothing yet. */
function restartedMeanwhile({ topology, tuning, steps }: Schedule, chance: number): readonly Step[] {
  const [trouble] = steps
    .filter((step) => step.do === 'cut' || step.do === 'slow-link' || step.do === 'lose-answer')
    .toSorted((one, other) => other.forMs - one.forMs)
  if (trouble === undefined) return []
  const { when, machine, forMs } = trouble
  const daemons = waysIn(topology).flatMap(({ daemon, machines }) => (machines.includes(machine) ? [daemon] : []))
  // fleet has most to find out
  const daemon = daemons.includes('fleet') ? 'fleet' : oneOf(daemons, chance, 54)
  if (daemon === undefined) return []
  const laterMs = below(Math.min(forMs, 2 * tuning.callTimeoutMs), chance, 55)
  return [
    { when: delayed(when, laterMs), do: 'crash-daemon', machine, daemon, forMs: 1 + below(RESTART_MS, chance, 56) },
  ]
}

/** So many members are a majority without one of them. */
const LOSING_ONE = 3

/**
 * An operator reboots a machine by hand. It stands still before it hears that it has its slot, and another operator frees that; or
 * somebody else holds the lock, the operator is refused, and the machine is asked to reboot by itself.
 */
function rebootedByHand({ topology, tuning: { callTimeoutMs } }: Schedule, chance: number): readonly Step[] {
  const [machine, other] = inTurn(reboots(topology), chance, 11)
  if (machine === undefined || membersOf(topology).length === 0) return []
  const plusMs = below(20, chance, 12)
  const byHand = { do: 'operator-reboot' as const, machine }
  if (other === undefined || chance % LOTS === 6) {
    const attempted = (ms: number) => ({ on: 'lock.attempt' as const, machine, plusMs: plusMs + ms })
    return [
      { when: { at: 0 }, ...byHand },
      { when: attempted(0), do: 'hang', machine, forMs: callTimeoutMs + below(callTimeoutMs, chance, 13) },
      { when: attempted(below(callTimeoutMs, chance, 14)), do: 'unlock', machine },
    ]
  }
  const granted = (ms: number) => ({ on: 'lock.granted' as const, machine: other, plusMs: ms })
  return [
    { when: { at: 0 }, do: 'ask-reboot', machine: other },
    { when: granted(plusMs), ...byHand },
    { when: granted(plusMs + below(4 * callTimeoutMs, chance, 15)), do: 'ask-reboot', machine },
  ]
}
