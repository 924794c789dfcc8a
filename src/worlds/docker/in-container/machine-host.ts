// The host of a machine's programs: their ports, and what answers them. The boot loader has one, and so has the release that it
// starts.

import { join } from 'node:path'
import { FLEET_SERVICE } from '../../../fleet/fleetd.ts'
import { PROCESS_PORT } from '../../../fleet/manager/processes.ts'
import type { Fact } from '../../../history/event.ts'
import { FLEETLOCK_PORT } from '../../../machine/fleetlock.ts'
import type { MachineContext } from '../../../machine/platform.ts'
import { FIRMWARE_PORT, type Firmware } from '../../../machine/firmware.ts'
import { losingPorts } from '../../../machine/lost-answers.ts'
import { RELEASE_PORT } from '../../../machine/release.ts'
import { countingPorts } from '../../../machine/repeated-calls.ts'
import { crash } from '../../../machine/supervisor.ts'
import { UPDATES_HOST } from '../../../machine/topology.ts'
import type { Host, Port } from '../../../runtime/host.ts'
import type { Kernel } from '../../../runtime/kernel.ts'
import { fail, ok, type Outcome } from '../../../runtime/operation.ts'
import { RandomStream } from '../../../runtime/random.ts'
import { WIRE_PORT } from '../../../runtime/wire.ts'
import { STORE_PORT } from '../../../store/contract.ts'
import { Endpoints } from '../../../store/endpoints.ts'
import { DISK_PORT, UPDATES_PORT } from '../../../updates/engine/ports.ts'
import { updatesPort } from '../updates/updates-port.ts'
import { HttpWire } from '../http/wire.ts'
import {
  CLOCK_FILE,
  WATCH_DELAY_FILE,
  CLOCK_SIGNAL,
  DISK,
  FLEET_API_PORT,
  HALT_STATUS,
  OFF_STATUS,
  OS_DISK,
  type PodConfig,
  REBOOT_STATUS,
  REFUSAL_FILE,
  RESET_STATUS,
  SLOT_TABLE_FILE,
  UPDATES_PROXY_PORT,
  WIRE_LISTEN_PORT,
} from './config.ts'
import { diskPort } from './disk-port.ts'
import { textOf } from './disk-files.ts'
import { fleetLockPort } from './fleetlock-port.ts'
import { openFleetHttpOnAll } from './fleet-http.ts'
import { LOCKSMITHD_PORT } from './locksmithd/daemon.ts'
import { locksmithdPort } from './locksmithd/port.ts'
import { lossesOn } from './losses.ts'
import { tellSighting } from './sightings.ts'
import type { SystemdHandle } from './systemd/start.ts'

export interface MachineHostOptions {
  readonly config: PodConfig
  readonly boot: number
  readonly kernel: Kernel
  readonly record: (fact: Fact) => void
  readonly release: Port
}

/** Loads only what the first events of a boot need, so that a boot starts quickly. */
export function machineHost({ config, boot, kernel, record, release }: MachineHostOptions): Host {
  const { spec, tuning, seed } = config
  const losses = lossesOn(DISK, record)
  const ports: Host['ports'] = {
    [STORE_PORT]: storePort(kernel, config),
    [WIRE_PORT]: new HttpWire({
      kernel,
      listen: { host: '0.0.0.0', port: WIRE_LISTEN_PORT },
      urlOf: (machine) => `http://${machine}:${WIRE_LISTEN_PORT}`,
      onFirstServed: {
        [FLEET_SERVICE]: (ask) => void openFleetHttpOnAll(ask, FLEET_API_PORT),
      },
    }).port,
    [FLEETLOCK_PORT]: fleetLockPort(tuning.callTimeoutMs),
    ...(config.locksmithd && { [LOCKSMITHD_PORT]: locksmithdPort({ config, record, losses }) }),
    [FIRMWARE_PORT]: (request) => process.exit(statusOf(request as Firmware)), // called through machine/reboot.ts alone
    ...(config.updates && { ...updating(config.updates), [RELEASE_PORT]: release }),
    ...(config.units && { [PROCESS_PORT]: (_, reply) => reply.answer(queued()) }), // real processes need no other answer from it
  }
  const host: Host = {
    name: spec.id,
    random: new RandomStream(seed, `os:${spec.id}.${boot}`),
    ports: countingPorts(spec.id, losingPorts(spec.id, ports, losses), { now: () => kernel.timers.now(), record }),
    record: (fact) => record(fact as Fact), // programs record facts only: see history/event.ts
    crashed: (program, error) => record(crash(program, error)),
    frozen: false,
  }
  const readClock = (): void => {
    host.skewMs = clockSkew()
  }
  process.on(CLOCK_SIGNAL, readClock) // before the first read, so that no change is missed
  readClock()
  return host
}

/** Reads the simulated hardware clock, which the harness sets. */
const clockSkew = (): number => Number(textOf(join(DISK, CLOCK_FILE)) ?? 0)

const watchDelayMs = (): number => Number(textOf(join(DISK, WATCH_DELAY_FILE)) ?? 0)

export interface ContextOptions extends Pick<MachineHostOptions, 'config' | 'boot' | 'kernel'> {
  readonly record: (fact: Fact, at?: number) => void
  readonly systemd: SystemdHandle | undefined
}

/** What the programs of a boot are told of their machine. */
export async function contextOf({ systemd, ...options }: ContextOptions): Promise<MachineContext> {
  const { config, boot } = options
  const { spec, tuning, startsAt, members } = config
  const units = systemd === undefined ? undefined : await import('./systemd/open.ts')
  return {
    ...{ spec, tuning, boot, startsAt },
    hasStore: members.length > 0,
    ...(units && systemd !== undefined && { openUnits: units.openUnits({ ...options, systemd }) }),
  }
}

/** Whether systemd accepts the start of a unit. The harness writes the file while the fault `refuse-starts` lasts. */
function queued(): Outcome<void> {
  const refusal = textOf(join(DISK, REFUSAL_FILE)) ?? ''
  return refusal === '' ? ok(undefined) : fail(refusal)
}

function statusOf(request: Firmware): number {
  switch (request) {
    case 'reboot':
      return REBOOT_STATUS
    case 'reset':
      return RESET_STATUS
    case 'halt':
      return HALT_STATUS
    case 'off':
      return OFF_STATUS
  }
}

const updating = ({ publicKey }: NonNullable<PodConfig['updates']>): Host['ports'] => ({
  [DISK_PORT]: diskPort({ root: OS_DISK, table: join(DISK, SLOT_TABLE_FILE), publicKey }),
  [UPDATES_PORT]: updatesPort(`http://${UPDATES_HOST}:${UPDATES_PROXY_PORT}`),
})

/** Loads the etcd client in the background: that takes longer than everything else, and a boot does not need it at first. */
function storePort(kernel: Kernel, { members, tuning, locksmithd }: PodConfig): Port {
  const ports = new Map(members.map(({ machine, port }) => [machine, port]))
  const loading = new Promise<void>((resolve) => setImmediate(resolve)).then(async () => {
    const { EtcdStore } = await import('../etcd/etcd-store.ts')
    const urlOf = (member: string): string => `http://127.0.0.1:${ports.get(member)}`
    const endpoints = new Endpoints([...ports.keys()])
    const { port } = new EtcdStore({
      kernel,
      endpoints,
      urlOf,
      defaultWithinMs: tuning.callTimeoutMs,
      watchDelayMs,
      onRevision: tellSighting,
    })
    if (!locksmithd) return void (loaded = port)
    const { withLockInV2 } = await import('../etcd/v2/lock-store.ts')
    loaded = withLockInV2(port, [...ports.keys()].map(urlOf), tuning.callTimeoutMs)
  })
  let loaded: Port | undefined
  return (request, reply) => {
    if (loaded) loaded(request, reply)
    else void loading.then(() => loaded?.(request, reply))
  }
}
