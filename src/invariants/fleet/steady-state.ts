import { hasFleet } from '../../machine/topology.ts'
import { nameInfo } from '../../fleet/unit-file/names.ts'
import type { Unit } from '../../fleet/unit.ts'
import { activeTimesOf } from './active-times.ts'
import { wasCutShort } from './cut-short.ts'
import { isTriggered, ranFrom, START_MS } from './has-run.ts'
import { held, type Invariant, undecided } from '../invariant.ts'
import { eventsAmong, eventsOf } from '../history/kinds.ts'
import { leftDown } from './left-down.ts'
import { rebootLoops, unplayedReboots } from './own-reboots.ts'
import { failingTrigger, loneTrigger } from './triggers.ts'
import { clock } from '../history/clock.ts'
import { changesOf, registryDuring, registryOf } from './registry-history.ts'
import { answeringOf, canAnswer } from './serving.ts'
import type { View } from '../history/view.ts'
import { conditionOf } from '../rules/conditions.ts'
import { isSilent } from './silence.ts'
import { noPlaceWords, silentWords, whyNotRun } from './why-not-run.ts'
import { allWithoutPlace, fitsNoCluster, isUnplaceable } from './without-place.ts'

/**
 * Promises about a unit say nothing if it never ran or did not come back, so the verdict is then undecided. It is never a violation: whether an
 * app runs is up to its owner. Units that need not run are named in the schedule (`expect.notRunning`). A unit that no
 * machine can take is excused as long as others run, if other machines could.
 */
export const steadyState: Invariant = {
  id: 'steady-state',
  promise:
    'Every unit that was started and has a place has run, and answered where it can: before the first reboot or fault, if there was time, and again after the last.',
  nature: 'liveness',
  cases: 'unit',
  judge(view) {
    if (!hasFleet(view.topology)) return held(0)
    const started = startedUnits(view)
    const homeless = new Set(started.filter(({ name }) => isUnplaceable(view, name)))
    const isExcused = (each: Started): boolean => homeless.has(each) && !fitsNoCluster(view, each.unit)
    const counted = homeless.size === started.length ? started : started.filter((each) => !isExcused(each))
    const missing = [
      ...rebootLoops(view),
      ...unplayedReboots(view),
      ...refused(view),
      ...counted.flatMap((unit) => whatIsMissing(view, unit)),
    ]
    if (missing.length === 0) missing.push(...nothingLeft(view, started))
    return missing.length === 0 ? held(counted.length) : undecided(inShort(missing))
  },
}

const MOST_SAID = 3

const inShort = (missing: readonly string[]): string =>
  missing.length <= MOST_SAID
    ? missing.join('; ')
    : `${missing.slice(0, MOST_SAID).join('; ')}; and ${missing.length - MOST_SAID} more`

/** A unit that was to run. */
interface Started {
  readonly name: string
  /** Its last file that was to run. */
  readonly unit: Unit
  /** When it was first to run. */
  readonly since: number
}

/** Those that the registry had with the target state launched, but for those that need not run. */
function startedUnits(view: View): readonly Started[] {
  const started = new Map<string, Started>()
  for (const { at, jobs, snapshot } of registryOf(view)) {
    for (const { name } of jobs) {
      const { unit, targetState } = snapshot.jobs.get(name) ?? {}
      if (unit === undefined || targetState !== 'launched' || view.expected.notRunning.has(name)) continue
      started.set(name, { name, unit, since: started.get(name)?.since ?? at })
    }
  }
  return [...started.values()]
}

/** No unit runs in the end, since the machines that had them are gone or have changed. */
const nothingLeft = (view: View, started: readonly Started[]): readonly string[] =>
  allWithoutPlace(
    view,
    started.map(({ name }) => name),
  ).map((name) => `${name} has no place in the end: ${noPlaceWords(view, name)}`)

/** Units whose start was refused, and that the registry never had. */
function* refused(view: View): Generator<string> {
  const { starts, notRunning } = view.expected
  const known = new Set(Array.from(registryOf(view), ({ jobs }) => jobs.map(({ name }) => name)).flat())
  for (const { step, outcome, detail } of eventsOf(view, 'operator.answered')) {
    const name = starts.get(step)
    if (name === undefined || outcome !== 'fail' || known.has(name) || notRunning.has(name)) continue
    yield `${name} was not started: ${detail}`
  }
}

function whatIsMissing(view: View, { name, unit, since }: Started): readonly string[] {
  if (nameInfo(name)?.kind === 'template') return [`${name} is a template: only its instances run`]
  const idle = loneTrigger(view, unit) ?? failingTrigger(view, unit)
  if (idle !== undefined) return [`${name} ${idle}`]
  const from = steadyFrom(view, unit)
  if (from === undefined) return hadItsTime(view, name) ? [`${name} ${whyNotSteady(view, unit)}`] : []
  const down = leftDown(view, name)
  if (down) return [`${name} had run, and ${down}`]
  if (isTriggered(view, unit)) return [] // it runs when its time has come
  const disturbed = firstDisturbance(view)
  if (disturbed - since < START_MS || from <= disturbed || !couldRun(view, name, disturbed)) return []
  return [
    `${name} ran and answered only from ${clock(from)} on, after the first reboot or fault at ${clock(disturbed)}`,
  ]
}

/** Of one that ran, what failed later, as its stop may have, is not the reason. */
function whyNotSteady(view: View, unit: Unit): string {
  const ran = ranFrom(view, unit)
  const time = activeTimesOf(view)
    .get(unit.name)
    ?.find(({ from }) => from.at === ran)
  if (time) return time.end ? `ran on ${time.from.machine} and has not answered` : silentWords(time.from.machine, unit)
  return `${whyNotRun(view, unit.name)}${unmet(view, unit)}`
}

function unmet(view: View, unit: Unit): string {
  const condition = conditionOf(unit)
  const wasPassedOver =
    condition !== undefined && !hasFailed(view, unit.name, 0, Infinity) && !activeTimesOf(view).has(unit.name)
  return wasPassedOver ? `, perhaps for its ${condition}` : ''
}

/** Whether the unit had its chance: it was to run until the end, until it failed, or for as long as a start may take. */
function hadItsTime(view: View, name: string): boolean {
  let from: number | undefined
  for (const { at, snapshot } of changesOf(view, name)) {
    const isWanted = snapshot.jobs.get(name)?.targetState === 'launched'
    if (isWanted) from ??= at
    else if (from !== undefined) {
      if (at - from >= START_MS || hasFailed(view, name, from, at)) return true
      from = undefined
    }
  }
  return from !== undefined
}

/** To end when it is asked to, as for a reboot, is no failure. */
const hasFailed = (view: View, name: string, from: number, until: number): boolean =>
  eventsAmong(view, 'unit.failed', 'unit.down').some(
    (event) =>
      event.unit === name &&
      from <= event.at &&
      event.at <= until &&
      !(event.kind === 'unit.down' ? event.asked : wasCutShort(view, event)),
  )

/** A machine had been found for it by then. */
function couldRun(view: View, name: string, at: number): boolean {
  const job = registryDuring(view, at, at).at(-1)?.jobs.get(name)
  return job?.target !== undefined || job?.unit?.requirements.global === true
}

/** When the first machine began to reboot, or the first fault took effect. */
function firstDisturbance(view: View): number {
  const [reboot] = view.reboots
  const [fault] = eventsOf(view, 'step.witnessed')
  return Math.min(reboot?.started.at ?? Infinity, fault?.at ?? Infinity)
}

/** From when on the unit had run, and answered if it can; undefined: it never had. */
function steadyFrom(view: View, unit: Unit): number | undefined {
  const ran = ranFrom(view, unit)
  if (ran === undefined) return undefined
  if (!canAnswer(view, unit.name)) return isSilent(view, unit.name) ? undefined : ran
  const [answered] = answeringOf(view).get(unit.name) ?? []
  return answered && Math.max(ran, answered.from)
}
