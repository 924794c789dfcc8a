// A worker of a campaign: takes shares from the queue until the campaign is over or a signal comes. What was under way then
// goes back whole.

import type { Job } from 'bullmq'
import { gunzipSync, gzipSync } from 'node:zlib'
import type { Hunted } from '../../reporting/hunted.ts'
import { UsageError } from '../exit.ts'
import { type Campaign, Keys, queueOf, type Share } from './campaign.ts'
import type { Connection } from './queue.ts'

/** So often its worker may die before a share counts as one that kills workers. */
const MOST_DEATHS = 10
const HOUR_MS = 3_600_000

/**
 * Looks at one share of a campaign, for so long at most. It throws once the signal has come, and a UsageError where this machine can
 * judge none.
 */
export type Judge = (share: number, maxMs: number, signal: AbortSignal) => Promise<Hunted>

export interface WorkerOptions {
  readonly name: string
  /** So many shares at a time. */
  readonly threads: number
  readonly judge: Judge
  readonly signal: AbortSignal
}

/** What it has done so far. */
export interface Done {
  readonly shares: number
  readonly runs: number
}

/**
 * @returns `stop`, which ends it once the shares that are under way are judged, `giveUp`, which gives them back as a signal
 * does, and `unfit`, which says why it has given up by itself
 */
export function work(connection: Connection, campaign: Campaign, options: WorkerOptions) {
  const { name, threads, judge } = options
  const gaveUp = new AbortController()
  const signal = AbortSignal.any([options.signal, gaveUp.signal])
  const { bullmq, redis } = connection
  const keys = new Keys(connection, name)
  let done: Done = { shares: 0, runs: 0 }
  let unfit: UsageError | undefined

  async function take(job: Job<Share, string>, token = ''): Promise<string> {
    await keys.keep(worker)
    const { endsAt } = (await keys.read()) ?? campaign // whoever leads it may have thought better of it
    const left = endsAt === undefined ? Infinity : endsAt - (await keys.now())
    const hunted = await judge(job.data.share, Math.max(0, left), signal).catch((error: unknown) => {
      // it would fail at one share after the other, faster than others judge them
      if (error instanceof UsageError) gaveUp.abort((unfit = error))
      if (!signal.aborted) throw error
      return undefined
    })
    if (signal.aborted || hunted === undefined) {
      await job.moveToWait(token)
      throw new bullmq.WaitingError()
    }
    done = { shares: done.shares + 1, runs: done.runs + hunted.hunt.runs }
    return pack(hunted)
  }

  const [queue, prefix] = queueOf(name, campaign)
  const worker = connection.owns(
    new bullmq.Worker<Share, string>(queue, take, {
      ...prefix,
      connection: redis,
      concurrency: threads,
      lockDuration: campaign.silenceMs,
      stalledInterval: campaign.silenceMs / 2,
      maxStalledCount: MOST_DEATHS,
    }),
  )
  const kept = setInterval(() => void keys.keep(worker, campaign.shares).catch(() => {}), HOUR_MS).unref()
  const close = async (): Promise<Done> => {
    clearInterval(kept)
    await worker.close()
    await keys.sweep(worker, campaign)
    return done
  }
  let closed: Promise<Done> | undefined
  const stop = (): Promise<Done> => (closed ??= close())
  signal.addEventListener('abort', () => void stop().catch(() => {}), { once: true }) // whoever waits for it is told
  const giveUp = (): Promise<Done> => {
    gaveUp.abort()
    return stop()
  }
  return { stop, giveUp, unfit: () => unfit, [Symbol.asyncDispose]: async () => void (await giveUp()) }
}

export const pack = (hunted: Hunted): string => gzipSync(JSON.stringify(hunted)).toString('base64')

export const unpack = (text: string): Hunted =>
  JSON.parse(gunzipSync(Buffer.from(text, 'base64')).toString('utf8')) as Hunted // the same code wrote it
