// A rollout's plan as a table and a picture.

import { type MachineSpec, strategyOf, type Topology } from '../machine/topology.ts'
import { localTime, startOf } from '../machine/window.ts'
import type { GroupFigures, Spread } from '../planning/figures.ts'
import { type LeftOut, leftOutOf, type Reason } from '../planning/left-out.ts'
import type { Plan } from '../planning/plan.ts'
import { hasSeasons, type Planned, takingPart } from '../planning/rollout.ts'
import { count, spell } from '../reporting/time-words.ts'
import { paint, print } from './terminal.ts'

const OF_A_RELEASE = {
  done: 'have it',
  start: 'publication',
  started: 'Published',
  stays: 'on the old release',
  cause: 'release',
}
const OF_REBOOTS = {
  done: 'have rebooted',
  start: 'request',
  started: 'Asked',
  stays: 'without a reboot',
  cause: 'request',
}

const wordsOf = ({ withoutUpdates }: Plan): typeof OF_A_RELEASE => (withoutUpdates ? OF_REBOOTS : OF_A_RELEASE)

export function printPlan(setting: Planned, plans: readonly Plan[]): void {
  const { topology } = setting
  const [first] = plans
  if (!first) return
  // of several limits the widest: what a narrower one does is in its rows
  const leftOut = leftOutOf(setting, plans.find(({ max }) => max !== 0)?.max ?? first.max)
  print(
    `${whatHappens(first, topology, leftOut)}, in ${count(first.rollouts, 'simulated rollout')} from any time of the ${hasSeasons(setting) ? 'year' : 'week'}.`,
  )
  print()
  const rows = plans.flatMap((plan) => plan.groups.map((group) => rowOf(plan, group, setting)))
  const { done } = wordsOf(first)
  table([
    ['group', 'at once', `half ${done}`, `all ${done}`, 'longest wait for others', 'left when the window closed'],
    ...rows,
  ])
  printLeftOut(setting, leftOut)
  printPictures(first, plans)
  for (const plan of plans) printStopped(plan, plans)
  for (const plan of plans) printLosses(plan, plans)
  for (const plan of plans) printFreezes(plan, plans, setting)
  for (const plan of plans) printBroken(plan)
  print()
  print(
    paint.dim(
      'The first figure is the median, the second is kept by 95 of 100 rollouts. What else could go wrong: seatrial hunt',
    ),
  )
}

function whatHappens({ withoutUpdates }: Plan, topology: Topology, leftOut: LeftOut): string {
  const all = topology.machines.length
  const some = withoutUpdates ? takingPart(topology).length : all - leftOut.size
  const machines = `${some < all ? `${some} of ` : ''}${count(all, 'machine')}`
  return withoutUpdates
    ? `No machine takes updates. Instead of a release, ${machines} ${some === 1 ? 'is' : 'are'} asked to reboot`
    : `A release reaches ${machines}`
}

function printBroken(plan: Plan): void {
  const { max, rollouts, broken, losses, freezes, atWindows = [] } = plan
  for (const [id, times] of Object.entries(broken)) {
    const apart = [
      ...atWindows.flatMap(({ publishedAt, broken }) =>
        broken.includes(id) ? [`with the ${wordsOf(plan).start} at ${localTime(startOf(publishedAt), 'UTC')}`] : [],
      ),
      ...losses.flatMap((loss) => (loss.broken?.includes(id) ? [`when ${loss.machine} never came back`] : [])),
      ...freezes.flatMap((freeze) => (freeze.broken?.includes(id) ? [`with the blackout of ${freeze.dates}`] : [])),
    ]
    const ordinary = times > apart.length ? [`in ${count(times - apart.length, 'rollout')} of ${rollouts}`] : []
    print(
      `${paint.red('not safe')}  ${max === undefined ? '' : `with ${max} at once `}${id} broke ${[...ordinary, ...apart].join(', and ')}`,
    )
  }
}

/** Why no time would do for some groups. */
function printLeftOut(setting: Planned, leftOut: LeftOut): void {
  const { machines } = setting.topology
  const forThe = (reason: Reason): readonly MachineSpec[] =>
    machines.filter(({ id }) => leftOut.get(id)?.includes(reason))
  const say = (why: string, some: readonly MachineSpec[]): void => {
    if (some.length === 0) return
    print()
    print(`${why}: ${namesOf(some)}`)
  }
  say('With the strategy off a machine reboots only when somebody types locksmithctl reboot', forThe('strategy off'))
  say('Without a channel a machine takes no updates', forThe('no channel'))
  for (const [track, its] of Map.groupBy(forThe('updates disabled'), ({ channel }) => channel))
    say(`With updatesEnabled false the update server grants no update on ${track}`, its)
  say('With a max of 0 no machine gets the lock', forThe('max 0'))
  say('In a window of no length no machine gets the lock', forThe('no length'))
  for (const its of Map.groupBy(forThe('after'), ({ group }) => group).values()) {
    const awaited = new Set(its.flatMap(({ after = [] }) => after))
    const first = machines.filter(({ id }) => awaited.has(id) && leftOut.has(id))
    print(`${namesOf(its)} comes after ${namesOf(first)}, and waits as long as that does not have the release`)
  }
}

/** Those of their groups. */
const namesOf = (machines: readonly MachineSpec[]): string =>
  [...new Set(machines.map(({ group }) => nameOf(group)))].join(', ')

function printPictures(first: Plan, plans: readonly Plan[]): void {
  const { done, start } = wordsOf(first)
  const untilMs = Math.max(...plans.map((plan) => plan.spanMs))
  if (untilMs === 0) return // no machine ever has it
  print()
  for (const plan of plans) {
    for (const group of plan.groups) print(`${titleOf(plan, group, plans)}  ${pictureOf(group, untilMs / plan.spanMs)}`)
  }
  print(paint.dim(`${''.padEnd(TITLE)}  how many ${done}, from the ${start} until ${after(untilMs)} later`))
}

const atOnce = ({ max = 1 }: Plan): string => String(max)

const nameOf = (group: string): string => (group === '' ? 'default' : group)

function rowOf(plan: Plan, figures: GroupFigures, setting: Planned): readonly string[] {
  const { group, machines, half, all, wait, left, hasWindows } = figures
  const its = setting.topology.machines.filter((spec) => spec.group === group)
  const leftOut = leftOutOf(setting, plan.max)
  const reached = its.filter(({ id }) => !leftOut.has(id)).length
  return [
    `${nameOf(group)} (${machines})`,
    its.some((spec) => strategyOf(spec) === 'reboot') ? 'no limit' : String(plan.max ?? setting.limits?.[group] ?? 1),
    times(half, reached >= machines / 2 ? plan.cutMs : undefined),
    times(all, reached >= machines ? plan.cutMs : undefined),
    wait.most > 0 ? [wait.median, wait.most].map(waited).join(', ') : half.median === Infinity ? '' : 'none',
    hasWindows ? `${left.median}, ${left.most}` : '',
  ]
}

/** One that the rollout has not seen the end of began at any time. */
const waited = (ms: number): string => (ms === Infinity ? 'not over' : after(ms))

/** @param cutMs a rollout was given up then, and what did not happen in it may yet; undefined: no time would do */
const times = ({ median, most }: Spread, cutMs: number | undefined): string =>
  [median, most].map((ms) => (ms === Infinity && cutMs !== undefined ? `over ${after(cutMs)}` : after(ms))).join(', ')

const DAY_MS = 24 * 3_600_000

/** Seconds say nothing about a rollout, unless there is nothing else, nor do minutes after days. */
function after(ms: number): string {
  if (ms === Infinity) return 'never'
  if (ms === 0) return 'none'
  if (ms < 2 * DAY_MS) return spell(Math.round(ms / 60_000) * 60_000 || ms)
  const hours = Math.round(ms / 3_600_000)
  return `${Math.floor(hours / 24)} days ${hours % 24} h`
}

function table(rows: readonly (readonly string[])[]): void {
  const widths = rows[0]?.map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0))) ?? []
  for (const [index, row] of rows.entries()) {
    const line = row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('   ')
      .trimEnd()
    print(index === 0 ? paint.dim(line) : line)
  }
}

const titleOf = (plan: Plan, { group }: GroupFigures, plans: readonly Plan[]): string =>
  `${nameOf(group)}${plans.length > 1 ? ` × ${atOnce(plan)}` : ''}`.padEnd(TITLE)

const TITLE = 12
const LEVELS = ' ▁▂▃▄▅▆▇█'

/** How many have it as time goes on. @param longer so many times as long as the curve is the time of the picture */
const pictureOf = ({ curve }: GroupFigures, longer: number): string =>
  curve
    .map((_, step) => curve[Math.floor((step + 1) * longer) - 1] ?? curve.at(-1) ?? 0)
    .map((share) => LEVELS[Math.round(share * (LEVELS.length - 1))])
    .join('')

function printStopped(plan: Plan, plans: readonly Plan[]): void {
  for (const [track, times] of Object.entries(plan.stopped ?? {})) {
    print()
    print(
      `${plans.length > 1 ? `With ${atOnce(plan)} at once, the` : 'The'} update server stopped ${track} in ${count(times, 'rollout')} of ${plan.rollouts}, ${UNTIL_ENABLED}:`,
    )
    print(`${TIMED_OUT} the window and the lock`)
  }
}

const TIMED_OUT = '  in safeMode, updates took longer than updateTimeoutMs, which counts the wait for'
const UNTIL_ENABLED = 'until somebody sets updatesEnabled again'

function printFreezes(plan: Plan, plans: readonly Plan[], setting: Planned): void {
  if (plan.freezes.length > 0) print()
  const { done, started } = wordsOf(plan)
  const when = plans.length > 1 ? `With ${atOnce(plan)} at once, ${started.toLowerCase()}` : started
  const leftOut = leftOutOf(setting, plan.max)
  const machines = setting.topology.machines.filter(({ spare }) => !spare)
  const without = machines.filter(({ id }) => leftOut.has(id))
  const isForSome = without.length < machines.length
  const never = isForSome && plan.cutMs !== undefined ? 'later than was simulated' : 'never'
  const but = `, but for ${count(without.length, 'machine')} that never ${without.length === 1 ? 'does' : 'do'}: ${namesOf(without)}`
  for (const { dates, allMs, stopped } of plan.freezes) {
    const begins = `${when} as the blackout of ${dates} begins`
    const time = allMs === Infinity ? never : `${after(allMs)} later`
    if (stopped === undefined || allMs < Infinity)
      print(`${begins}: all ${done} ${time}${without.length > 0 && time !== 'never' ? but : ''}`)
    if (stopped === undefined) continue
    print(`${begins}: the update server stops ${stopped.join(', ')}, ${UNTIL_ENABLED}:`)
    print(`${TIMED_OUT} the end of the blackout`)
  }
}

function printLosses(plan: Plan, plans: readonly Plan[]): void {
  const harmful = plan.losses.filter(
    ({ stuck, waiting, losesStore, stops, broken }) =>
      stuck + waiting > 0 || losesStore || (stops ?? broken) !== undefined,
  )
  if (harmful.length === 0) return
  print()
  const when = plans.length > 1 ? `With ${atOnce(plan)} at once, if` : 'If'
  print(`${when} the first machine that reboots never comes back:`)
  for (const {
    group,
    machine,
    others,
    stuck,
    waiting,
    losesStore,
    stops,
    broken,
    withNextRelease,
    remedy,
  } of harmful) {
    if (losesStore) {
      print(
        `  ${nameOf(group)}: ${machine} is gone, and the store's majority with it: in no group can a lock be taken or freed, until it is back or the store is restored`,
      )
    } else if (stuck > 0) {
      print(
        `  ${nameOf(group)}: ${machine} is gone, and ${stuck} of ${count(others, 'other')} ${others === 1 ? 'stays' : 'stay'} ${wordsOf(plan).stays}, until somebody types: ${remedy}`,
      )
    }
    if (broken !== undefined) {
      const next = withNextRelease ? `with the next ${wordsOf(plan).cause} ` : ''
      print(
        `  ${nameOf(group)}: ${machine} is gone, and ${next}others reboot all the same, which breaks ${broken.join(', ')}`,
      )
    }
    if (stops !== undefined) {
      print(
        `  ${nameOf(group)}: the update of ${machine} runs out of time, and the server stops ${stops}, ${UNTIL_ENABLED}`,
      )
    }
    if (waiting > 0) {
      print(
        `  ${nameOf(group)}: ${count(waiting, 'machine')} that ${waiting === 1 ? 'comes' : 'come'} after ${machine} ${waiting === 1 ? 'stays' : 'stay'} on the old release, until it is back and runs the new one`,
      )
    }
  }
}
