// The pod of the FleetLock server: a nic through which machines reach it and it reaches the store, and the server itself, the
// platform's own or somebody else's. Beside the latter there is a witness, through which its requests and answers go.

import type { ContainerCreateOptions } from 'dockerode'
import type Dockerode from 'dockerode'
import { fleetLockConfig } from '../../../machine/fleetlock.ts'
import { FLEETLOCK_HOST } from '../../../machine/topology.ts'
import {
  FLEETLOCK_LISTEN_PORT,
  FLEETLOCK_PROXY_PORT,
  type FleetLockPodConfig,
  type WitnessPodConfig,
} from '../in-container/config.ts'
import type { LinkProxy } from '../machines/links.ts'
import type { Plan } from '../provisioning/machine-options.ts'
import { allOf, startServerNic } from '../provisioning/pods.ts'
import { inServerPod, ofMachine, serverConfig, serverNicOptions } from '../provisioning/server-options.ts'
import { createTheirs } from '../theirs/program.ts'
import type { TheirFleetLock } from './theirs.ts'
import type { Toxics } from '../machines/toxics.ts'

export interface LockServerPod {
  readonly nic: Dockerode.Container
  readonly server: Dockerode.Container
  /** Absent: the server is the platform's own. */
  readonly theirs: { readonly program: TheirFleetLock; readonly witness: Dockerode.Container } | undefined
  /** The proxy through which machines reach the server. */
  readonly proxy: Toxics
  /** From the server to the members of the store. */
  readonly links: readonly LinkProxy[]
  readonly url: (port: number) => string
}

/** Its proxies are ready, and nothing else is started yet. */
export async function createLockServerPod(docker: Dockerode, plan: Plan): Promise<LockServerPod> {
  const nic = await docker.createContainer(serverNicOptions(plan, FLEETLOCK_HOST, [FLEETLOCK_PROXY_PORT]))
  const program = plan.programs?.fleetlock
  const [network, server, witness] = await allOf([
    startServerNic(nic, plan, FLEETLOCK_HOST, FLEETLOCK_PROXY_PORT, FLEETLOCK_LISTEN_PORT),
    program
      ? createTheirs(docker, program, inServerPod(plan, FLEETLOCK_HOST, 'os'), plan.images.machine)
      : docker.createContainer(ownOptions(plan)),
    program && docker.createContainer(witnessOptions(plan, program)),
  ])
  return { ...network, nic, server, theirs: program && witness && { program, witness } }
}

function ownOptions(plan: Plan): ContainerCreateOptions {
  const config: FleetLockPodConfig = { ...serverConfig(plan), config: fleetLockConfig(plan.topology, plan.tuning) }
  return ofMachine(plan, inServerPod(plan, FLEETLOCK_HOST, 'os'), 'fleetlock', config)
}

function witnessOptions(plan: Plan, { called, port, slots }: TheirFleetLock): ContainerCreateOptions {
  const config: WitnessPodConfig = { epochMs: plan.epochMs, program: called, port, slots }
  return ofMachine(plan, inServerPod(plan, FLEETLOCK_HOST, 'witness'), 'fleetlock-witness', config)
}
