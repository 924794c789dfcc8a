// The addresses of a run's pods. Apart from their types, which are public and must not bring those of the engine's client with them.

import { APP_PORT, ETCD_CLIENT_PORT, FLEET_API_PORT, UPDATES_DIRECT_PORT } from '../in-container/config.ts'
import { isMember } from '../provisioning/machine-options.ts'
import type { Pods } from '../provisioning/pods.ts'
import type { Addresses } from './addresses.ts'
import type { SupportPods } from './support-servers.ts'

export function addressesOf(pods: Pods, { updates, gateway }: Pick<SupportPods, 'updates' | 'gateway'>): Addresses {
  const machines = [...pods.values()].map((pod) => ({
    id: pod.spec.id,
    ...(isMember(pod.spec) && { etcd: pod.url(ETCD_CLIENT_PORT) }),
    ...(pod.spec.fleet && { fleet: pod.url(FLEET_API_PORT), app: pod.url(APP_PORT) }),
  }))
  return {
    machines,
    ...(updates && { updates: updates.pod.url(UPDATES_DIRECT_PORT) }),
    ...(gateway && { gateway: gateway.url }),
  }
}
