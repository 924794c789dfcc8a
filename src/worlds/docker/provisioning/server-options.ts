// With which options the servers beside the machines are created. Each is behind a Toxiproxy of its own, so that machines' connections
// to it can be impaired, and its own to the store.

import type { ContainerCreateOptions } from 'dockerode'
import { UPDATES_HOST } from '../../../machine/topology.ts'
import type { ServerHost } from '../../world.ts'
import {
  clientProxyPort,
  CONFIG_VARIABLE,
  NIC_API_PORT,
  type ServerPodConfig,
  type UpdatesPodConfig,
  type UpdatesWitnessPodConfig,
  WRITES_PORT,
} from '../in-container/config.ts'
import { containerName, LOGGED, membersIn, type Plan, nicContainer } from './machine-options.ts'

/** @param ports those that this server has beyond what each has */
export function serverNicOptions(plan: Plan, host: ServerHost, ports: readonly number[]): ContainerCreateOptions {
  const members = serverConfig(plan).members.map(({ port }) => port)
  return nicContainer(plan, host, [NIC_API_PORT, WRITES_PORT, ...ports, ...members])
}

export const serverConfig = ({ topology, tuning, seed, epochMs, platform }: Plan): ServerPodConfig => ({
  members: membersIn(topology).map(({ machine, n }) => ({ machine, port: clientProxyPort(n) })),
  callTimeoutMs: tuning.callTimeoutMs,
  seed,
  epochMs,
  ...(platform === undefined ? {} : { platform }),
})

/** The platform's own update server, or the witness of somebody else's. */
export function updatesOptions(plan: Plan): ContainerCreateOptions {
  const { epochMs, startsAt, programs } = plan
  if (programs?.updates) {
    const { called: program, port } = programs.updates
    const config: UpdatesWitnessPodConfig = { epochMs, program, port }
    return ofMachine(plan, inServerPod(plan, UPDATES_HOST, 'witness'), 'updates-witness', config)
  }
  const config: UpdatesPodConfig = { ...serverConfig(plan), startsAt }
  return ofMachine(plan, inServerPod(plan, UPDATES_HOST, 'os'), 'updates', config)
}

/** A program of the machine's image. */
export const ofMachine = (
  plan: Plan,
  where: ContainerCreateOptions,
  program: string,
  config: object,
): ContainerCreateOptions => ({
  ...where,
  Image: plan.images.machine,
  Cmd: [program],
  Env: [`${CONFIG_VARIABLE}=${JSON.stringify(config)}`],
})

/** Where a server is, or its witness. */
export const inServerPod = (plan: Plan, host: ServerHost, part: 'os' | 'witness'): ContainerCreateOptions => ({
  name: containerName(plan, host, part),
  Labels: { ...plan.labels },
  HostConfig: { ...LOGGED, NetworkMode: `container:${containerName(plan, host, 'nic')}` },
})
