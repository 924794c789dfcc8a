// A client of the machine's own Docker engine, for the containers that units run.

import { createInterface } from 'node:readline'
import { request } from '../../http/node-http.ts'

const SOCKET = '/run/docker.sock'

/** It is asked for what runs again and again: a question that got lost must not be the last. */
const ANSWERS_WITHIN_MS = 10_000

/** 20.10, the oldest that Debian still ships. */
const API = '/v1.41'

export type Health = 'none' | 'starting' | 'healthy' | 'unhealthy'

export interface RunningContainer {
  readonly id: string
  readonly name: string
  readonly image: string
  /** Unix time in seconds. */
  readonly createdAt: number
  /** The TCP ports that it publishes, as they are inside. */
  readonly published: readonly number[]
  /** … and as they are on the machine. */
  readonly reached: readonly number[]
  /** It has the machine's network, and so publishes none. */
  readonly onHost: boolean
  readonly health: Health
}

interface Listed {
  readonly Id: string
  readonly Names: readonly string[]
  readonly Image: string
  readonly Created: number
  readonly Ports: readonly { readonly PrivatePort: number; readonly PublicPort?: number; readonly Type: string }[]
  readonly HostConfig: { readonly NetworkMode: string }
  /** Such as `Up 3 minutes (healthy)`. */
  readonly Status: string
}

/** @throws when the engine does not answer */
export const runningContainers = (): Promise<readonly RunningContainer[]> => list('/containers/json')

/** Also those that do not run yet, or not any more; the newest first. @throws when the engine does not answer */
export const allContainers = (): Promise<readonly RunningContainer[]> => list('/containers/json?all=1')

async function list(path: string): Promise<readonly RunningContainer[]> {
  const listed = JSON.parse(await ask('GET', path)) as readonly Listed[]
  return listed.map(({ Id: id, Names, Image: image, Created: createdAt, Ports, HostConfig, Status }) => ({
    ...{ id, image, createdAt },
    name: (Names[0] ?? '').slice(1), // after a slash
    published: Ports.flatMap(({ PrivatePort: port, PublicPort, Type }) =>
      Type === 'tcp' && PublicPort !== undefined ? [port] : [],
    ),
    reached: portsIn(Ports.flatMap(({ PublicPort, Type }) => (Type === 'tcp' && PublicPort) || [])),
    onHost: HostConfig.NetworkMode === 'host',
    health: healthIn(Status),
  }))
}

/** Kills a container, which its engine does not start again. One that has ended is left alone. */
export async function killContainer(id: string): Promise<void> {
  await ask('POST', `/containers/${id}/kill`)
}

/** Something has happened to a container. */
export interface ContainerEvent {
  /** Such as `attach`, `start`, `kill` or `die`. */
  readonly action: string
  readonly id: string
  /** Unix time in milliseconds. */
  readonly at: number
  /** `name` and `image`; the number of the `signal` of a kill; the `exitCode` of an end. */
  readonly attributes: Readonly<Record<string, string>>
}

interface Told {
  readonly Action: string
  readonly Actor: { readonly ID: string; readonly Attributes: Readonly<Record<string, string>> }
  readonly timeNano: number
}

const OF_CONTAINERS = encodeURIComponent(JSON.stringify({ type: ['container'] }))

/** Tells what has happened to containers since the engine has started, and what happens until it ends. */
export function followContainers(tell: (event: ContainerEvent) => void): void {
  const asked = request({ socketPath: SOCKET, path: `${API}/events?since=1&filters=${OF_CONTAINERS}` }, (response) => {
    const lines = createInterface({ input: response }).on('error', () => {}) // the engine has ended
    lines.on('line', (line) => {
      if (response.statusCode !== 200 || !line.endsWith('}')) return
      const { Action: action, Actor, timeNano } = JSON.parse(line) as Told
      tell({ action, id: Actor.ID, at: timeNano / 1e6, attributes: Actor.Attributes })
    })
  })
  asked.on('error', () => {}).end() // an engine that has failed is reported by its unit
}

/** Each once, although it is published on IPv4 and IPv6. */
export const portsIn = (ports: readonly number[]): readonly number[] => [...new Set(ports)].toSorted((a, b) => a - b)

function healthIn(status: string): Health {
  const [, word] = /\((?:health: )?(starting|healthy|unhealthy)\)$/.exec(status) ?? []
  return (word as Health | undefined) ?? 'none'
}

function ask(method: 'GET' | 'POST', path: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(ANSWERS_WITHIN_MS)
    const asked = request({ socketPath: SOCKET, method, path: API + path, signal }, (response) => {
      let text = ''
      response.setEncoding('utf8')
      response.on('data', (chunk: string) => (text += chunk))
      response.on('end', () => resolve(text))
      response.on('error', reject)
    })
    asked.on('error', reject)
    asked.end()
  })
}
