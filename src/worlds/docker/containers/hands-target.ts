// What the engine says of a container that something is to be done to, and why some things are not done to some.

import type Dockerode from 'dockerode'
import { CannotDo, type Target } from '../../../containers/contract.ts'
import { BESIDE_LABEL } from '../cleanup/run-labels.ts'
import { statusOf } from '../engine/errors.ts'

export type Inspected = Dockerode.ContainerInspectInfo

/** @returns undefined: there is no such container any more */
export async function look(docker: Dockerode, { id }: Pick<Target, 'id'>): Promise<Inspected | undefined> {
  try {
    return await docker.getContainer(id).inspect()
  } catch (error) {
    if (statusOf(error) === 404) return undefined
    throw error
  }
}

/** To the engine one is running too that has ended, and waits to be started again by its restart policy. */
export const runs = ({ State }: Inspected): boolean => State.Running && !State.Restarting

/** @throws CannotDo when it does not run */
export async function lookAtRunning(docker: Dockerode, target: Target): Promise<Inspected> {
  const found = await look(docker, target)
  if (!found) throw new CannotDo(`${target.service} is gone: its container was removed`)
  if (!found.State.Running) throw new CannotDo(`${target.service} does not run`)
  if (!runs(found)) throw new CannotDo(`${target.service} has ended, and Docker has not started it again yet`)
  return found
}

/** It has ended by itself between the look at it and the fault. */
export class JustEnded extends CannotDo {
  constructor({ service }: Target) {
    super(`${service} has ended just as the fault began`)
  }
}

/** Whether it has ended since it was found running. It may run again by now. */
export async function hasEndedSince(docker: Dockerode, { Id: id, State }: Inspected): Promise<boolean> {
  const now = await look(docker, { id })
  return !now || !runs(now) || now.State.StartedAt !== State.StartedAt
}

/** Its addresses in the networks of the engine. */
export const addressesOf = ({ NetworkSettings: { Networks } }: Inspected): readonly string[] =>
  Object.values(Networks).flatMap(({ IPAddress: v4, GlobalIPv6Address: v6 }) => [v4, v6].filter(Boolean))

/** @throws CannotDo when this container has no network of its own */
export function refuseSharedNetwork({ service }: Target, { HostConfig }: Inspected): void {
  const mode = HostConfig.NetworkMode ?? ''
  if (mode === 'host') {
    throw new CannotDo(`${service} uses the network of its host, where the fault would reach everything else`)
  }
  if (mode === 'none') throw new CannotDo(`${service} has no network`)
  if (mode.startsWith('container:')) {
    throw new CannotDo(`${service} uses the network of another container: name that one, and both have the fault`)
  }
}

/** Who replaces containers that stop, by the labels that they carry. */
const KEEPERS = { 'com.docker.swarm.task.id': 'Swarm', 'io.kubernetes.pod.uid': 'Kubernetes' }

/**
 * Stopping a container must leave it as it was once it is started again.
 * @throws CannotDo where it would not
 */
export async function refuseToStop(docker: Dockerode, { service }: Target, found: Inspected): Promise<void> {
  if (found.HostConfig.AutoRemove === true) {
    throw new CannotDo(`${service} was started with --rm, so Docker would remove it: start it without`)
  }
  for (const [label, keeper] of Object.entries(KEEPERS)) {
    if (label in (found.Config.Labels ?? {}))
      throw new CannotDo(`${service} belongs to ${keeper}, which would replace it`)
  }
  const port = chosenPort(found)
  if (port !== undefined) {
    throw new CannotDo(
      `${service} would lose port ${port} of the host, since Docker chooses one at each start: publish it at a fixed one`,
    )
  }
  await refuseGuests(docker, service, found)
}

/** A port of the host that it has and has not asked for by its number, as with `-p 80`, `-P` or a range to choose from. */
function chosenPort({ HostConfig, NetworkSettings }: Inspected): string | undefined {
  const fixed = hostPortsOf(HostConfig.PortBindings as Bindings).map(Number)
  return hostPortsOf(NetworkSettings.Ports).find((port) => !fixed.includes(Number(port)))
}

type Bindings = Readonly<Record<string, readonly { readonly HostPort: string }[] | null>> | null | undefined

const hostPortsOf = (bindings: Bindings): readonly string[] =>
  Object.values(bindings ?? {}).flatMap((each) => (each ?? []).map(({ HostPort }) => HostPort))

/** @throws CannotDo when another container lives in a namespace of this one, which ends with it */
async function refuseGuests(docker: Dockerode, service: string, { Id }: Inspected): Promise<void> {
  const theirs = (await docker.listContainers()).filter(({ Labels }) => !(BESIDE_LABEL in Labels))
  // the list tells only of networks
  const others = await Promise.all(theirs.map(({ Id: id }) => look(docker, { id })))
  const joined = `container:${Id}`
  for (const { Name, HostConfig } of others.filter((other) => other !== undefined)) {
    const name = Name.slice(1)
    if (HostConfig.NetworkMode === joined)
      throw new CannotDo(`${name} uses the network of ${service}, and would be without one after its restart`)
    if (HostConfig.PidMode === joined)
      throw new CannotDo(`${name} shares the processes of ${service}, and would be killed with it`)
    if (HostConfig.IpcMode === joined)
      throw new CannotDo(`${name} shares the memory (IPC) of ${service}, and would not after its restart`)
  }
}
