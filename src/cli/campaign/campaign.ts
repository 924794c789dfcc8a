// A campaign is one hunt, cut into shares that workers on any number of machines take from a queue. What they have to know of
// it is a key beside that queue.

import type { Queue } from 'bullmq'
import type { HuntJob } from '../hunting/thread.ts'
import type { Fingerprint } from './fingerprint.ts'
import type { Connection } from './queue.ts'
import { isRefusal } from './reasons.ts'

/** All keys begin with it, so that other users of the server are not met. */
const PREFIX = 'seatrial'

export const DEFAULT_NAME = 'hunt'

/** What nobody has worked on for so long is forgotten. */
export const KEPT_MS = 7 * 86_400_000

const EXPIRING = new Set(['stalled-check', 'limiter'])

/** Gives the key a command if it has a text, in one step. Its arguments: that text, the command, and what follows the key there. */
const IF_IT_HAS = `
local text = redis.call('GET', KEYS[1])
if text and string.find(text, ARGV[1], 1, true) then redis.call(ARGV[2], KEYS[1], unpack(ARGV, 3)) end`

export interface Campaign {
  /** Of this very campaign: a later one may have its name. */
  readonly id: string
  /**
   * Its platform is a file, which each worker brings: this is where it lies for whoever leads the campaign. It has a number of
   * schedules also where nobody has named one, by which a share knows that the time has cut it short.
   */
  readonly hunt: Omit<HuntJob, 'maxMs'> & { readonly maxRuns: number }
  readonly shares: number
  readonly code: Fingerprint
  /** After so long without a word from its worker a share is given to another one. */
  readonly silenceMs: number
  /** By the clock of the server; absent: when all shares are judged. */
  readonly endsAt?: number
}

/** What a job of the queue holds. Its value is a `Hunted`, packed. */
export interface Share {
  /** From 1. */
  readonly share: number
}

export const shareId = (share: number): string => `share-${share}`

/** The queue of a campaign has its id for a name, so that nobody takes a later one's shares for its own. */
export const queueOf = (name: string, { id }: Campaign): readonly [string, { readonly prefix: string }] => [
  id,
  { prefix: `${PREFIX}:${name}` },
]

type Queued = Pick<Queue, 'keys' | 'toKey'>

const keysOfShares = (queue: Queued, shares: number): readonly string[] =>
  Array.from({ length: shares }, (_, index) => queue.toKey(shareId(index + 1)))

/** What is on the server of the campaigns of one name, of which there is one at a time. */
export class Keys {
  readonly #redis: Connection['redis']
  readonly #own: string

  constructor({ redis }: Pick<Connection, 'redis'>, name: string) {
    this.#redis = redis
    this.#own = `${PREFIX}:${name}`
  }

  async read(): Promise<Campaign | undefined> {
    const text = await this.#redis.get(this.#own)
    return text === null ? undefined : (JSON.parse(text) as Campaign) // its fingerprint says who wrote it
  }

  async has({ id }: Campaign): Promise<boolean> {
    return (await this.read())?.id === id
  }

  /** @returns whether there was none of this name */
  async begin(campaign: Campaign): Promise<boolean> {
    return (await this.#redis.set(this.#own, JSON.stringify(campaign), 'PX', KEPT_MS, 'NX')) !== null
  }

  async change(campaign: Campaign): Promise<void> {
    await this.#ifStill(campaign, 'SET', JSON.stringify(campaign), 'PX', KEPT_MS)
  }

  /**
   * Leaves a mark in place of its key, for as long as that would have been kept: a worker may look late. In one step, so that nobody
   * finds neither, and one that a full server still takes.
   */
  async end(campaign: Campaign): Promise<void> {
    const mark = this.#markOf(campaign)
    await this.#ifStill(campaign, 'RENAME', mark)
    await this.#redis.set(mark, '', 'PX', KEPT_MS, 'XX').catch((error: unknown) => {
      if (!isRefusal(error)) throw error // it marks the end with the campaign's text in it too
    })
  }

  /** Of one that is gone: whether whoever led it has ended it. A server that loses or evicts its data leaves no mark. */
  async hasEnded(campaign: Campaign): Promise<boolean> {
    return (await this.#redis.exists(this.#markOf(campaign))) > 0
  }

  #markOf({ id }: Campaign): string {
    return `${this.#own}:${id}:over`
  }

  /** A later campaign may have the name by now, and is left alone. */
  async #ifStill({ id }: Campaign, command: string, ...rest: readonly (string | number)[]): Promise<void> {
    await this.#redis.eval(IF_IT_HAS, 1, this.#own, `"id":${JSON.stringify(id)}`, command, ...rest)
  }

  async #remove(campaign: Campaign): Promise<void> {
    await this.#ifStill(campaign, 'DEL').catch(async (error: unknown) => {
      if (!isRefusal(error)) throw error
      // a user who may run no scripts can begin a campaign, and has to take it back
      await this.#redis.watch(this.#own)
      await ((await this.has(campaign)) ? this.#redis.multi().del(this.#own).exec() : this.#redis.unwatch())
    })
  }

  /** Those that BullMQ itself lets expire, within seconds, are left alone. */
  #lasting({ keys }: Queued): readonly string[] {
    return Object.entries(keys).flatMap(([what, key]) => (EXPIRING.has(what) ? [] : [key]))
  }

  /** Puts off the day on which it is forgotten. @param shares also of so many shares, each of which is a key */
  async keep(queue: Queued, shares = 0): Promise<void> {
    const pipeline = this.#redis.pipeline()
    for (const key of [this.#own, ...this.#lasting(queue), ...keysOfShares(queue, shares)])
      pipeline.pexpire(key, KEPT_MS)
    await pipeline.exec()
  }

  /** Only whoever leads it does so. */
  async forget(queue: Queue, campaign: Campaign): Promise<void> {
    await this.#remove(campaign)
    await queue.obliterate({ force: true })
    // BullMQ finds shares by the lists that they are in, which a worker may have swept
    await this.#redis.del(...keysOfShares(queue, campaign.shares))
  }

  /** Removes what a worker left on the server that was still there after the end. */
  async sweep(queue: Queued, campaign: Campaign): Promise<void> {
    if (!(await this.has(campaign))) await this.#redis.del(...Object.values(queue.keys))
  }

  /** In milliseconds, by the server's clock, which all workers share. */
  async now(): Promise<number> {
    const [seconds = 0, micros = 0] = (await this.#redis.time()).map(Number)
    return seconds * 1000 + Math.floor(micros / 1000)
  }
}
