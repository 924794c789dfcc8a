// One of the threads in which a hunt works, so that whoever started it hears signals meanwhile, and outlives what the platform
// on trial does to it. It takes batches of schedules until none is left, and shrinks the finds that it is handed. drive.ts is
// its other end.

import { on } from 'node:events'
import { setImmediate } from 'node:timers/promises'
import { parentPort, workerData } from 'node:worker_threads'
import { ownUnits } from '../../actions/unit-pool.ts'
import type { DrawnUnit } from '../../actions/units-arbitrary.ts'
import { Neighbourhood } from '../../harness/around/neighbourhood.ts'
import { BATCH, Batches } from '../../harness/draws.ts'
import { type HuntOptions, YIELD_MS } from '../../harness/hunt.ts'
import { type HuntTally, Tally } from '../../harness/hunt-tally.ts'
import { standsStill, type Tried } from '../../harness/trial.ts'
import { type Hit, Hunter, type HunterOptions, type Shrunk, type Timed } from '../../harness/hunter.ts'
import { everyOne } from '../../harness/small-scope/clusters.ts'
import type { OwnPromises } from '../../harness/judge.ts'
import { Aiming } from '../../harness/own/aiming.ts'
import { causeOf } from '../../invariants/fingerprint.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { unitsBrought } from '../../schedule/with-units.ts'
import { simWorld } from '../../worlds/sim/sim-world.ts'
import { UsageError } from '../exit.ts'
import { ownPromises } from '../own-promises.ts'
import { PlatformUnfit } from '../../worlds/platform-unfit.ts'
import { loadPlatform, untriedOf } from '../platforms.ts'
import { hasOwnKinds } from '../../schedule/own-kinds.ts'
import { boundedSim, guardProcess, straysHappen } from '../subject.ts'
import { logToStandardError } from '../terminal.ts'
import { idleTrial, whyIdle } from './calm-trial.ts'
import { withCode } from './code.ts'
import type { Quiet } from './news.ts'
import { type Shard, Shared } from './shared.ts'

type Here =
  | keyof OwnPromises
  | ('world' | 'platform' | 'clock' | 'units' | 'stop' | 'onTrial' | 'onTried' | 'onEventful')

/** What to hunt. It crosses over to the threads, so it is data alone. */
export interface HuntJob extends Omit<HuntOptions, Here | 'maxRuns'> {
  /** Absent: nobody has named a number, and so it lacks nothing when its time is up. */
  readonly maxRuns?: number | undefined
  /** The path of the platform's module; absent: the reference. */
  readonly platform?: string | undefined
  /** A person's own unit files. */
  readonly unitFiles?: readonly DrawnUnit[] | undefined
  /** Those of them of which nobody expects that they run. */
  readonly needNotRun?: readonly string[] | undefined
  /** Those that are left to a timer, a path or another unit. */
  readonly triggered?: readonly string[] | undefined
  /** Goes on after a find, until it is quiet for long. Absent: the first find ends the hunt. */
  readonly quiet?: Quiet | undefined
  /** Looks at a share of the schedules alone. */
  readonly shard?: Shard | undefined
  /** Looks at every schedule of up to so many steps on small clusters, or on the one that it is given. Absent: draws. */
  readonly every?: number | undefined
  /** For its reports: see `HuntSummary`. */
  readonly caveats?: readonly string[]
}

export interface ThreadData {
  readonly job: HuntJob
  readonly cells: Shared['cells']
}

/** A run that shows a bug. */
export interface Found extends Hit {
  /** Counted from 1, in the order in which schedules are drawn. */
  readonly run: number
  /** Of the bug, as this run shows it. */
  readonly fingerprint: string
  /** The hunt ends there, unless another thread has an earlier one. */
  readonly ends: boolean
}

/** What only a thread knows of the platform, which is loaded nowhere else. */
export interface Loaded {
  readonly platform: string
  readonly code: string
  readonly untried: readonly string[]
}

export type HuntMessage =
  | ({ readonly kind: 'loaded' } & Loaded)
  | { readonly kind: 'trial'; readonly run: number; readonly schedule: Schedule }
  /** What the batch has shown so far. */
  | { readonly kind: 'tally'; readonly batch: number; readonly tally: HuntTally }
  | { readonly kind: 'eventful'; readonly run: number; readonly tried: Timed }
  /** Without any fault a unit of the job has not run, so that schedules which held say nothing of it. */
  | { readonly kind: 'idle'; readonly tried: Timed }
  /** Why what held may not be trusted. */
  | { readonly kind: 'doubt'; readonly doubt: string }
  | { readonly kind: 'found'; readonly found: Found }
  /** A bug of which this thread has told before. */
  | { readonly kind: 'again'; readonly run: number; readonly fingerprint: string }
  /** Nothing is left to look at. Each find that is handed over from here on is shrunk. */
  | { readonly kind: 'done' }
  | { readonly kind: 'shrunk'; readonly shrunk: Shrunk }
  /** What was typed cannot be used. */
  | { readonly kind: 'refused'; readonly why: string }
  /** The harness threw. */
  | { readonly kind: 'failed'; readonly error: unknown }

const tell = (message: HuntMessage): void => parentPort?.postMessage(message)
const clock = (): number => performance.now()

async function work({ job, cells }: ThreadData): Promise<void> {
  const { platform: path, unitFiles, needNotRun, triggered, seed, maxMs, quiet, ...rest } = job
  const [loaded, code] = await withCode(async () => ({
    ...(await loadPlatform(path)),
    promises: await ownPromises(),
  }))
  const { platform, promises } = loaded
  tell({ kind: 'loaded', platform: platform.name, code, untried: await untriedOf(loaded, job.around ?? [job]) })
  const shared = new Shared(cells)
  let run = 0
  const units = unitFiles && ownUnits(unitFiles, needNotRun, triggered)
  const every =
    job.every === undefined ? undefined : everyOne({ ...rest, world: simWorld, ...(units && { units }) }, job.every)
  const made = every ?? (job.around && new Neighbourhood(job.around, seed))
  const aiming = made ? undefined : new Aiming({ ...job, ...promises })
  /** Of the schedules that were given, the first in which a unit has not run. */
  let doubtful: Schedule | undefined
  const onTried = (tried: Tried): void => {
    made?.saw(tried)
    aiming?.saw(tried)
    if (run <= (job.around?.length ?? 0) && whyIdle(tried) !== undefined) doubtful ??= tried.schedule
  }
  const options: HunterOptions = {
    ...rest,
    ...(units && { units }),
    onTried,
    ...promises,
    // the reference does nothing to its thread
    ...(path !== undefined && { onTrial: (schedule: Schedule) => tell({ kind: 'trial', run, schedule }) }),
    world: path === undefined && !hasOwnKinds() ? simWorld : boundedSim,
    platform,
    clock,
    onEventful: (tried) => tell({ kind: 'eventful', run, tried }),
    stop: () => shared.stopped,
    stopsByHand: true,
  }
  const hunter = new Hunter(options)
  const batches = made ?? new Batches(options, seed)
  const began = clock()
  // those that were given are all tried, however long that takes
  const isLate = (): boolean => shared.stopped || (clock() - began >= maxMs && run >= (job.around?.length ?? 0))
  const told = new Set<string>()

  /** Whether the hunt ends here. */
  function tellOf(hit: Hit): boolean {
    const { judgement, recording } = hit.tried
    const { fingerprint = '' } = causeOf(judgement, recording.events, job.invariant) ?? {}
    // a platform that does not come back would take the time of all that is left
    const ends = quiet === undefined || hit.invariant === undefined || standsStill(hit.tried)
    shared.found(run, ends)
    if (!ends && told.has(fingerprint)) tell({ kind: 'again', run, fingerprint })
    else tell({ kind: 'found', found: { ...hit, run, fingerprint, ends } })
    told.add(fingerprint)
    return ends
  }

  /** Whether the hunt ends there. */
  async function lookAt(batch: number): Promise<boolean> {
    const tally = new Tally({ pairs: typeof quiet === 'object' })
    const report = (): void =>
      tell({
        kind: 'tally',
        batch,
        tally: { ...tally.at(clock() - began), ...(every && { covered: { ...every.covered } }) },
      })
    let toldAt = clock()
    let ends = false
    run = batch * BATCH
    for (const schedule of batches.at(batch)) {
      if (!shared.wants(++run)) break
      const hit = hunter.look(aiming?.instead(schedule, run) ?? schedule, tally)
      if (path !== undefined) await setImmediate() // for what it has set off; a timer would cost a millisecond each time
      ends = hit !== undefined && tellOf(hit)
      if (ends || (isLate() && !shared.isBeforeFirstFind(run))) break
      if (clock() - toldAt < YIELD_MS) continue
      toldAt = clock()
      report()
    }
    report()
    return ends || run === batch * BATCH // there was none left
  }

  // a hunt looks at one schedule at least, however short its time
  for (let first = true; first || !isLate(); first = false) {
    const batch = shared.takeBatch()
    if (batch === undefined || (await lookAt(batch))) break
  }
  const own = doubtful ? { ...doubtful, ...unitsBrought(doubtful), without: job.without } : job
  if (told.size === 0 && !shared.stopped) {
    const [tried, doubt] = [idleTrial(own, (schedule) => hunter.play(schedule)), hunter.doubt()]
    if (tried) tell({ kind: 'idle', tried })
    if (doubt !== undefined) tell({ kind: 'doubt', doubt })
  }
  if (path !== undefined) await straysHappen()
  const orders = parentPort && on(parentPort, 'message')
  tell({ kind: 'done' })
  for await (const [found] of orders ?? []) {
    const hit = found as Found // drive.ts alone sends them
    run = hit.run
    if (hit.invariant !== undefined) tell({ kind: 'shrunk', shrunk: hunter.shrink(hit, hit.invariant) })
  }
}

logToStandardError()
const guard = guardProcess()
process.on('uncaughtExceptionMonitor', () => guard[Symbol.dispose]()) // Node ends the thread by process.exit
try {
  await work(workerData as ThreadData) // drive.ts alone starts this
} catch (error) {
  const isRefused = error instanceof UsageError || error instanceof PlatformUnfit
  tell(isRefused ? { kind: 'refused', why: error.message } : { kind: 'failed', error })
}
