// The queue of a campaign: BullMQ on a Redis server. Neither package comes with seatrial: whoever wants a queue installs them.

import { once } from 'node:events'
import type * as BullMq from 'bullmq'
import type { Redis } from 'ioredis'
import { UsageError } from '../exit.ts'
import { warn } from '../terminal.ts'
import { isRefusal, reasonOf, withSchemeHint } from './reasons.ts'

const DEFAULT_PORT = 6379

/** A server that has not answered after so long is named. It may only be slow, and so it is waited for. */
const SLOW_MS = 5_000

/** No packages, no server, or no entry. By its name `exit.ts` knows that this is no bug. */
export class QueueUnavailable extends Error {
  override readonly name = 'QueueUnavailable'
}

export interface Address {
  readonly options: {
    readonly host: string
    readonly port: number
    readonly username?: string
    readonly password?: string
    readonly db?: number
    readonly tls?: {}
  }
  /** As it may be shown: without a password. */
  readonly shown: string
  /** With the user's name too. For a server that has let us in: before that, it may be a password in the wrong place. */
  readonly toJoin: string
}

/**
 * @param text `redis://USER:PASSWORD@HOST:PORT/DATABASE`, or `rediss://…` for TLS
 * @param password where the address has none
 * @throws UsageError, which does not quote it: there may be a password in it
 */
export function addressOf(text: string, password?: string): Address {
  const url = URL.parse(text.trim())
  const database = url?.pathname.replace(/^\//, '') ?? ''
  if (!url || !/^rediss?:$/.test(url.protocol) || url.hostname === '' || !/^\d*$/.test(database)) {
    throw new UsageError(
      '--queue: expected redis://HOST:PORT, or rediss://HOST:PORT for TLS; a password with /, @ or # in it is safer in REDISCLI_AUTH',
    )
  }
  const host = url.hostname.replace(/^\[(.*)\]$/, '$1')
  const port = url.port === '' ? DEFAULT_PORT : Number(url.port)
  const secret = url.password === '' ? password : decoded(url.password)
  const where = `${url.hostname}:${port}${database === '' ? '' : `/${database}`}`
  return {
    shown: `${url.protocol}//${where}`,
    toJoin: `${url.protocol}//${url.username === '' ? '' : `${url.username}@`}${where}`,
    options: {
      host,
      port,
      ...(url.username !== '' && { username: decoded(url.username) }),
      ...(secret !== undefined && secret !== '' && { password: secret }),
      ...(database !== '' && { db: Number(database) }),
      ...(url.protocol === 'rediss:' && { tls: {} }),
    },
  }
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    throw new UsageError('--queue: the name or the password has a % that begins no character, expected %25')
  }
}

interface Packages {
  readonly bullmq: typeof BullMq
  readonly Redis: typeof Redis
}

async function packages(): Promise<Packages> {
  try {
    const [bullmq, { Redis }] = await Promise.all([import('bullmq'), import('ioredis')])
    return { bullmq, Redis }
  } catch (cause) {
    const isMissing = cause instanceof Error && 'code' in cause && cause.code === 'ERR_MODULE_NOT_FOUND'
    if (!isMissing) throw cause
    throw new QueueUnavailable('--queue needs two packages beside seatrial: npm install bullmq ioredis', { cause })
  }
}

/**
 * Once it has answered, it is connected anew whenever the server was away.
 * @param enableReadyCheck whether to wait for a server that still loads its data
 * @throws QueueUnavailable, or the signal's reason
 */
async function connected(
  loaded: Packages,
  { options, shown }: Address,
  enableReadyCheck: boolean,
  signal: AbortSignal,
): Promise<Redis> {
  let isOpen = false
  const redis = new loaded.Redis({
    ...options,
    enableReadyCheck,
    lazyConnect: true,
    disconnectTimeout: 100, // nothing is under way by then, and it would wait even for a socket that is closed
    maxRetriesPerRequest: null, // BullMQ waits for a server that comes back
    retryStrategy: (times: number) => (isOpen ? Math.min(times * 100, 5_000) : null),
  })
  let why = ''
  const note = (error: Error): void => void (why ||= reasonOf(error))
  redis.on('error', note)
  try {
    await Promise.race([redis.connect().then(() => redis.info('server')), aborted(signal)])
    signal.throwIfAborted()
    if (why !== '') throw new Error(why) // where there is no such database, ioredis goes on in the first
  } catch (cause) {
    redis.disconnect()
    signal.throwIfAborted()
    const reason = withSchemeHint(why || reasonOf(cause), options.tls !== undefined)
    throw new QueueUnavailable(`${shown}: ${reason}`, { cause })
  }
  isOpen = true
  redis.off('error', note)
  return redis
}

const aborted = async (signal: AbortSignal): Promise<unknown> => signal.aborted || once(signal, 'abort')

/** A connection to the server, with what is opened on it. */
export class Connection implements AsyncDisposable {
  readonly bullmq: Packages['bullmq']
  readonly redis: Redis
  readonly #shown: string
  readonly #open: (BullMq.Queue | BullMq.Worker)[] = []
  readonly #refusal = new AbortController()
  readonly #said = new Set<string>()
  #isLost = false

  private constructor({ bullmq }: Packages, redis: Redis, shown: string) {
    this.bullmq = bullmq
    this.redis = redis
    this.#shown = shown
    redis.on('ready', () => {
      this.#isLost = false
      this.#said.clear()
    })
    this.#listen(redis)
  }

  /** @throws QueueUnavailable, or the signal's reason */
  static async to(address: Address, signal = new AbortController().signal): Promise<Connection> {
    const loaded = await packages()
    const slow = setTimeout(() => warn(`${address.shown}: no answer yet; still waiting`), SLOW_MS)
    try {
      // BullMQ needs INFO. Where that is not allowed the check for readiness would print advice that does not help
      const first = await connected(loaded, address, false, signal)
      first.disconnect()
      return new Connection(loaded, await connected(loaded, address, true, signal), address.shown)
    } finally {
      clearTimeout(slow)
    }
  }

  /** Comes with the server's first refusal, which is its reason. All work ends then: BullMQ would ask again without a pause. */
  get refused(): AbortSignal {
    return this.#refusal.signal
  }

  /** Takes note of an error, if it is a refusal. */
  hear(error: unknown): void {
    if (isRefusal(error)) this.#refusal.abort(error)
  }

  /** Waits for it unless the server refuses, after which BullMQ may never come to an end. */
  async tidy(tidying: Promise<void>): Promise<void> {
    const tidied = tidying.catch((error: unknown) => {
      this.hear(error)
      if (!this.refused.aborted) throw error
    })
    await Promise.race([tidied, aborted(this.refused)])
  }

  /** Closes it with the connection. */
  owns<T extends BullMq.Queue | BullMq.Worker>(opened: T): T {
    this.#open.push(opened)
    this.#listen(opened)
    return opened
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const each of this.#open.toReversed()) await this.tidy(each.close())
    this.redis.disconnect()
  }

  /** Says each thing once, such as that the server is away: whoever needs it waits. A refusal is said by whoever ends of it. */
  #listen(source: { on(event: 'error', listener: (error: Error) => void): unknown }): void {
    source.on('error', (error) => {
      this.hear(error)
      const [isAway, reason] = [this.redis.status !== 'ready', reasonOf(error)]
      if (this.refused.aborted || (isAway ? this.#isLost : this.#said.has(reason))) return
      this.#isLost = isAway
      this.#said.add(reason)
      warn(`${this.#shown}: ${reason}${isAway ? '; trying again' : ''}`)
    })
  }
}
