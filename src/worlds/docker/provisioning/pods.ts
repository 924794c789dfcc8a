// Creates the pods of a run. A pod is one machine: its `nic`, which is started here and holds the network, and the containers `os`
// and `etcd`, which are started when the machine gets power. Starting a nic takes half a second, so the others are created meanwhile.

import type Dockerode from 'dockerode'
import type { MachineId } from '../../../history/event.ts'
import { type MachineSpec, UPDATES_HOST } from '../../../machine/topology.ts'
import type { ServerHost } from '../../world.ts'
import type { LinkProxy } from '../machines/links.ts'
import { oneLine } from '../engine/errors.ts'
import { LOOPBACK, PortsOutOfReach, urlOf } from '../engine/port-host.ts'
import { NIC_API_PORT, UPDATES_DIRECT_PORT, UPDATES_LISTEN_PORT, UPDATES_PROXY_PORT } from '../in-container/config.ts'
import { Disk } from './disk.ts'
import { replaceMember } from './replace-member.ts'
import {
  containerName,
  engineVolumeName,
  etcdOptions,
  isMember,
  networkName,
  nicOptions,
  osOptions,
  type Plan,
  slotsVolume,
  volumeName,
} from './machine-options.ts'
import { createProxies, createServerProxy } from './proxies.ts'
import { createTheirs } from '../theirs/program.ts'
import type { TheirUpdates } from '../updates/theirs.ts'
import { inServerPod, serverNicOptions, updatesOptions } from './server-options.ts'
import type { Toxics } from '../machines/toxics.ts'

export interface Pod {
  readonly spec: MachineSpec
  readonly proxies: readonly LinkProxy[]
  readonly nic: Dockerode.Container
  readonly os: Dockerode.Container
  readonly etcd: Dockerode.Container | undefined
  readonly disk: Disk
  /** Replaces the member, which must have stopped, by an empty one. `etcd` is then the new container. */
  readonly replaceMember: () => Promise<void>
  /** Where a port of the pod is published on the host. */
  url(port: number): string
}

export interface UpdatesPod {
  /** The proxy through which machines reach the server. */
  readonly proxy: Toxics
  /** From the server to the members of the store. */
  readonly links: readonly LinkProxy[]
  readonly nic: Dockerode.Container
  /** The platform's own server, or the witness of somebody else's. */
  readonly server: Dockerode.Container
  /** Absent: the server is the platform's own. */
  readonly theirs: { readonly program: TheirUpdates; readonly container: Dockerode.Container } | undefined
  readonly url: (port: number) => string
}

export type Pods = ReadonlyMap<MachineId, Pod>

/** The network of a run, which all of its containers join. */
export async function createNetwork(docker: Dockerode, plan: Plan): Promise<void> {
  await docker.createNetwork({ Name: networkName(plan), Labels: { ...plan.labels } })
}

/** @throws the first failure, once all others have ended too, so that nothing is created afterwards */
export async function createPods(docker: Dockerode, plan: Plan): Promise<Pods> {
  const pods = await allOf(plan.topology.machines.map((spec) => createPod(docker, plan, spec)))
  return new Map(pods.map((pod) => [pod.spec.id, pod]))
}

/** The pod of one machine. */
export async function createPod(docker: Dockerode, plan: Plan, spec: MachineSpec): Promise<Pod> {
  const volumes = [
    { Name: volumeName(plan, spec.id), Labels: { ...plan.labels } },
    ...(spec.channel === undefined ? [] : [slotsVolume(plan, spec)]),
    ...(spec.fleet ? [{ Name: engineVolumeName(plan, spec.id), Labels: { ...plan.labels } }] : []),
  ]
  // Created explicitly: a volume that a mount creates has no label, so the sweep would not remove it.
  await allOf(volumes.map((options) => docker.createVolume(options)))
  const nic = await docker.createContainer(nicOptions(plan, spec))
  const [{ url, proxies }, os, etcd] = await allOf([
    startNic(nic, plan, spec),
    createOs(docker, plan, spec),
    isMember(spec) ? docker.createContainer(etcdOptions(plan, spec)) : undefined,
  ])
  const member = etcd && docker.getContainer(containerName(plan, spec.id, 'etcd')) // by its name, since it may be replaced
  const disk = new Disk(docker, plan, spec)
  return { spec, url, proxies, nic, os, etcd: member, disk, replaceMember: () => replaceMember(docker, plan, spec) }
}

async function createOs(docker: Dockerode, plan: Plan, spec: MachineSpec): Promise<Dockerode.Container> {
  const os = await docker.createContainer(osOptions(plan, spec))
  if (plan.programs?.locksmithd) await os.putArchive(plan.programs.locksmithd, { path: '/' })
  return os
}

/** The update server's pod: its proxy is ready, and the server is not started yet. */
export async function createUpdatesPod(docker: Dockerode, plan: Plan): Promise<UpdatesPod> {
  const nic = await docker.createContainer(
    serverNicOptions(plan, UPDATES_HOST, [UPDATES_PROXY_PORT, UPDATES_DIRECT_PORT]),
  )
  const program = plan.programs?.updates
  const [network, server, container] = await allOf([
    startServerNic(nic, plan, UPDATES_HOST, UPDATES_PROXY_PORT, UPDATES_LISTEN_PORT),
    docker.createContainer(updatesOptions(plan)),
    program && createTheirs(docker, program, inServerPod(plan, UPDATES_HOST, 'os'), plan.images.machine),
  ])
  return { ...network, nic, server, theirs: program && container && { program, container } }
}

/** With the server's links to the store, and the proxy at `port` through which machines reach it where it `listens`. */
export async function startServerNic(
  nic: Dockerode.Container,
  plan: Plan,
  host: ServerHost,
  port: number,
  listens: number,
): Promise<Pick<UpdatesPod, 'url' | 'proxy' | 'links'>> {
  const { url, proxies: links } = await startNic(nic, plan, { id: host, roles: [] })
  return { url, links, proxy: await createServerProxy(url(NIC_API_PORT), host, port, listens) }
}

async function startNic(
  nic: Dockerode.Container,
  plan: Plan,
  spec: Pick<MachineSpec, 'id' | 'roles'>,
): Promise<Pick<Pod, 'url' | 'proxies'>> {
  const url = await startedAt(nic, spec.id, plan)
  return { url, proxies: await createProxies(url(NIC_API_PORT), plan.topology, spec) }
}

/** Starts a container. Returns where its published ports are reached. @throws PortsOutOfReach */
export async function startedAt(
  nic: Dockerode.Container,
  name: string,
  { portHost = LOOPBACK }: Pick<Plan, 'portHost'>,
): Promise<(port: number) => string> {
  await nic.start().catch((error: unknown) => {
    const why = oneLine(error)
    throw /cannot assign requested address/.test(why) ? new PortsOutOfReach(why, error) : error
  })
  const { NetworkSettings } = await nic.inspect()
  return (port) => {
    const published = NetworkSettings.Ports[`${port}/tcp`]?.[0]
    if (!published) throw new Error(`port ${port} of ${name} is not published`)
    return urlOf(portHost, published.HostPort)
  }
}

/** Like Promise.all, but a failure is thrown only when all the others have ended too. */
export async function allOf<const T extends readonly unknown[]>(
  work: T,
): Promise<{ -readonly [I in keyof T]: Awaited<T[I]> }> {
  await Promise.allSettled(work)
  return Promise.all(work)
}
