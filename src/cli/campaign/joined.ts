// What all shares that are judged have seen together. The server has it too, in place of what each share brought, so that it
// stays small there and whoever leads next goes on from it. A share that the time has cut short is kept apart: it
// counts until there was time to judge it whole.

import type { Queue } from 'bullmq'
import { type Hunted, joinHunts } from '../../reporting/hunted.ts'
import { KEPT_MS, type Share, shareId } from './campaign.ts'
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
  readonly #cutKey: string
  readonly #judged = new Set<string>()
  readonly #cut: Hunted[] = []
  /** Of the shares that were judged to their end. */
  #whole: Hunted | undefined
  #hunted: Hunted | undefined

  constructor({ redis }: Pick<Connection, 'redis'>, queue: Queue<Share, string | null>) {
    this.#redis = redis
    this.#queue = queue
    this.#key = queue.toKey('joined')
    this.#cutKey = queue.toKey('cut')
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
    if (text !== null) this.#whole = unpack(text)
    this.#cut.push(...(await this.#redis.lrange(this.#cutKey, 0, -1)).map(unpack))
    this.#sum()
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

  /**
   * Puts the shares that were cut short into the queue again.
   * @returns whether there were any
   */
  async reopen(): Promise<boolean> {
    const cut = (this.#hunted?.hunt.shares ?? []).flatMap((share) => share.cut ?? [])
    const failed = new Set((this.#whole?.hunt.shares ?? []).flatMap((share) => share.cut ?? []))
    const ids = cut.flatMap((share) => (!failed.has(share) && this.#judged.has(shareId(share)) ? [shareId(share)] : []))
    for (const id of ids) {
      await (await this.#queue.getJob(id))?.retry('completed')
      this.#judged.delete(id)
    }
    return ids.length > 0
  }

  async forget(): Promise<void> {
    await this.#redis.del(this.#key, this.#cutKey)
  }

  /** On the server both happens or neither. */
  async #join(news: readonly Hunted[], ids: readonly string[]): Promise<void> {
    const [cut, whole] = [news.filter(isCutByTime), news.filter((each) => !isCutByTime(each))]
    const both = this.#redis.multi()
    if (whole.length > 0) {
      this.#whole = joinHunts([...(this.#whole ? [this.#whole] : []), ...whole])
      both.set(this.#key, pack(this.#whole), 'PX', KEPT_MS)
    }
    if (cut.length > 0) both.rpush(this.#cutKey, ...cut.map(pack)).pexpire(this.#cutKey, KEPT_MS)
    for (const id of ids) both.hset(this.#queue.toKey(id), 'returnvalue', TAKEN)
    this.#cut.push(...cut)
    this.#sum() // also where the server refuses, which ends the lead
    await both.exec()
  }

  /** Of a share that is there twice, what looked further counts. */
  #sum(): void {
    this.#hunted =
      this.#cut.length === 0 ? this.#whole : joinHunts([...(this.#whole ? [this.#whole] : []), ...this.#cut])
  }
}

const isCutByTime = ({ hunt }: Hunted): boolean =>
  hunt.ended === 'time' && (hunt.shares ?? []).some(({ cut }) => cut !== undefined)
