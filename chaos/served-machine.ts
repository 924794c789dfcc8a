// One machine with systemd and a Docker engine, alone in a run of its own. In place of its program runs port-server.mjs.

import { randomBytes } from 'node:crypto'
import { QUICK, QUICK_FLEET } from '../src/machine/tuning.ts'
import { STOP_TIMEOUT_MS } from '../src/worlds/contracts/unit-manager.ts'
import { runLabels } from '../src/worlds/docker/cleanup/run-labels.ts'
import { sweep } from '../src/worlds/docker/cleanup/sweep.ts'
import { findEngine } from '../src/worlds/docker/engine/find-engine.ts'
import { engineSocketOf } from '../src/worlds/docker/engine/socket.ts'
import { GatewayContainer } from '../src/worlds/docker/gateway/gateway-container.ts'
import { ensureImages } from '../src/worlds/docker/images/ensure-images.ts'
import { debianBase } from '../src/worlds/docker/images/node-base.ts'
import { osOptions, type Plan } from '../src/worlds/docker/provisioning/machine-options.ts'
import { createNetwork, createPod, type Pod } from '../src/worlds/docker/provisioning/pods.ts'
import { unitHostOf } from '../src/worlds/docker/provisioning/unit-host.ts'
import { newAuthority } from '../src/worlds/docker/registry/authority.ts'
import { portServer, ServedPort } from './served-port.ts'

export interface ServedMachine {
  readonly id: string
  /** An image that it can pull, with a shell and the usual tools. */
  readonly image: string
  readonly pod: Pod
  readonly served: ServedPort
  /** Resolves once it has power again, and its server answers. */
  readonly powerCut: () => Promise<void>
  readonly close: () => Promise<void>
}

/** @param serves its unit manager, or its command lines */
export async function servedMachine(serves: 'units' | 'commands'): Promise<ServedMachine> {
  const engine = await findEngine()
  const { docker } = engine
  const image = await debianBase(engine, { report: () => {}, installTool: async () => false })
  const runId = `seatrial-${process.pid}-${randomBytes(4).toString('hex')}`
  const epochMs = Date.now()
  const plan: Plan = {
    ...{ runId, labels: runLabels(runId), images: await ensureImages(engine), topology: { machines: [] } },
    ...{ tuning: { ...QUICK, fleet: { ...QUICK_FLEET, stopTimeoutMs: STOP_TIMEOUT_MS } }, seed: 1, epochMs },
    ...{ startsAt: epochMs, platform: undefined, publicKey: undefined, unitHost: await unitHostOf(docker) },
    gateway: { engineSocket: engineSocketOf(engine), authority: newAuthority() },
  }
  try {
    await createNetwork(docker, plan)
    if (plan.gateway) await (await GatewayContainer.start(docker, plan, plan.gateway)).ready()
    const spec = { id: 'm0', roles: [], group: '', strategy: 'off' as const, fleet: { metadata: {} } }
    const pod = await createPod(docker, plan, spec)
    const options = osOptions(plan, spec)
    const os = await portServer(docker, { ...options, name: `${options.name}-${serves}` }, [serves])
    let run = await os.start()
    const served = new ServedPort(serves, pod, os, epochMs)
    await served.up()
    return {
      ...{ id: spec.id, image, pod, served },
      async powerCut() {
        await os.kill('SIGKILL')
        await run.exited
        run = await os.start()
        await served.up()
      },
      async close() {
        served[Symbol.dispose]()
        await sweep(engine, { runId })
      },
    }
  } catch (error) {
    await sweep(engine, { runId })
    throw error
  }
}
