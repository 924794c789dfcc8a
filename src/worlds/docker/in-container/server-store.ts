// The store as the platform's own servers have it: through the proxies of their pod, and with writes that the harness can hold up.

import { once } from 'node:events'
import { LateWrites } from '../../../machine/late-writes.ts'
import type { Port } from '../../../runtime/host.ts'
import type { Kernel } from '../../../runtime/kernel.ts'
import { Endpoints } from '../../../store/endpoints.ts'
import type { ServerHost } from '../../world.ts'
import { EtcdStore } from '../etcd/etcd-store.ts'
import { type ServerPodConfig, WRITES_PORT } from './config.ts'
import { createServer } from '../http/node-http.ts'
import { tellSighting } from './sightings.ts'

/** Resolves once the harness can ask: `PUT` holds writes up, `DELETE` ends that, and each request is answered with a `WritesProbe`. */
export async function serverStore(
  host: ServerHost,
  kernel: Kernel,
  { members, callTimeoutMs, seed }: ServerPodConfig,
): Promise<Port> {
  const ports = new Map(members.map(({ machine, port }) => [machine, port]))
  const store = new EtcdStore({
    kernel,
    endpoints: new Endpoints([...ports.keys()]),
    urlOf: (member) => `http://127.0.0.1:${ports.get(member)}`,
    defaultWithinMs: callTimeoutMs,
    onRevision: tellSighting,
  })
  const writes = new LateWrites({ host, seed, callTimeoutMs, later: (ms, then) => void setTimeout(then, ms) })
  const control = createServer(({ method }, response) => {
    if (method === 'PUT' || method === 'DELETE') writes.holds = method === 'PUT'
    response.end(JSON.stringify(writes.probe()))
  })
  await once(control.listen(WRITES_PORT, '0.0.0.0'), 'listening')
  return writes.before(store.port)
}
