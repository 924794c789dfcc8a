// The queue of a campaign: BullMQ on a Redis server. Neither package comes with seatrial: whoever wants a queue installs them.

import type * as BullMq from 'bullmq'
import type { Redis } from 'ioredis'
import { UsageError } from '../exit.ts'
import { warn } from '../terminal.ts'

const DEFAULT_PORT = 6379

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

/** A connection to the server, with what is opened on it. */
export class Connection implements AsyncDisposable {
  readonly bullmq: Packages['bullmq']
  readonly redis: Redis
  readonly #shown: string
  readonly #open: (BullMq.Queue | BullMq.Worker)[] = []
  #isLost = false

  private constructor({ bullmq }: Packages, redis: Redis, shown: string) {
    this.bullmq = bullmq
    this.redis = redis
    this.#shown = shown
    redis.on('ready', () => (this.#isLost = false))
    this.#listen(redis)
  }

  /** @throws QueueUnavailable */
  static async to({ options, shown }: Address): Promise<Connection> {
    const loaded = await packages()
    let isOpen = false
    const redis = new loaded.Redis({
      ...options,
      lazyConnect: true,
      maxRetriesPerRequest: null, // BullMQ waits for a server that comes back
      retryStrategy: (times: number) => (isOpen ? Math.min(times * 100, 5_000) : null),
    })
    let why = ''
    const note = (error: Error): void => void (why ||= reasonOf(error))
    redis.on('error', note)
    try {
      await redis.connect()
      await redis.ping()
      if (why !== '') throw new Error(why) // where there is no such database, ioredis goes on in the first
    } catch (cause) {
      redis.disconnect()
      throw new QueueUnavailable(`${shown}: ${why || reasonOf(cause)}`, { cause })
    }
    isOpen = true
    redis.off('error', note)
    return new Connection(loaded, redis, shown)
  }

  /** Closes it with the connection. */
  owns<T extends BullMq.Queue | BullMq.Worker>(opened: T): T {
    this.#open.push(opened)
    this.#listen(opened)
    return opened
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const each of this.#open.toReversed()) await each.close()
    this.redis.disconnect()
  }

  /** Says once that the server is away: whoever needs it waits. */
  #listen(source: { on(event: 'error', listener: (error: Error) => void): unknown }): void {
    source.on('error', (error) => {
      const isAway = this.redis.status !== 'ready'
      if (isAway && this.#isLost) return
      this.#isLost = isAway
      warn(`${this.#shown}: ${reasonOf(error)}${isAway ? '; trying again' : ''}`)
    })
  }
}

/** Node puts several attempts, as to an IPv4 and an IPv6 address, into one error without a text. */
export function reasonOf(error: unknown): string {
  if (error instanceof AggregateError && error.message === '') return reasonOf(error.errors[0])
  const says = error instanceof Error ? error.message : String(error)
  return says.startsWith('NOAUTH') ? 'it wants a password, in the address or in REDISCLI_AUTH' : says
}
