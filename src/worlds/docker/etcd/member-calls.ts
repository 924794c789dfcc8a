// Calls to one member over its connection, with the user's token where etcd wants one. gRPC's status stays as it is, for
// `outcome.ts` to judge.
//
// Watches alone send `hasleader` (clientv3.WithRequireLeader): a member that is cut off from its peers ends them, where they
// would be silent for ever. Other requests such a member keeps until it knows a leader, as by default, which costs a client
// time but no answer. The simulated members do the same.

import { type Client, type ClientDuplexStream, Metadata, type ServiceError } from '@grpc/grpc-js'
import { type AuthToken, isTokenRefused } from './access.ts'
import { CallFailed } from './outcome.ts'
import {
  type AnswerOf,
  definitionOf,
  type Method,
  type OnRevision,
  type RequestOf,
  type Stream,
} from './protocol/methods.ts'

export type Conversation<S extends Stream> = ClientDuplexStream<RequestOf<S>, AnswerOf<S>>

export class MemberCalls {
  readonly #client: Client
  readonly #signal: AbortSignal
  readonly #token: AuthToken | undefined
  readonly #onRevision: OnRevision | undefined

  /** @param signal cancels what is under way */
  constructor(client: Client, signal: AbortSignal, token?: AuthToken, onRevision?: OnRevision) {
    this.#client = client
    this.#signal = signal
    this.#token = token
    this.#onRevision = onRevision
  }

  /**
   * Sends a request that has one answer; rejects with a CallFailed.
   * @param deadline in Unix time, in milliseconds. The member is told, and gives up then too.
   */
  async ask<M extends Method>(method: M, request: RequestOf<M>, deadline = Infinity): Promise<AnswerOf<M>> {
    const used = await this.#token?.current()
    try {
      return await this.#once(method, request, deadline, used)
    } catch (error) {
      if (!this.#token || !(error instanceof CallFailed && isTokenRefused(error.details))) throw error
      await this.#token.refused(used)
      return this.#once(method, request, deadline, await this.#token.current())
    }
  }

  /** Whoever holds the stream ends it, and hears how it ends. */
  async converse<S extends Stream>(method: S, deadline = Infinity): Promise<Conversation<S>> {
    const metadata = this.#metadata(await this.#token?.current())
    if (method === 'Watch/Watch') metadata.set('hasleader', 'true')
    const { path, encode, decode } = definitionOf(method, this.#onRevision)
    return this.#client.makeBidiStreamRequest(path, encode, decode, metadata, { deadline })
  }

  #once<M extends Method>(
    method: M,
    request: RequestOf<M>,
    deadline: number,
    token: string | undefined,
  ): Promise<AnswerOf<M>> {
    const metadata = this.#metadata(token)
    const { path, encode, decode } = definitionOf(method, this.#onRevision)
    const signal = this.#signal
    return new Promise((resolve, reject) => {
      const answered = (error: ServiceError | null, answer?: AnswerOf<M>): void => {
        if (error) reject(new CallFailed(error.code, error.details, error))
        else resolve(answer as AnswerOf<M>)
      }
      const call = this.#client.makeUnaryRequest(path, encode, decode, request, metadata, { deadline }, answered)
      if (signal.aborted) call.cancel()
      else signal.addEventListener('abort', () => call.cancel(), { once: true })
    })
  }

  /** Nothing is begun any more for a caller that has gone while the token was asked for. */
  #metadata(token: string | undefined): Metadata {
    if (this.#token) this.#signal.throwIfAborted()
    const metadata = new Metadata()
    if (token !== undefined) metadata.set('token', token)
    return metadata
  }
}
