// The first process of the update server's container: the update service on real HTTP, in front of the run's etcd, and the payloads.
// Machines use one port, through a proxy. The harness uses another one, on which it also uploads payloads and can corrupt them.

import type { Fact } from '../../../history/event.ts'
import { crash } from '../../../machine/supervisor.ts'
import { UPDATES_HOST } from '../../../machine/topology.ts'
import { serviceOnTrial } from '../../../machine/updates.ts'
import { liveRunner } from '../../../runtime/live.ts'
import { PayloadFiles } from '../updates/payload-files.ts'
import { openUpdates } from '../http/updates.ts'
import { CONFIG_VARIABLE, UPDATES_DIRECT_PORT, UPDATES_LISTEN_PORT, type UpdatesPodConfig } from './config.ts'
import { forTheHarness } from './payload-control.ts'
import { platformOf } from './platform.ts'
import { serverStore } from './server-store.ts'
import { stdoutSource } from './stdout.ts'

export async function main(): Promise<void> {
  process.on('SIGTERM', () => process.exit(0))

  const told = JSON.parse(process.env[CONFIG_VARIABLE] ?? 'null') as UpdatesPodConfig
  const { seed, epochMs, startsAt, platform } = told
  const { kernel } = liveRunner(epochMs)
  const { record } = stdoutSource(`${UPDATES_HOST}.1`, epochMs)
  const payloads = new PayloadFiles('/var/lib/payloads')
  const onTrial = await platformOf(platform)
  const common = {
    kernel,
    store: await serverStore(UPDATES_HOST, kernel, told),
    service: serviceOnTrial(onTrial, startsAt),
    seed,
    record: (fact: object) => record(fact as Fact), // the server records facts only: see history/event.ts
    onCrash: (error: unknown) => record(crash('answer', error)),
  }
  await openUpdates({
    ...common,
    listen: { host: '127.0.0.1', port: UPDATES_LISTEN_PORT },
    serveOther: (request, response) => payloads.serve(request, response, false),
  })
  await openUpdates({
    ...common,
    listen: { host: '0.0.0.0', port: UPDATES_DIRECT_PORT },
    serveOther: (request, response) =>
      payloads.serve(request, response, true) || forTheHarness(payloads, request, response),
  })
}
