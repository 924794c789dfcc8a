// A client for an engine at an address.

import { Agent } from 'node:http'
import { Agent as TlsAgent } from 'node:https'
import Dockerode from 'dockerode'
import { type EngineAddress, isSocket } from './address.ts'
import { briefly } from './calls.ts'
import type { EngineTls } from './tls.ts'

interface Options extends Dockerode.DockerOptions {
  /** One of its own, since Node's common one may ask a proxy. */
  readonly agent?: Agent
}

export function connect({ url, tls }: EngineAddress): Dockerode {
  return withoutEnvironment(() => new Dockerode(optionsFor(url, tls)))
}

function optionsFor(url: string, tls: EngineTls | undefined): Options {
  if (isSocket(url)) return { socketPath: url.replace(/^\w+:\/\//, ''), agent: briefly(new Agent()) }
  const { protocol, hostname, port, username } = new URL(url)
  const host = hostname.replace(/^\[(.*)\]$/, '$1')
  if (protocol === 'ssh:') {
    const agent = process.env['SSH_AUTH_SOCK']
    return { protocol: 'ssh', host, port, username, sshOptions: agent === undefined ? {} : { agent } }
  }
  if (tls === undefined) return { protocol: 'http', host, port: port || 2375, agent: briefly(new Agent()) }
  const { ca, cert, key, verify } = tls
  return {
    protocol: 'https',
    host,
    port: port || 2376,
    agent: briefly(new TlsAgent({ ca, cert, key, rejectUnauthorized: verify })),
  }
}

/** Dockerode reads DOCKER_HOST and certificates by itself, by other rules than Docker's, and fails where a file is missing. */
function withoutEnvironment<T>(make: () => T): T {
  const host = process.env['DOCKER_HOST']
  delete process.env['DOCKER_HOST']
  try {
    return make()
  } finally {
    if (host !== undefined) process.env['DOCKER_HOST'] = host
  }
}
