// What all shares that are judged have seen together. The server has it too, in place of what each share brought, so that it
// stays small there and whoever leads next goes on from it.

import type { Queue } from 'bullmq'
import { type Hunted, joinHunts } from '../../reporting/hunted.ts'
import { KEPT_MS, type Share } from './campaign.ts'
import type { Connection } from './queue.ts'
import { pack, unpack } from './worker.ts'

/** So many jobs are asked of the server at once. */
const AT_ONCE = 100

/** The value of a job, as BullMQ stores it, whose result is among the others. */
const TAKEN = 'null'

export class Joined {
  readonly #redis: Connection['redis']
  readonly #queue: Queue<Share, string | null>
  readonly #key: string
  readonly #judged = new Set<string>()
  #hunted: Hunted | undefined

  constructor({ redis }: Pick<Connection, 'redis'>, queue: Queue<Share, string | null>) {
    this.#redis = redis
    this.#queue = queue
    this.#key = queue.toKey('joined')
  }

  get hunted(): Hunted | undefined {
    return this.#hunted
  }

  /** How many shares. */
  get size(): number {
    return this.#judged.size
  }

  /** Goes on from what somebody else has joined. */
  async open(): Promise<void> {
    const text = await this.#redis.get(this.#key)
    if (text !== null) this.#hunted = unpack(text)
  }

  /** Joins what is new. */
  async hear(): Promise<void> {
    const ids = (await this.#queue.getRanges(['completed'], 0, -1)).filter((id) => !this.#judged.has(id))
    for (let first = 0; first < ids.length; first += AT_ONCE) {
      const some = ids.slice(first, first + AT_ONCE)
      const jobs = await Promise.all(some.map((id) => this.#queue.getJob(id)))
      const news = jobs.flatMap((job) => (typeof job?.returnvalue === 'string' ? [unpack(job.returnvalue)] : []))
      if (news.length > 0) await this.#join(news, some)
      for (const id of some) this.#judged.add(id)
    }
  }

  async forget(): Promise<void> {
    await this.#redis.del(this.#key)
  }

  /** On the server both happens or neither. */
  async #join(news: readonly Hunted[], ids: readonly string[]): Promise<void> {
    const hunted = joinHunts([...(this.#hunted ? [this.#hunted] : []), ...news])
    const both = this.#redis.multi().set(this.#key, pack(hunted), 'PX', KEPT_MS)
    for (const id of ids) both.hset(this.#queue.toKey(id), 'returnvalue', TAKEN)
    this.#hunted = hunted // also where the server refuses, which ends the lead
    await both.exec()
  }
}
