// Finds the Docker engine and says plainly when there is none. Start here: `findEngine` for work, `probeEngine` for a
// skip line or `doctor`.
//
// testcontainers' own discovery is not used: it swallows why each socket failed (an absent engine and a forbidden one
// read the same), takes 0.3 s to load against 0.1 s for dockerode, and asks for `docker compose` besides.
import type Dockerode from 'dockerode'
import { engineAddresses, type EngineAddress } from './address.ts'
import { EngineCalls } from './calls.ts'
import { connect } from './connect.ts'
import type { Environment } from './docker-files.ts'
import { codeOf, oneLine } from './errors.ts'
import { withTimeout } from './time-limits.ts'
import { DockerUnavailable, type UnavailableCode } from './unavailable.ts'

export { DockerUnavailable }

/** A reachable engine and what it said of itself. */
export interface Engine {
  readonly docker: Dockerode
  /** Sees to it that calls of `docker` end. */
  readonly calls: EngineCalls
  /** Of the engine, for example `20.10.24`. */
  readonly version: string
  readonly apiVersion: string
  /** In Go's words: `amd64`, `arm64`. Images are built for this one. */
  readonly arch: string
  readonly address: string
  /** Docker Desktop runs it in a virtual machine, whose paths and addresses are not this host's. */
  readonly desktop: boolean
  /** Ends pulls and builds: see `withSignal`. */
  readonly signal?: AbortSignal | undefined
}

export type EngineProbe =
  | { readonly kind: 'answers'; readonly version: string; readonly apiVersion: string; readonly address: string }
  | { readonly kind: 'absent'; readonly code: UnavailableCode; readonly why: string }
  | { readonly kind: 'refuses'; readonly code: UnavailableCode; readonly why: string }

/** 20.10, the oldest that Debian still ships. */
const OLDEST_API = '1.41'
/** Where none listens, that is known at once. One that is busy, wakes up or is behind ssh takes seconds. */
const ANSWER_WITHIN_MS = 10_000

/**
 * The engine that Docker's own command line would talk to.
 * @throws {DockerUnavailable} when none answers in time, or it is older than 20.10
 */
export async function findEngine(env: Environment = process.env, withinMs = ANSWER_WITHIN_MS): Promise<Engine> {
  const failures: unknown[] = []
  for (const address of await engineAddresses(env)) {
    try {
      return await askEngine(address, withinMs)
    } catch (error) {
      failures.push(error)
    }
  }
  throw mostInformative(failures)
}

/** Like findEngine, as a record and without throwing. */
export async function probeEngine(env: Environment = process.env): Promise<EngineProbe> {
  try {
    const { version, apiVersion, address } = await findEngine(env)
    return { kind: 'answers', version, apiVersion, address }
  } catch (error) {
    if (!(error instanceof DockerUnavailable)) throw error
    return { kind: error.code === 'absent' ? 'absent' : 'refuses', code: error.code, why: error.why }
  }
}

async function askEngine(address: EngineAddress, withinMs: number): Promise<Engine> {
  const named = { DOCKER_HOST: 'DOCKER_HOST', context: 'the context', default: undefined }[address.from]
  const where = { url: named === undefined ? address.url : `${address.url} (from ${address.from})`, named }
  const explain = (error: unknown): DockerUnavailable => unavailable(error, where)
  let calls: EngineCalls | undefined
  try {
    const docker = connect(address)
    calls = new EngineCalls(docker, explain)
    const told = await withTimeout(withinMs, docker.version())
    // etcd has a /version too
    if (typeof told.ApiVersion !== 'string')
      throw new DockerUnavailable('refused', `${where.url} answers, and is no Docker engine`)
    if (isOlder(told.ApiVersion, OLDEST_API)) {
      throw new DockerUnavailable('too-old', `the engine at ${where.url} is ${told.Version}, at least 20.10 is needed`)
    }
    return {
      docker,
      calls,
      version: told.Version,
      apiVersion: told.ApiVersion,
      arch: told.Arch,
      address: address.url,
      desktop: told.Platform?.Name.startsWith('Docker Desktop') ?? false,
    }
  } catch (error) {
    calls?.[Symbol.dispose]() // a silent engine's socket would keep the process alive
    throw error instanceof DockerUnavailable ? error : explain(error)
  }
}

interface Place {
  readonly url: string
  readonly named: string | undefined
}

function unavailable(cause: unknown, { url, named }: Place): DockerUnavailable {
  const because = (code: UnavailableCode, why: string) => new DockerUnavailable(code, why, { cause, named })
  const code = codeOf(cause)
  switch (code) {
    case 'ENOENT':
      return because('absent', `no engine listens at ${url}`)
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
      return because('absent', `no host has the name in ${url}`)
    case 'EACCES':
    case 'EPERM':
      return because('forbidden', `this user may not use ${url}`)
    case 'ECONNREFUSED':
      return because('refused', `${url} refuses connections, the engine seems to be down`)
    case 'ETIMEDOUT':
      return because('silent', `${url} does not answer`)
    case 'ECONNRESET':
    case 'EPIPE':
      return because('refused', `${url} hung up, the engine seems to have ended`)
    default:
      return because(isAboutTls(code, cause) ? 'untrusted' : 'refused', `${url}: ${oneLine(cause)}`)
  }
}

/** Node's codes for certificates, and what an engine with TLS says to those who speak without. */
const isAboutTls = (code: string | undefined, error: unknown): boolean =>
  /CERT|SIGNATURE|SSL|TLS/.test(code ?? '') || /HTTP request to an HTTPS server/.test(oneLine(error))

/** Of several failures, the one that is closest to a working engine: a refused connection says more than a missing socket. */
function mostInformative(reasons: readonly unknown[]): unknown {
  const rank: Readonly<Record<UnavailableCode, number>> = {
    misnamed: 0,
    'too-old': 0,
    untrusted: 0,
    forbidden: 1,
    silent: 2,
    refused: 3,
    absent: 4,
  }
  const rankOf = (reason: unknown): number => (reason instanceof DockerUnavailable ? rank[reason.code] : -1)
  return reasons.toSorted((a, b) => rankOf(a) - rankOf(b))[0]
}

/** Compares two API versions such as `1.41`. */
export function isOlder(version: string, than: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number)
  const [thanMajor = 0, thanMinor = 0] = than.split('.').map(Number)
  return major < thanMajor || (major === thanMajor && minor < thanMinor)
}
