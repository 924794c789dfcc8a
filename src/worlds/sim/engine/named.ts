// `docker network` and `docker volume`: of either an engine keeps the names.

import { isPrinted } from '../programs/unknown.ts'
import type { DockerClient } from './client.ts'
import { finish, flagsOf } from './replies.ts'

export function network(client: DockerClient, args: readonly string[]): void {
  const { rest } = flagsOf('network', args)
  const { networks, containers } = client.engine
  const name = rest.at(-1) ?? ''
  const isThere = networks.has(name)
  const absent = isThere ? undefined : `network ${name} not found`
  switch (rest[0]) {
    case 'create':
      networks.add(name)
      return finish(client, isThere ? `network with name ${name} already exists` : undefined)
    case 'rm':
      if (containers.some(({ made, state }) => made.network === name && state === 'running')) {
        return finish(client, `error while removing network: network ${name} has active endpoints`)
      }
      networks.delete(name)
      return finish(client, absent)
    case 'inspect':
      return finish(client, absent)
    default:
      return client.end(0)
  }
}

export function volume(client: DockerClient, args: readonly string[]): void {
  const { on, rest, values } = flagsOf(`volume ${args[0]}`, args)
  const { volumes } = client.engine
  const [what, name = values.get('name')?.at(-1)] = rest
  if (name === undefined) return client.end(0)
  const isMissed = !isPrinted(name) && (what === 'inspect' || (what === 'rm' && !on.has('force'))) && !volumes.has(name)
  if (what === 'create') volumes.add(name)
  if (what === 'rm') volumes.delete(name)
  finish(client, isMissed ? `No such volume: ${name}` : undefined)
}
