// `seatrial hunt`: draws schedules and runs them in the simulation, and shows each bug that they bring to light once.

import type { Command } from 'commander'
import { BATCH } from '../../harness/draws.ts'
import type { DrawnFleet, DrawnUpdates, Pace } from '../../schedule/arbitrary.ts'
import { channelSlips } from '../../schedule/slips.ts'
import { unitsOfFolder } from '../../schedule/with-units.ts'
import { CHANNEL_ORDER } from '../../updates/rollout/catalogue.ts'
import { hasFleet } from '../../machine/topology.ts'
import { type ContainerFlags, refuseWithoutCompose } from '../containers/flags.ts'
import { EXIT, exitOf, type ExitCode, UsageError } from '../exit.ts'
import { readAround, wordsOf } from '../hunting/around.ts'
import { asDrawn } from '../hunting/catch.ts'
import { toldCaveats } from '../hunting/caveats.ts'
import { HuntThreads, MOST_RUNS } from '../hunting/drive.ts'
import { EarlyFinds, isLong } from '../hunting/early-finds.ts'
import { huntedOf, runOfFind } from '../hunting/hunted.ts'
import type { Quiet } from '../hunting/news.ts'
import { printHunt } from '../hunting/print.ts'
import type { Shard } from '../hunting/shared.ts'
import type { HuntJob } from '../hunting/thread.ts'
import { kindsNamed } from '../hunting/without.ts'
import { writeHunt } from '../hunt-directory.ts'
import { noSuchPromise } from '../../harness/own/promises.ts'
import { tuneForTrials } from '../../v8/flags.ts'
import { notice } from '../notice.ts'
import { ownPromises } from '../own-promises.ts'
import { openDirectory } from '../run-directory.ts'
import { show, showFiles } from '../show.ts'
import { refuse } from '../slips.ts'
import { paint, print } from '../terminal.ts'
import { type OwnCluster, settingsAmong, takenApart, takenFrom, WITH_FLEET } from '../topologies.ts'
import { readUnits } from '../units-folder.ts'

export interface HuntCommandOptions extends ContainerFlags {
  readonly seed?: number
  readonly runs?: number
  readonly seconds?: number
  /** Stops at the first find. */
  readonly first?: boolean
  /** Goes on until its time is up, whatever it finds. */
  readonly all?: boolean
  /** Stops after so many schedules that showed nothing new. */
  readonly patience?: number
  readonly shard?: Shard
  /** Every schedule of up to so many steps, in place of drawn ones. */
  readonly every?: number
  /** Schedules, runs or folders of them: those that are much like them, in place of drawn ones. */
  readonly around?: readonly string[]
  /** Absent: the times of the cluster's file, or mixed. */
  readonly pace?: Pace
  readonly updates: DrawnUpdates
  readonly fleet: DrawnFleet
  readonly invariant?: string
  /** Kinds of step, also with commas between them. */
  readonly without?: readonly string[]
  readonly topology?: string
  readonly units?: string
  readonly platform?: string
  readonly workers?: number
  readonly queue?: string
  readonly join?: boolean
  readonly campaign: string
  readonly out?: string
  readonly json?: boolean
}

export async function huntCommand(options: HuntCommandOptions, command?: Command): Promise<ExitCode> {
  if (options.compose) return (await import('./hunt-containers.ts')).huntContainersCommand(options, command)
  refuseWithoutCompose(options)
  tuneForTrials()
  const { invariant, queue } = options
  const isTyped = (name: string): boolean => command?.getOptionValueSource(name) === 'cli'
  if ((options.join || isTyped('campaign')) && queue === undefined) {
    throw new UsageError(`--${options.join ? 'join' : 'campaign'}: expected --queue too, the address of a Redis server`)
  }
  const campaign = queue === undefined ? undefined : await import('./campaign.ts')
  if (campaign && queue !== undefined && options.join) return campaign.joinCommand({ ...options, queue }, isTyped)
  const unknown = noSuchPromise(invariant, await ownPromises())
  if (unknown !== undefined) throw new UsageError(unknown)
  const without = options.without && kindsNamed(options.without)
  const own = options.topology === undefined ? undefined : await clusterIn(options.topology)
  for (const name of own ? ['updates', 'fleet'].filter(isTyped) : []) {
    notice('left out', `--${name}, which is about drawn machines: those of --topology are as they are`)
  }
  if (own) refuse(options.topology ?? '', channelSlips(own.topology, CHANNEL_ORDER))
  const named = options.units === undefined ? undefined : readUnits(options.units)
  const unitFiles = named ?? own?.unitFiles
  if (unitFiles && (own ? !hasFleet(own.topology) : options.fleet === 'never')) {
    throw new UsageError(`--units: no machine would run them, ${own ? WITH_FLEET : 'since --fleet is never'}`)
  }
  refuseShard(options)
  const caveats = await toldCaveats(own, named, without)
  const around = options.around && (await readAround(options.around, options.platform))
  const given = around?.schedules.length ?? 0
  if ((options.runs ?? MOST_RUNS) < given) {
    throw new UsageError(`--runs: there are ${given} schedules to hunt around, expected so many or more`)
  }
  const seed = options.seed ?? freshSeed()
  const heading = options.every === undefined ? [`${paint.dim('seed')}     ${seed}`] : []
  if (own) heading.push(`${paint.dim('cluster')}  ${takenFrom({ ...own, unitFiles }, options.pace, options.every)}`)
  if (without) heading.push(`${paint.dim('without')}  ${without.join(', ')}`)
  if (around) heading.push(`${paint.dim('around')}   ${wordsOf(around)}`)
  const job = {
    platform: around?.platform ?? options.platform,
    around: around?.schedules,
    seed,
    maxRuns: options.runs,
    maxMs: secondsOf(options) * 1000,
    quiet: quietOf(options, given),
    shard: options.shard,
    every: options.every,
    updates: options.updates,
    fleet: unitFiles ? 'always' : options.fleet,
    ...(invariant === undefined ? {} : { invariant }),
    ...(options.pace && { pace: options.pace }),
    ...(without && { without }),
    ...own,
    unitFiles,
    ...(caveats.length > 0 && { caveats }),
    ...(named && unitsOfFolder(named)),
  } as const
  if (campaign && queue !== undefined) {
    const hasSeed = options.seed !== undefined
    return campaign.leadCommand({ ...job, quiet: 'never' }, { ...options, queue, hasSeed, heading: heading.slice(1) })
  }
  return (await huntOnce(job, { ...options, heading })).exit
}

/** Says what of the file no schedule will go by. */
async function clusterIn(text: string): Promise<OwnCluster> {
  const { cluster, policies, others } = await takenApart(text)
  const settings = settingsAmong([...policies, ...others])
  if (settings) notice('left out', `${settings} among its steps: --topology draws steps, --around keeps them`)
  return cluster
}

/** Says the same to all shards, or only some would be missing. */
function refuseShard({ shard, seed, runs = MOST_RUNS }: HuntCommandOptions): void {
  if (!shard) return
  if (seed === undefined) throw new UsageError('--shard: expected --seed too, the same for all shards')
  const most = Math.ceil(runs / BATCH)
  if (shard.of > most) {
    throw new UsageError(`--shard: there are too few schedules for ${shard.of} shards, expected ${most} or fewer`)
  }
}

/** A hunt that ends by itself has all the time that it needs, and so has a shard that is to look at so many schedules. */
const secondsOf = ({ seconds, patience, shard, runs, every }: HuntCommandOptions): number =>
  seconds ?? (patience !== undefined || every !== undefined || (shard && runs !== undefined) ? Infinity : 10)

/** Shards look at all of their schedules, or together they would not look at those of one hunt. No patience ends among those that are given. */
function quietOf({ first, all, patience, shard }: HuntCommandOptions, given: number): Quiet | undefined {
  if (first) return undefined
  if (patience !== undefined) return { patience: Math.max(patience, given) }
  return all || shard ? 'never' : 'finds'
}

export interface Kept {
  /** Where to; absent: a place of its own. */
  readonly out?: string | undefined
  readonly json?: boolean | undefined
  /** The path of the platform as one types it to replay the run; absent: as it is. */
  readonly typed?: string | undefined
  /** How many threads hunt; absent: one for each core. */
  readonly workers?: number | undefined
  /** Printed before the hunt begins, once the platform is loaded. */
  readonly heading?: readonly string[]
}

/** Hunts, keeps the run that is worth showing, and prints what came of it. */
export async function huntOnce(job: HuntJob, { out, json = false, typed = job.platform, heading = [], workers }: Kept) {
  const startedAt = new Date()
  await using threads = new HuntThreads(job, { quiet: json, workers })
  const platform = await threads.platform
  const about = { world: 'sim', platform, platformPath: typed, called: `hunt-${platform}`, startedAt } as const
  using directory = openDirectory(out, about)
  if (!json) for (const line of heading) print(line)
  for (const why of threads.untried) notice('untried', why)
  const ofRuns = { ...about, directory: out, code: threads.code }
  const early = new EarlyFinds(directory.path)
  if (isLong(job)) threads.onFind((found) => early.add(found, () => runOfFind(asDrawn(found), job.seed, ofRuns)))
  const outcome = await threads.outcome
  await early.written
  const { ended } = threads
  const hunted = huntedOf(outcome, ended, job, ofRuns)
  const { result, written } = await writeHunt(directory, hunted)
  if (written.lost.size === 0) early.clear()
  if (json) show(result, written, true)
  else {
    printHunt(outcome, result, ended, job, await ownPromises())
    showFiles(result, written)
  }
  return { found: outcome.kind, exit: ended === 'interrupted' ? EXIT.interrupted : exitOf(result.judgement.verdict) }
}

const freshSeed = (): number => Math.floor(Math.random() * 2 ** 31)
