// What the harness and the programs inside its containers must agree on: the configuration that each program gets, its exit
// statuses, files and ports. Start here for the network of a machine.

import type { MachineId } from '../../../history/event.ts'
import type { FleetLockConfig } from '../../../locksmith/fleetlock/server.ts'
import type { AppSpecs } from '../../../machine/app-spec.ts'
import type { MachineSpec } from '../../../machine/topology.ts'
import type { Tuning } from '../../../machine/tuning.ts'
import type { Authority } from '../registry/authority.ts'

/** The environment variable that carries a PodConfig as JSON. */
export const CONFIG_VARIABLE = 'SEATRIAL_MACHINE'

/**
 * The exit statuses of a machine's program: it reboots; its watchdog or its boot loader resets it; it has nothing that it
 * could boot; it was shut down. Any other is a bug.
 */
export const REBOOT_STATUS = 82
export const RESET_STATUS = 83
export const HALT_STATUS = 84
export const OFF_STATUS = 86

/** Where the machine's disk is mounted, in the os as in the etcd container. */
export const DISK = '/disk'

/** Where the image has the package. */
export const PACKAGE = '/opt/seatrial'

/** Where a locksmithd under trial is, as on Flatcar. It goes by its name. */
export const LOCKSMITHD = '/usr/lib/locksmith/locksmithd'

/**
 * Where a machine with slots keeps them, with all that updates need, on a file system of its own that can be full. Below
 * the package, so that what runs from a slot finds the image's node_modules.
 */
export const OS_DISK = `${PACKAGE}/os`

/** The file on the disk that says what each slot is worth, as a boot loader has it in a partition table. */
export const SLOT_TABLE_FILE = 'slots'

/** The file on the disk that simulates the hardware clock: by how many milliseconds it is ahead. */
export const CLOCK_FILE = 'clock'
/** By how many milliseconds the machine's watches hear late; not there: by none. */
export const WATCH_DELAY_FILE = 'watch-delay'

/** The file on the disk that says why the unit manager starts no units; empty or not there: it starts them. */
export const REFUSAL_FILE = 'starts-refused'

/** The signal that tells a machine's program that its clock was set. */
export const CLOCK_SIGNAL = 'SIGUSR2'

/** Where the machine's own services listen. */
export const WIRE_LISTEN_PORT = 7070

/** Where a machine with fleet serves fleet's API over plain HTTP, and where the app of its units is reached. */
export const FLEET_API_PORT = 49_153
export const APP_PORT = 8080

/** Where the machine's own Docker engine keeps its images and containers, on a volume that outlives boots. */
export const ENGINE_DATA = '/var/lib/docker'

/**
 * Where machines reach the FleetLock server, through a proxy that can slow it down; and where it listens behind that, or, where it
 * is somebody else's, a witness. Ports that nobody else's server is likely to want.
 */
export const FLEETLOCK_PROXY_PORT = 23_700
export const FLEETLOCK_LISTEN_PORT = 23_701

/** Where the platform's own servers are told to hold up their writes. */
export const WRITES_PORT = 23_702

/** The exit status of `disk probe` when the disk is full. */
export const DISK_FULL_STATUS = 85

/** Where machines reach the update server, through a proxy that can be impaired; and where it listens behind that. */
export const UPDATES_PROXY_PORT = 8080
export const UPDATES_LISTEN_PORT = 8081

/** Where the harness and operators reach it, past every impairment. */
export const UPDATES_DIRECT_PORT = 8082

/** Where the gateway takes connections from the host, and where it is the HTTP proxy of the machines' engines. */
export const GATEWAY_PORT = 4916
export const REGISTRY_PORT = 5000

/** Where the gateway has the socket of the host's engine. */
export const ENGINE_SOCKET = '/run/seatrial/docker.sock'

/** Where the gateway caches image layers. */
export const IMAGE_STORE = '/var/lib/images'

/** Where etcd listens, for clients and for its peers. */
export const ETCD_CLIENT_PORT = 2379
export const ETCD_PEER_PORT = 2380

/** Where Toxiproxy's API listens. */
export const NIC_API_PORT = 8474

/** The port of a machine's own proxy to the etcd member on the topology's n-th machine, for clients. */
export const clientProxyPort = (n: number): number => 23_900 + n
/** The same for peers. */
export const peerProxyPort = (n: number): number => 23_800 + n

/** A file of the platform under trial that the image does not have. */
export interface PlatformFile {
  readonly path: string
  readonly content: string
}

export interface PodPlatform {
  /** The module in the container whose default export is the platform. */
  readonly entry: string
  readonly files: readonly PlatformFile[]
  /** A second path of the package, for files outside of it that import from it by a relative path. */
  readonly packageAt?: string
}

/** The configuration of a machine that runs units. */
export interface UnitsConfig {
  /** What is known of the apps in them: see `Setting`. */
  readonly apps: AppSpecs
  /** From where the machine's engine pulls images; absent: from their registries. */
  readonly pulls?: PullsConfig
}

export interface PullsConfig {
  /** The proxy that answers in place of every registry, and the certificate that the engine must trust. */
  readonly proxy: string
  readonly certificate: string
}

export interface PodConfig {
  readonly spec: MachineSpec
  readonly tuning: Tuning
  readonly seed: number
  /** When the run began, Unix time in milliseconds. */
  readonly epochMs: number
  /** The run's own date at its start, Unix time in milliseconds. It is not today's, so that reboot windows behave the same. */
  readonly startsAt: number
  /** The members of the store, the preferred first. */
  readonly members: readonly { readonly machine: MachineId; readonly port: number }[]
  /** Absent: the machine does not update itself. */
  readonly updates?: { readonly publicKey: string }
  /** Absent: the machine runs no fleet. */
  readonly units?: UnitsConfig
  /** Absent: the reference. */
  readonly platform?: PodPlatform
  /** The machine has a locksmithd, and it takes the place of the platform's lock daemon. */
  readonly locksmithd?: true
}

/** What the container of each of the platform's own servers is told, in the same variable. */
export interface ServerPodConfig extends Pick<PodConfig, 'members' | 'seed' | 'epochMs' | 'platform'> {
  readonly callTimeoutMs: number
}

export interface UpdatesPodConfig extends ServerPodConfig {
  readonly startsAt: number
}

export interface FleetLockPodConfig extends ServerPodConfig {
  readonly config: FleetLockConfig
}

/** What the gateway's container is told, in the same variable. */
export interface GatewayPodConfig {
  readonly machines: readonly MachineId[]
  /** Machines' engines trust it. */
  readonly authority: Authority
}

/** What the witness is told, in the same variable, that stands between machines and somebody else's FleetLock server. */
export interface WitnessPodConfig {
  readonly epochMs: number
  /** What the server is called in the history. */
  readonly program: string
  readonly slots: number
  /** Where the server listens, in the same network namespace. */
  readonly port: number
}

/** What the witness of somebody else's update server is told, in the same variable. It has the payloads too. */
export type UpdatesWitnessPodConfig = Omit<WitnessPodConfig, 'slots'>
