// `docker network`. An engine keeps which networks there are, and which containers are in them; no packet goes over one.

import { type FlagSet, flagSet } from '../../docker-flags.ts'
import { isPrinted, isUnknown } from '../programs/unknown.ts'
import type { Container } from './container.ts'
import type { Engine } from './engine.ts'
import { checkedFlags } from './flags.ts'
import { networkNotThere } from './named.ts'
import { pruneCommand } from './prune.ts'
import { type Command, exactlyOne, exactlyTwo, finish, finishEach, group, nothing } from './replies.ts'

const CREATE_FLAGS = flagSet(
  'aux-address config-from driver gateway ip-range ipam-driver ipam-opt label opt scope subnet',
  'attachable config-only ingress internal ipv4 ipv6',
  { d: 'driver', o: 'opt' },
)
const INSPECT_FLAGS = flagSet('format', 'verbose', { f: 'format', v: 'verbose' })
const CONNECT_FLAGS = flagSet('alias driver-opt gw-priority ip ip6 link link-local-ip')
const FORCE = flagSet('', 'force', { f: 'force' })

const create: Command = (client, args, command) => {
  const { rest, values } = checkedFlags(args, CREATE_FLAGS)
  const name = args.some(isUnknown) ? (rest.at(-1) ?? '') : exactlyOne(command, rest)
  const { networks } = client.engine
  if (networks.has(name)) return finish(client, `network with name ${name} already exists`)
  networks.add(name, values.get('label'))
  client.end(0)
}

const rm: Command = (client, args) => {
  const { on, rest } = checkedFlags(args, FORCE)
  const { networks } = client.engine
  finishEach(client, rest, (name) => {
    if (networks.predefined.includes(name)) return `${name} is a pre-defined network and cannot be removed`
    if (networks.isInUse(name)) return `error while removing network: network ${name} has active endpoints`
    return networks.remove(name) || on.has('force') || isPrinted(name) ? undefined : networkNotThere(name)
  })
}

const inspect: Command = (client, args) =>
  finishEach(client, checkedFlags(args, INSPECT_FLAGS).rest, (name) =>
    client.engine.networks.has(name) || isPrinted(name) ? undefined : networkNotThere(name),
  )

/** @param act returns the engine's error message */
const ofOneContainer =
  (flags: FlagSet, act: (container: Container, network: string, engine: Engine) => string | undefined): Command =>
  (client, args, command) => {
    const names = exactlyTwo(command, args, checkedFlags(args, flags).rest)
    if (names === undefined || names.some(isUnknown)) return client.end(0)
    const [network, name] = names
    const container = client.find(name)
    finish(client, container ? act(container, network, client.engine) : `No such container: ${name}`)
  }

/** Of a container that does not run it is only noted: the network has to be there at its start. */
function connect({ made, name, networks, state }: Container, network: string, engine: Engine): string | undefined {
  if (state === 'running') {
    if (!engine.networks.has(network)) return networkNotThere(network)
    if (/^(?:host$|container:)/.test(made.network)) {
      return 'container sharing network namespace with another container or host cannot be connected to any other network'
    }
    if (networks.has(network)) return `endpoint with name ${name} already exists in network ${network}`
  }
  networks.add(network)
  return undefined
}

const disconnect = ({ id, networks }: Container, network: string): string | undefined =>
  networks.delete(network) ? undefined : `container ${id} is not connected to network ${network}`

export const network = group({
  create,
  inspect,
  rm,
  remove: rm,
  connect: ofOneContainer(CONNECT_FLAGS, connect),
  disconnect: ofOneContainer(FORCE, disconnect),
  prune: pruneCommand('network'),
  ls: nothing,
  list: nothing,
})
