// Probes: short requests that check whether a fault has taken effect. Each has a new connection. A target that is not running
// is `down`, not `silent`: it would not answer without the fault either.

import { CONTROL } from '../../../machine/control.ts'
import { MemberChannel } from '../etcd/member-channel.ts'
import { perform } from '../etcd/perform.ts'
import type { DockerMachine } from '../machines/machine.ts'
import { ETCD_CLIENT_PORT, WIRE_LISTEN_PORT } from '../in-container/config.ts'
import type { Pod } from '../provisioning/pods.ts'
import type { Probe } from '../../world.ts'

/** How long a probe waits for an answer, in milliseconds. */
const PROBE_MS = 400

export interface ProbeTarget {
  readonly pod: Pod
  readonly machine: DockerMachine
}

/** Whoever has links to the store: a machine, or a server beside them. */
export interface Near {
  readonly pod: Pick<Pod, 'url'>
  readonly machine: Pick<DockerMachine, 'running'>
}

/** Does the machine's own program answer? */
export async function probeMachine({ pod, machine }: ProbeTarget): Promise<Probe> {
  if (!machine.running) return 'down'
  if (await ping(pod.url(WIRE_LISTEN_PORT))) return 'answers'
  return machine.running ? 'silent' : 'down'
}

/** Does the member answer on a path that no fault cuts? If only the member is down or paused, it is `silent`. */
export async function probeMember({ pod, machine }: ProbeTarget): Promise<Probe> {
  if (!machine.running) return 'down'
  if (await serves(pod.url(ETCD_CLIENT_PORT))) return 'answers'
  return machine.running ? 'silent' : 'down'
}

/** Does the member answer through the machine's own proxy, at this port? */
export const probeLink = (near: Near, far: ProbeTarget, port: number): Promise<Probe> =>
  through(near, far, serves(near.pod.url(port)))

/** How long the member takes to answer through the machine's own proxy, at this port; undefined: too long. */
export async function timeLink({ pod }: ProbeTarget, port: number, withinMs: number): Promise<number | undefined> {
  const from = performance.now()
  return (await speaks(pod.url(port), withinMs)) ? performance.now() - from : undefined
}

/** Does the member answer through the proxy that the machine's own member uses, at this port? */
export const probePeers = (near: ProbeTarget, far: ProbeTarget, port: number): Promise<Probe> =>
  through(near, far, speaks(near.pod.url(port)))

async function through(near: Near, far: ProbeTarget, answered: Promise<boolean>): Promise<Probe> {
  if (await answered) return 'answers'
  // the proxies of a machine without power are blocked anyway, so this proves nothing about a cut
  if (!near.machine.running || (await probeMember(far)) !== 'answers') return 'down'
  return 'silent'
}

/** Etcd tells everybody its version. */
async function speaks(url: string, withinMs = PROBE_MS): Promise<boolean> {
  try {
    const answer = await fetch(`${url}/version`, {
      headers: { connection: 'close' },
      signal: AbortSignal.timeout(withinMs),
    })
    await answer.text()
    return answer.ok
  } catch {
    return false
  }
}

async function ping(url: string): Promise<boolean> {
  try {
    const answer = await fetch(`${url}/${CONTROL}`, {
      method: 'POST',
      body: '"ping"',
      headers: { connection: 'close' },
      signal: AbortSignal.timeout(PROBE_MS),
    })
    return answer.ok && (await answer.json()) === 'pong'
  } catch {
    return false
  }
}

/** Whether it answers a serializable read, for which it needs no other member. */
async function serves(url: string): Promise<boolean> {
  const channel = new MemberChannel(url)
  const signal = AbortSignal.timeout(PROBE_MS)
  try {
    const via = channel.calls(signal)
    const read = perform(
      { kind: 'range', key: 'health', serializable: true },
      { via, signal, deadline: Date.now() + PROBE_MS },
    )
    return (await read).kind === 'ok'
  } catch {
    return false
  } finally {
    channel.close()
  }
}
