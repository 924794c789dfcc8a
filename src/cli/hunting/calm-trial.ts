// Of a hunt with one's own units: do they run at all, and again after a power cut? Schedules in which one does not are undecided, and
// those that do not start it hold, which would be the hunt's verdict.

import { instancesOf, ownUnits, triggeredOf } from '../../actions/unit-pool.ts'
import type { DrawnUnit } from '../../actions/units-arbitrary.ts'
import { followedBy } from '../../harness/at-work.ts'
import type { HuntOptions } from '../../harness/hunt.ts'
import { runTrialNow, type Tried } from '../../harness/trial.ts'
import { ranFrom } from '../../invariants/fleet/has-run.ts'
import { everyUnitOf } from '../../invariants/fleet/registry-history.ts'
import { steadyState } from '../../invariants/fleet/steady-state.ts'
import { whyNotRun } from '../../invariants/fleet/why-not-run.ts'
import { isUnplaceable } from '../../invariants/fleet/without-place.ts'
import { eventsOf } from '../../invariants/history/kinds.ts'
import { type View, viewOf } from '../../invariants/history/view.ts'
import { reference } from '../../machine/reference.ts'
import { firstFleetOf, type Topology } from '../../machine/topology.ts'
import { REALISTIC } from '../../machine/tuning.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import { inZones, withFleetTimesIfNeeded } from '../../schedule/fleet-arbitrary.ts'
import type { Operation, Schedule } from '../../schedule/schedule.ts'
import { isAmong, leftToTriggers } from '../../schedule/triggered-units.ts'
import { unitsOf, withUnits } from '../../schedule/with-units.ts'
import { simWorld } from '../../worlds/sim/sim-world.ts'
import type { OwnCluster } from '../topologies.ts'

export interface NotRunning {
  readonly why: string
  /** No other one runs either. */
  readonly isAll: boolean
}

/** Without a cluster each unit has a machine of its own, up to so many: none is then in another's way. */
const MOST_WORKERS = 16

/** So long a unit may take to start, where it is on its way at the end of the cluster's own time: a long job, a large image. */
const SLOW_START_MS = 30 * 60_000

type Given = Partial<OwnCluster> & Pick<Schedule, 'name'> & Pick<HuntOptions, 'without'>

/** The plainest run in which a unit does not run, or does not come back; undefined: there is none. */
export function idleTrial<Run extends Tried>(own: Given, play: (schedule: Schedule) => Run): Run | undefined {
  const calm = calmTrial(own, play)
  if (calm === undefined) return undefined
  const whole = jobsTrial(calm, own, play)
  if (whyIdle(whole) !== undefined) return whole
  if (own.without?.includes('power-cut')) return undefined
  const cut = play({ ...withPowerCut(calm), name: named(own, 'after-a-power-cut') })
  return whyIdle(cut) === undefined ? undefined : cut
}

/** All at once, so that no unit can go elsewhere: each begins again among what it has left behind. */
function withPowerCut({ schedule, recording: { endedAt: at } }: Tried): Schedule {
  const { topology, tuning } = schedule
  const forMs = tuning.callTimeoutMs
  const cuts = firstFleetOf(topology).map((machine): Operation => ({ do: 'power-cut', machine, forMs }))
  return followedBy({ ...schedule, tuning: { ...tuning, stormMs: at + 2 * forMs } }, at, cuts)
}

const named = ({ name }: Given, what: string): string => (name === undefined ? what : `${name.slice(0, 100)}-${what}`)

/** Starts all units without any fault. Undefined: there are none, or no machines for them. */
function calmTrial<Run extends Tried>(own: Given, play: (schedule: Schedule) => Run): Run | undefined {
  const calm = calmSchedule(own)
  return calm && patiently(calm, play)
}

/** A run ends long before most timers elapse, so their jobs are started by hand once all else is up. Without any it is the calm one. */
function jobsTrial<Run extends Tried>(calm: Run, own: Given, play: (schedule: Schedule) => Run): Run {
  const { schedule, recording } = calm
  const { tuning, steps } = schedule
  const [jobs, at] = [new Set(unitsOf(schedule).map(triggeredOf)), recording.endedAt]
  const starts = steps.flatMap((step): readonly Operation[] =>
    step.do === 'load-unit' && jobs.has(step.unit)
      ? [{ do: 'start-unit', machine: step.machine, unit: step.unit }]
      : [],
  )
  if (starts.length === 0 || whyIdle(calm) !== undefined) return calm
  const longer = {
    ...schedule,
    name: named(own, 'jobs-by-hand'),
    tuning: { ...tuning, stormMs: at + tuning.callTimeoutMs },
  }
  return patiently(followedBy(longer, at, starts), play)
}

function patiently<Run extends Tried>(calm: Schedule, play: (schedule: Schedule) => Run): Run {
  const tried = play(calm)
  const hasFailed = tried.recording.events.some(({ kind }) => kind === 'unit.failed')
  if (whyIdle(tried) === undefined || hasFailed || calm.tuning.settleMs >= SLOW_START_MS) return tried
  return play({ ...calm, tuning: { ...calm.tuning, settleMs: SLOW_START_MS } })
}

function calmSchedule(own: Given): Schedule | undefined {
  const { unitFiles, triggered = [], tuning = REALISTIC, startsAt, apps } = own
  if (unitFiles === undefined) return undefined
  const topology = own.topology ?? clusterFor(unitFiles)
  const setting = withFleetTimesIfNeeded({ topology, tuning, startsAt, apps })
  const needNotRun = own.needNotRun?.filter((unit) => !isAmong(triggered, unit)) ?? []
  const expect = needNotRun.length > 0 && { expect: { violated: [], notRunning: needNotRun } }
  const calm = { seatrial: 'schedule', version: 1, name: named(own, 'without-faults'), seed: 1, steps: [] } as const
  const started = withUnits({ ...calm, ...setting, ...expect }, unitFiles)
  return started && leftToTriggers(started, triggered)
}

function clusterFor(files: readonly DrawnUnit[]): Topology {
  const workers = Math.min(MOST_WORKERS, instancesOf(files, 2).length + 1)
  return inZones(cluster({ members: 3, workers }), [], ownUnits(files).metadata)
}

/** Undefined: every unit that has a place has run. */
export function whyIdle({ judgement }: Tried): string | undefined {
  const verdict = judgement.invariants.find(({ id }) => id === steadyState.id)?.verdict
  return judgement.verdict === 'undecided' && verdict?.kind === 'undecided' ? verdict.why : undefined
}

const onTheReference = (schedule: Schedule): Tried => runTrialNow(simWorld, schedule, reference)

/** Starts them on the reference. Undefined: all run. */
export function notRunning(own: Partial<OwnCluster>): NotRunning | undefined {
  const calm = calmTrial(own, onTheReference)
  if (calm === undefined) return undefined
  const tried = jobsTrial(calm, own, onTheReference)
  const view = viewOf(tried.schedule, tried.recording.events)
  const why = whyIdle(tried) ?? withoutPlace(view, own.needNotRun)
  if (why !== undefined) return { why, isAll: eventsOf(view, 'unit.up').length === 0 }
  const uncalled = notCalled(view, own.triggered)
  return uncalled === undefined ? undefined : { why: uncalled, isAll: false }
}

/** The promise excuses such a unit as long as others run. One that has run had a place, though it may have taken that down. */
function withoutPlace(view: View, needNotRun: readonly string[] = []): string | undefined {
  const excused = new Set([...needNotRun, ...eventsOf(view, 'unit.up').map(({ unit }) => unit)])
  const unit = everyUnitOf(view).find(({ name }) => !excused.has(name) && isUnplaceable(view, name))?.name
  return unit && `${unit} ${whyNotRun(view, unit)}`
}

/** The promise says nothing of a unit that is only loaded. */
function notCalled(view: View, triggered: readonly string[] = []): string | undefined {
  const idle = everyUnitOf(view).filter((unit) => isAmong(triggered, unit.name) && ranFrom(view, unit) === undefined)
  const failed = eventsOf(view, 'unit.failed').find(({ unit }) => idle.some(({ name }) => name === unit))?.unit
  if (failed !== undefined) return `${failed} ${whyNotRun(view, failed)}`
  const up = new Set(eventsOf(view, 'unit.up').map(({ unit }) => unit))
  const names = idle.map(({ name }) => name).filter((name) => !up.has(name))
  return names.length === 0 ? undefined : `no other unit starts ${names.join(', ')}`
}
