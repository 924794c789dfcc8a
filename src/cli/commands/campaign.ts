// `seatrial hunt --queue`: one hunt on any number of machines. One of them leads it: it fills the queue, waits for the end and
// shows what came of it. The others join.

import { availableParallelism } from 'node:os'
import { setTimeout as pause } from 'node:timers/promises'
import { printableLine } from '../../reporting/printable.ts'
import { count } from '../../reporting/time-words.ts'
import { begin } from '../campaign/begin.ts'
import { type Campaign, DEFAULT_NAME, Keys } from '../campaign/campaign.ts'
import { difference, fingerprintOf, loadedFor } from '../campaign/fingerprint.ts'
import { judgeFor } from '../campaign/judge.ts'
import { Lead, type News } from '../campaign/lead.ts'
import { addressOf, Connection, QueueUnavailable } from '../campaign/queue.ts'
import { isRefusal, reasonOf } from '../campaign/reasons.ts'
import { work } from '../campaign/worker.ts'
import { EXIT, exitOf, type ExitCode, UsageError } from '../exit.ts'
import { writeHunt } from '../hunt-directory.ts'
import { MOST_RUNS } from '../hunting/drive.ts'
import { printCutShort, printJoined } from '../hunting/print.ts'
import type { HuntJob } from '../hunting/thread.ts'
import { Interrupt } from '../interrupt.ts'
import { notice } from '../notice.ts'
import { ownPromises } from '../own-promises.ts'
import { runId, typed } from '../results.ts'
import { openDirectory } from '../run-directory.ts'
import { show, showFiles } from '../show.ts'
import { progress } from '../progress.ts'
import { paint, print, warn } from '../terminal.ts'

export interface CampaignOptions {
  readonly queue: string
  readonly campaign: string
  readonly platform?: string
  /** How many threads hunt; absent: one for each core. */
  readonly workers?: number
}

interface LeadOptions extends CampaignOptions {
  readonly hasSeed: boolean
  readonly seconds?: number
  readonly heading: readonly string[]
  readonly out?: string
  readonly json?: boolean
}

/** What a campaign brings. */
const SAID = [
  ...['seed', 'runs', 'seconds', 'first', 'all', 'patience', 'shard', 'pace'],
  ...['invariant', 'without', 'topology', 'units', 'updates', 'fleet', 'out', 'json'],
]

const LOOK_MS = 2_000
/** At a signal a server that does not answer is not waited for longer. What was under way there goes to another worker. */
const GRACE_MS = 15_000

/** Fills a campaign, hunts in it too, and shows what came of it once all shares are judged or its time is up. */
export const leadCommand = (job: HuntJob, options: LeadOptions): Promise<ExitCode> =>
  explaining(options, () => leadCampaign(job, options))

async function leadCampaign(job: HuntJob, options: LeadOptions): Promise<ExitCode> {
  refuse(options, ['first', 'patience', 'shard'], 'a campaign looks at all of its schedules')
  const { campaign: name, out, json = false, workers: threads = availableParallelism() } = options
  using interrupt = new Interrupt()
  const signal = leaving(interrupt)
  const loaded = await loadedFor(job.platform, job)
  for (const why of loaded.untried) notice('untried', why)
  const code = fingerprintOf(loaded)
  const about = { world: 'sim', called: `hunt-${code.name}`, startedAt: new Date() } as const
  using directory = openDirectory(out, about)
  await using connection = await open(options, signal)
  const keys = new Keys(connection, name)
  const { maxMs: _, maxRuns = MOST_RUNS, ...drawn } = job
  const hunt = { ...drawn, maxRuns }
  const isNew = (await keys.read()) === undefined
  const campaign = await begin(keys, { ...options, name, hunt, code })
  if (!json) for (const line of [...options.heading, ...headingOf(campaign, options)]) print(line)
  const lead = new Lead(connection, name, campaign)
  try {
    await lead.take(signal)
    if ((await keys.read())?.endsAt !== campaign.endsAt) await keys.change(campaign)
    await lead.fill()
  } catch (error) {
    connection.hear(error)
    if (isRefusal(error)) await lead.withdraw(isNew)
    throw error
  }
  const judge = judgeFor(campaign, job.platform, loaded)
  await using worker = threads > 0 ? work(connection, campaign, { name, threads, judge, signal }) : undefined
  const seen = new Seen(json)
  const hunted = await lead.untilOver(signal, (news) => {
    seen.hear(news)
    const unfit = worker?.unfit()
    if (unfit) throw unfit
  })
  seen.stop()
  const { failure } = lead
  if (!hunted) {
    signal.throwIfAborted()
    const unfit = worker?.unfit()
    if (failure !== undefined && !unfit) throw new QueueUnavailable(at(options, failure))
    await worker?.giveUp()
    // there is nothing to go on from, and it would be in the way of the next one
    await (unfit ? lead.forget() : lead.end())
    throw unfit ?? new QueueUnavailable(['no share of the campaign was judged', ...lead.lost.slice(0, 1)].join(': '))
  }
  const id = runId(about)
  const asked = hunted.hunt.ended === 'time' ? job.maxRuns : undefined
  const { result, written } = await writeHunt(directory, {
    hunt: { ...hunted.hunt, ...(asked !== undefined && { asked }) },
    runs: hunted.runs.map((run) => ({ ...run, id })),
  })
  if (json) show(result, written, true)
  else {
    printJoined(result, seen.judged, await ownPromises())
    if (asked !== undefined) printCutShort(asked)
    showFiles(result, written)
  }
  if (failure !== undefined) {
    warn(at(options, failure))
    if (!json) print(goesOn())
    return result.judgement.verdict === 'violated' ? EXIT.violated : EXIT['harness-fault']
  }
  await worker?.stop() // only now: the server may be away
  const isOver = !signal.aborted && !written.lost.has('result.json')
  await (isOver ? lead.end() : lead.leave())
  if (!isOver && !json) print(goesOn())
  return signal.aborted ? EXIT.interrupted : exitOf(result.judgement.verdict)
}

const goesOn = (): string => `${paint.dim('goes on')}  the campaign is still there: the same command leads it again`

/** @throws UsageError where something was typed that has no say here */
function refuse(options: object, others: readonly string[], why: string): void {
  const given = others.filter((name) => Reflect.get(options, name) !== undefined).map((name) => `--${name}`)
  if (given.length > 0) throw new UsageError(`${given.join(', ')}: ${why}`)
}

/** Takes shares of somebody's campaign until that is over. Where there is none yet it waits for one. */
export const joinCommand = (options: CampaignOptions, isTyped: (name: string) => boolean): Promise<ExitCode> =>
  explaining(options, () => joinCampaign(options, isTyped))

async function joinCampaign(options: CampaignOptions, isTyped: (name: string) => boolean): Promise<ExitCode> {
  refuse(options, SAID.filter(isTyped), 'whoever leads the campaign has said so, expected nothing with --join')
  const { campaign: name, platform, workers: threads = availableParallelism() } = options
  using interrupt = new Interrupt()
  const signal = leaving(interrupt)
  await using connection = await open(options, signal)
  const keys = new Keys(connection, name)
  const loaded = await loadedFor(platform)
  const campaign = await untilThere(keys, name, signal)
  const differs = difference(fingerprintOf(loaded), campaign.code)
  if (differs !== undefined) throw new UsageError(`the campaign "${name}" cannot be joined: ${differs}`)
  print(`${paint.dim('joined')}   ${name}: ${count(campaign.shares, 'share')}, seed ${campaign.hunt.seed}`)
  const judge = judgeFor(campaign, platform, loaded)
  let wasLate = false
  const onLate = (): void => {
    if (!wasLate) print(`${paint.dim('waiting')}  its time is up: for whoever leads to end it, or to give it more`)
    wasLate = true
  }
  await using worker = work(connection, campaign, { name, threads: Math.max(1, threads), judge, signal, onLate })
  const ends = AbortSignal.any([signal, connection.refused])
  const isThere = (): Promise<boolean> =>
    keys.has(campaign).catch((error: unknown) => {
      connection.hear(error)
      if (!isRefusal(error)) throw error
      return false
    })
  while (!ends.aborted && !worker.unfit() && (await isThere())) await rest(ends)
  const { shares, runs } = await worker.giveUp() // nobody waits for what is under way
  print(`${paint.dim('done')}     ${count(shares, 'share')}, ${count(runs, 'schedule')}`)
  const unfit = worker.unfit()
  if (unfit) throw unfit
  if (signal.aborted) return EXIT.interrupted
  connection.refused.throwIfAborted()
  if (!(await keys.hasEnded(campaign))) {
    const why = 'the server has lost or evicted it, or it was taken away'
    throw new QueueUnavailable(at(options, `the campaign "${name}" has vanished unfinished: ${why}`))
  }
  return EXIT.holds
}

const open = ({ queue }: CampaignOptions, signal: AbortSignal): Promise<Connection> =>
  Connection.to(addressOf(queue, process.env['REDISCLI_AUTH']), signal)

const at = ({ queue }: CampaignOptions, reason: string): string => `${addressOf(queue).shown}: ${reason}`

/** A server that refuses, whenever it does, is no bug: one line says why. */
const explaining = (options: CampaignOptions, command: () => Promise<ExitCode>): Promise<ExitCode> =>
  command().catch((cause: unknown) => {
    throw isRefusal(cause) ? new QueueUnavailable(at(options, reasonOf(cause)), { cause }) : cause
  })

function leaving({ signal }: Interrupt): AbortSignal {
  signal.addEventListener('abort', () => setTimeout(() => process.exit(EXIT.interrupted), GRACE_MS).unref())
  return signal
}

async function untilThere(keys: Keys, name: string, signal: AbortSignal): Promise<Campaign> {
  for (let first = true; ; first = false) {
    signal.throwIfAborted()
    const campaign = await keys.read()
    if (campaign) return campaign
    if (first) print(`${paint.dim('waiting')}  for a campaign "${name}" to begin`)
    await rest(signal)
  }
}

const rest = (signal: AbortSignal): Promise<void> => pause(LOOK_MS, undefined, { signal }).catch(() => {})

/** What it is, and what to type on other machines. */
function headingOf(
  { shares, hunt }: Campaign,
  { queue, campaign: name, platform }: CampaignOptions,
): readonly string[] {
  const join = ['npx', 'seatrial', 'hunt', '--queue', addressOf(queue).toJoin, '--join']
  if (name !== DEFAULT_NAME) join.push('--campaign', name)
  if (platform !== undefined) join.push('--platform', platform)
  return [
    `${paint.dim('seed')}     ${hunt.seed}`,
    `${paint.dim('campaign')} ${name}: ${count(hunt.maxRuns, 'schedule')} in ${count(shares, 'share')}`,
    `${paint.dim('join')}     ${join.map(typed).join(' ')}`,
  ]
}

/** Tells how far a campaign is, and of each bug once, since it may take all night. */
class Seen {
  readonly #quiet: boolean
  readonly #found = new Set<string>()
  #line: ReturnType<typeof progress>
  judged = 0

  constructor(quiet: boolean) {
    this.#quiet = quiet
    this.#line = progress('hunting', quiet)
  }

  hear({ campaign, judged, underWay, hunted }: News): void {
    this.judged = judged
    for (const { fingerprint, says } of hunted?.hunt.finds ?? []) {
      if (this.#found.has(fingerprint)) continue
      this.#found.add(fingerprint)
      if (this.#quiet) continue
      this.#line.stop()
      print(`${paint.red('found')}    ${printableLine(says)}`)
      this.#line = progress('hunting', false)
    }
    this.#line.say(`${judged} of ${count(campaign.shares, 'share')}, ${underWay} under way`)
  }

  stop(): void {
    this.#line.stop()
  }
}
