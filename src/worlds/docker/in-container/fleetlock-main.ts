// The first process of the FleetLock server's container: the server on real HTTP, in front of the run's etcd.

import { askerOf } from '../../../locksmith/fleetlock/protocol.ts'
import { inItsOrder } from '../../../locksmith/fleetlock/steady-first.ts'
import { OwnLockWrites } from '../../../machine/own-lock-writes.ts'
import { crash } from '../../../machine/supervisor.ts'
import { FLEETLOCK_HOST } from '../../../machine/topology.ts'
import { liveRunner } from '../../../runtime/live.ts'
import type { Fact } from '../../../history/event.ts'
import { openFleetLock } from '../http/fleetlock.ts'
import { countBoot } from './boot-count.ts'
import { CONFIG_VARIABLE, FLEETLOCK_LISTEN_PORT, type FleetLockPodConfig } from './config.ts'
import { platformOf } from './platform.ts'
import { serverStore } from './server-store.ts'
import { stdoutSource } from './stdout.ts'

/** Its container keeps them when it is killed and starts anew. */
const OWN_FILES = '/var/tmp'

export async function main(): Promise<void> {
  process.on('SIGTERM', () => process.exit(0))

  const told = JSON.parse(process.env[CONFIG_VARIABLE] ?? 'null') as FleetLockPodConfig
  const { config, seed, epochMs, platform } = told
  const { kernel } = liveRunner(epochMs)
  const { record } = stdoutSource(`${FLEETLOCK_HOST}.${countBoot(OWN_FILES)}`, epochMs)
  const { answerFleetLock } = await platformOf(platform)
  const writes = new OwnLockWrites()
  await openFleetLock({
    kernel,
    store: await serverStore(FLEETLOCK_HOST, kernel, told),
    config,
    answer: inItsOrder(answerFleetLock, (request) => writes.in(answerFleetLock(request, config), askerOf(request))),
    listen: { host: '0.0.0.0', port: FLEETLOCK_LISTEN_PORT },
    seed,
    record: (fact) => record(fact as Fact), // the server records facts only: see history/event.ts
    onCrash: (error) => record(crash('answer', error)),
  })
}
