// Leads a campaign: fills its queue, and joins what comes of the shares. It may die and be started again at any time, since all
// that it knows is on the server.

import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import type { Hunted } from '../../reporting/hunted.ts'
import { LOST } from '../../reporting/missing.ts'
import type { HuntEnd } from '../../reporting/result.ts'
import { UsageError } from '../exit.ts'
import { type Campaign, Keys, queueOf, type Share, shareId } from './campaign.ts'
import { Joined } from './joined.ts'
import { type Connection, QueueUnavailable } from './queue.ts'
import { reasonOf } from './reasons.ts'

/** It looks for news this often. */
const LOOK_MS = 1_000
/** After a signal the server has so long to tell what it has. */
const PATIENCE_MS = 5_000
/** So many jobs are sent to the server at once. */
const AT_ONCE = 500
/** Whoever leads says so, and is taken for dead after such a silence. */
const SILENCE_MS = 10_000
/** The harness may throw so often in a share before that is given up. */
const ATTEMPTS = 3
/** BullMQ notes what happens, with all results, and nobody here reads that. */
const EVENTS = 10

export interface News {
  readonly campaign: Campaign
  readonly judged: number
  readonly underWay: number
  readonly hunted: Hunted | undefined
}

export class Lead {
  readonly #campaign: Campaign
  readonly #connection: Connection
  readonly #keys: Keys
  readonly #queue
  readonly #joined: Joined
  readonly #redis: Connection['redis']
  readonly #me = randomUUID()
  /** The server has lost its data, or somebody has removed it. */
  #isGone = false
  #failure: string | undefined
  #lost: readonly string[] = []

  constructor(connection: Connection, name: string, campaign: Campaign) {
    this.#campaign = campaign
    this.#connection = connection
    this.#keys = new Keys(connection, name)
    const { bullmq, redis } = connection
    const [queue, prefix] = queueOf(name, campaign)
    this.#queue = connection.owns(
      new bullmq.Queue<Share, string | null>(queue, {
        ...prefix,
        connection: redis,
        streams: { events: { maxLen: EVENTS } },
        defaultJobOptions: { attempts: ATTEMPTS },
      }),
    )
    this.#redis = redis
    this.#joined = new Joined(connection, this.#queue)
  }

  /**
   * Waits until nobody else leads, for as long as it takes to know.
   * @throws UsageError where somebody does, or has to the end
   */
  async take(signal: AbortSignal): Promise<void> {
    const giveUpAt = performance.now() + SILENCE_MS + LOOK_MS
    while ((await this.#redis.set(this.#post, this.#me, 'PX', SILENCE_MS, 'NX')) === null) {
      if (performance.now() > giveUpAt) throw new UsageError('somebody leads this campaign already; expected --join')
      await pause(LOOK_MS, undefined, { signal }).catch(() => signal.throwIfAborted())
    }
    if (!(await this.#keys.has(this.#campaign))) {
      await this.forget() // to open its queue has left a key
      throw new UsageError(
        'somebody has led this campaign to its end meanwhile, or removed it; expected --join, or another --campaign',
      )
    }
    await this.#joined.open()
  }

  /** Somebody else may lead now. */
  async leave(): Promise<void> {
    if ((await this.#redis.get(this.#post)) === this.#me) await this.#redis.del(this.#post)
  }

  /** Why it could not lead to the end, such as a server that is full or has become a replica. */
  get failure(): string | undefined {
    return this.#failure
  }

  /** Once it is over: what should have been judged and was not, a few words each. */
  get lost(): readonly string[] {
    return this.#lost
  }

  get #post(): string {
    return this.#queue.toKey('lead')
  }

  /** Puts all shares into the queue. Those that are there already, or judged, stay as they are. */
  async fill(): Promise<void> {
    const { shares } = this.#campaign
    for (let first = 1; first <= shares; first += AT_ONCE) {
      const some = Array.from({ length: Math.min(AT_ONCE, shares + 1 - first) }, (_, index) => first + index)
      await this.#queue.addBulk(
        some.map((share) => ({ name: 'share', data: { share }, opts: { jobId: shareId(share) } })),
      )
    }
    await this.#keys.keep(this.#queue, shares)
  }

  /**
   * Until every share is judged, the campaign's time is up, the signal comes, or the server fails.
   * @returns what all of them have seen; undefined where none was judged
   */
  async untilOver(signal: AbortSignal, onNews: (news: News) => void): Promise<Hunted | undefined> {
    const ended = this.#ended(signal, onNews).catch((error: unknown) => this.#failed(error))
    const { end, lost } = await Promise.race([ended, unanswered(signal)])
    const { hunted } = this.#joined
    this.#lost = lost
    return hunted && whole(hunted, end, lost)
  }

  async #ended(signal: AbortSignal, onNews: (news: News) => void): Promise<Ended> {
    let end: HuntEnd | undefined
    while (!(end = signal.aborted ? 'interrupted' : await this.#look(onNews))) {
      await pause(LOOK_MS, undefined, { signal }).catch(() => {})
    }
    await this.#joined.hear()
    const failed = await this.#queue.getFailed()
    const lost = failed.map(({ data, failedReason }) => LOST.share(data.share, failedReason))
    if (this.#isGone) lost.push(LOST.vanished)
    return { end, lost }
  }

  /** What was found until then is not lost with it. */
  async #failed(error: unknown): Promise<Ended> {
    this.#failure = reasonOf(error)
    this.#connection.hear(error)
    await this.#joined.hear().catch(() => {}) // a server that takes nothing may still tell
    return { end: 'interrupted', lost: [LOST.unled(this.#failure)] }
  }

  /** As `forget`, of one that has come to its end: its workers can tell that, unless it had vanished before. */
  async end(): Promise<void> {
    await this.#keys.end(this.#campaign)
    await this.forget()
  }

  /** Takes the campaign away from the server. It leaves last, or one who waits to lead would fill what is being emptied. */
  async forget(): Promise<void> {
    await this.#joined.forget()
    await this.#keys.forget(this.#queue, this.#campaign)
    await this.leave()
  }

  /**
   * After a start that the server has refused: takes back as much as it allows.
   * @param isNew whether the campaign was begun just now, and so would only be in the way of the next one
   */
  async withdraw(isNew: boolean): Promise<void> {
    if (isNew) {
      await this.forget().catch(() => {})
      await this.#keys.sweep(this.#queue, this.#campaign).catch(() => {})
    }
    await this.leave().catch(() => {})
  }

  /** Why it is over, if it is. */
  async #look(onNews: (news: News) => void): Promise<HuntEnd | undefined> {
    const { endsAt = Infinity, shares } = this.#campaign
    this.#connection.refused.throwIfAborted()
    this.#isGone = !(await this.#keys.has(this.#campaign))
    if (this.#isGone) return 'interrupted'
    await this.#stay()
    const isLate = (await this.#keys.now()) >= endsAt
    if (isLate) await this.#queue.drain()
    const counts = await this.#queue.getJobCounts('wait', 'active', 'completed', 'failed')
    const { wait = 0, active = 0, completed = 0, failed = 0 } = counts
    if (completed > this.#joined.size) await this.#joined.hear()
    onNews({ campaign: this.#campaign, judged: this.#joined.size, underWay: active, hunted: this.#joined.hunted })
    if (!isLate && (await this.#joined.reopen())) return undefined
    const isCut = isLate && (this.#joined.hunted?.hunt.runs ?? 0) < this.#campaign.hunt.maxRuns
    if (completed + failed === shares) return isCut ? 'time' : 'runs'
    return isLate && wait === 0 && !(await this.#isWorkedOn()) ? 'time' : undefined
  }

  /** A share whose worker has died stays active until another worker notices, and there may be none. Its lock expires by itself. */
  async #isWorkedOn(): Promise<boolean> {
    const locks = (await this.#queue.getRanges(['active'], 0, -1)).map((id) => this.#queue.toKey(`${id}:lock`))
    return locks.length > 0 && (await this.#redis.exists(locks)) > 0
  }

  /** A machine that slept may find that it was taken for dead. */
  async #stay(): Promise<void> {
    const leads = await this.#redis.get(this.#post)
    if (leads !== null && leads !== this.#me) throw new QueueUnavailable('somebody else leads this campaign now')
    await this.#redis.set(this.#post, this.#me, 'PX', SILENCE_MS)
  }
}

interface Ended {
  readonly end: HuntEnd
  /** What should have been judged and was not, a few words each. */
  readonly lost: readonly string[]
}

/** Resolves a while after the signal: what was found must not wait for a server that is away. */
async function unanswered(signal: AbortSignal): Promise<Ended> {
  if (!signal.aborted) await once(signal, 'abort')
  await pause(PATIENCE_MS, undefined, { ref: false })
  return { end: 'interrupted', lost: [LOST.unanswered] }
}

/** Shares that nobody was to judge any more are not missing: once its time is up it is whole, as any hunt is. */
function whole({ hunt, runs }: Hunted, ended: HuntEnd, lost: readonly string[]): Hunted {
  const { missing = [], ...rest } = hunt
  const all = ended === 'runs' ? [...lost, ...missing] : lost
  const shares = ended === 'time' && {
    shares: (hunt.shares ?? []).map(({ seed, options }) => ({ seed, options, of: 1, done: [1] })),
  }
  return { runs, hunt: { ...rest, ...shares, ended, ...(all.length > 0 && { missing: all }) } }
}
