// A worker of a campaign: takes shares from the queue until the campaign is over, a signal comes or the server refuses.
// What was under way then goes back whole.

import type { Job } from 'bullmq'
import { gunzipSync, gzipSync } from 'node:zlib'
import type { Hunted } from '../../reporting/hunted.ts'
import { UsageError } from '../exit.ts'
import { type Campaign, Keys, queueOf, type Share } from './campaign.ts'
import type { Connection } from './queue.ts'
import { isRefusal } from './reasons.ts'

/** So often its worker may die before a share counts as one that kills workers. */
const MOST_DEATHS = 10
const HOUR_MS = 3_600_000
/** Once the time is up it asks this often whether there is more. */
const LATE_MS = 1_000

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
  /** Each time that it leaves a share alone, since the campaign's time is up. */
  readonly onLate?: () => void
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
  const { name, threads, judge, onLate } = options
  const gaveUp = new AbortController()
  const signal = AbortSignal.any([options.signal, gaveUp.signal, connection.refused])
  const { bullmq, redis } = connection
  const keys = new Keys(connection, name)
  let done: Done = { shares: 0, runs: 0 }
  let unfit: UsageError | undefined

  async function inTime(share: number): Promise<Hunted> {
    await keys.keep(worker)
    const { endsAt } = (await keys.read()) ?? campaign // whoever leads it may have thought better of it
    const left = endsAt === undefined ? Infinity : endsAt - (await keys.now())
    if (left > 0) return judge(share, left, signal)
    // the share goes back and this worker rests: whoever leads next may give the campaign more time
    await worker.rateLimit(LATE_MS)
    onLate?.()
    throw new bullmq.RateLimitError()
  }

  async function take(job: Job<Share, string>, token = ''): Promise<string> {
    let refusal: Error | undefined
    const hunted = await inTime(job.data.share).catch((error: unknown) => {
      // it would fail at one share after the other, faster than others judge them
      if (error instanceof UsageError) gaveUp.abort((unfit = error))
      if (isRefusal(error)) refusal = error
      else if (!signal.aborted) throw error
      return undefined
    })
    if (signal.aborted || hunted === undefined) {
      await job.moveToWait(token).finally(() => connection.hear(refusal))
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
    await connection.tidy(worker.close(connection.refused.aborted).then(() => keys.sweep(worker, campaign)))
    return done
  }
  let closed: Promise<Done> | undefined
  const stop = (): Promise<Done> => (closed ??= close())
  signal.addEventListener('abort', () => void stop().catch(() => {}), { once: true }) // whoever waits for it is told
  const giveUp = (): Promise<Done> => {
    gaveUp.abort()
    return stop()
  }
  return {
    stop,
    giveUp,
    unfit: () => unfit,
    [Symbol.asyncDispose]: async () => {
      await giveUp()
    },
  }
}

export const pack = (hunted: Hunted): string => gzipSync(JSON.stringify(hunted)).toString('base64')

export const unpack = (text: string): Hunted =>
  JSON.parse(gunzipSync(Buffer.from(text, 'base64')).toString('utf8')) as Hunted // the same code wrote it
