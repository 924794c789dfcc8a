// One etcd member and the connection to it, with everything switched off that would act behind our back, such as retries. A
// channel is cheap: after a failure the next call dials anew, on another one.
//
// gRPC is used by itself, with messages of our own: etcd3, the client library, reads etcd's whole description each time it is
// loaded, which takes as long as all the rest of a short command.

import { readFileSync } from 'node:fs'
import { isIP } from 'node:net'
import { checkServerIdentity, createSecureContext, getCACertificates } from 'node:tls'
import { type ChannelCredentials, Client, type ClientOptions, credentials, type VerifyOptions } from '@grpc/grpc-js'
import { AuthToken, type EtcdAccess, type EtcdTls, type EtcdUser, NOT_ENABLED } from './access.ts'
import { MemberCalls } from './member-calls.ts'
import { CallFailed } from './outcome.ts'
import type { OnRevision } from './protocol/methods.ts'

const CHANNEL_OPTIONS: ClientOptions = {
  // gRPC's own back-off after a refused connection grows from 1 s to 120 s and lives in the subchannel. The global pool
  // would hand the very same subchannel to a new channel, so throwing a channel away helps only with a pool of its own.
  'grpc.use_local_subchannel_pool': 1,
  'grpc.initial_reconnect_backoff_ms': 50,
  'grpc.max_reconnect_backoff_ms': 200,
  'grpc.enable_retries': 0,
  // A connection that went silent without a goodbye is found by pings. Not more often: etcd answers pings that come
  // more often than every 5 s (its --grpc-keepalive-min-time) by closing the connection.
  'grpc.keepalive_time_ms': 6_000,
  'grpc.keepalive_timeout_ms': 2_000,
  // Neither a proxy of the environment nor a look-up of service configurations in DNS may stand in between.
  'grpc.enable_http_proxy': 0,
  'grpc.service_config_disable_resolution': 1,
  'grpc.max_receive_message_length': -1,
}

/** How long a member may take to name a token. It compares passwords slowly, on purpose: about 100 ms. */
const TOKEN_WITHIN_MS = 5_000

export class MemberChannel {
  readonly #client: Client
  readonly #token: AuthToken | undefined
  readonly #openedAt = performance.now()
  #heardAt = -Infinity
  #users = 0
  #retired = false

  constructor(url: string, { tls, user }: EtcdAccess = {}) {
    const client = clientOf(url, tls)
    this.#client = client
    this.#token = user && new AuthToken(() => askToken(client, user))
  }

  get ageMs(): number {
    return performance.now() - this.#openedAt
  }

  /** The member's methods. Aborting the signal cancels the calls. */
  calls(signal: AbortSignal, onRevision?: OnRevision): MemberCalls {
    return new MemberCalls(this.#client, signal, this.#token, onRevision)
  }

  /** The member has said something. */
  hear(): void {
    this.#heardAt = performance.now()
  }

  /** @param at by `performance.now()` */
  heardSince(at: number): boolean {
    return this.#heardAt >= at
  }

  /** Notes a call or a watch that is on its way here. To be told when it has ended: by calling what is returned, once. */
  use(): () => void {
    this.#users++
    return () => {
      if (--this.#users === 0 && this.#retired) this.close()
    }
  }

  /**
   * Closes the channel when nobody uses it any more. Closed before that it would refuse the calls that still wait for its
   * connection, and gRPC would take its pings, which fail then, for a lost connection, and end the watches.
   */
  retire(): void {
    this.#retired = true
    if (this.#users === 0) this.close()
  }

  close(): void {
    this.#client.close()
  }
}

async function askToken(client: Client, { name, password }: EtcdUser): Promise<string | undefined> {
  const calls = new MemberCalls(client, new AbortController().signal)
  try {
    return (await calls.ask('Auth/Authenticate', { name, password }, Date.now() + TOKEN_WITHIN_MS)).token
  } catch (error) {
    if (error instanceof CallFailed && error.details === NOT_ENABLED) return undefined
    throw error
  }
}

/**
 * gRPC names its host in the TLS handshake even where that is an IP address, which RFC 6066 forbids: Node warns, and from 25 on
 * refuses. It cannot be told to name nothing, so it names this, which is nobody's. The certificate must still be for the address.
 */
const NO_NAME = 'ip-address.invalid'

function clientOf(url: string, tls: EtcdTls | undefined): Client {
  const [scheme, address = ''] = url.split('://')
  if (scheme !== 'https') return new Client(address, credentials.createInsecure(), CHANNEL_OPTIONS)
  const host = address.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1')
  if (isIP(host) === 0) return new Client(address, credentialsOf(tls), CHANNEL_OPTIONS)
  const trust = credentialsOf(tls, { checkServerIdentity: (_, certificate) => checkServerIdentity(host, certificate) })
  return new Client(address, trust, { ...CHANNEL_OPTIONS, 'grpc.ssl_target_name_override': NO_NAME })
}

/** Without authorities, those that Node knows. */
const credentialsOf = ({ authorities, client }: EtcdTls = {}, verify: VerifyOptions = {}): ChannelCredentials =>
  credentials.createFromSecureContext(
    createSecureContext({ ca: authorities ?? grpcAuthorities(), key: client?.key, cert: client?.certificate }),
    verify,
  )

/** Those that gRPC's own variable names, where it is set. gRPC by itself would then leave out NODE_EXTRA_CA_CERTS. */
function grpcAuthorities(): (Buffer | string)[] | undefined {
  const file = process.env['GRPC_DEFAULT_SSL_ROOTS_FILE_PATH']
  return file ? [readFileSync(file), ...getCACertificates('extra')] : undefined
}
