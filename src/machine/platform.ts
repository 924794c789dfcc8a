// The platform on trial: a record of program factories. The reference implementation is the default; a variant replaces one
// piece, and a user's own implementation is a variant too.

import type { FleetHandle, FleetPieces } from '../fleet/fleetd.ts'
import type { OpenManager } from '../fleet/manager/manager.ts'
import type { SlotName } from '../history/event.ts'
import type { Notice, Soak } from '../locksmith/daemon.ts'
import type { FleetLockReply, FleetLockRequest } from '../locksmith/fleetlock/protocol.ts'
import type { FleetLockConfig } from '../locksmith/fleetlock/server.ts'
import type { InFlightRequests } from '../locksmith/fleetlock/in-flight.ts'
import type { Mailbox } from '../runtime/mailbox.ts'
import type { Program } from '../runtime/operation.ts'
import type { NextBoot, SlotTable } from '../updates/boot/slots.ts'
import type { EngineHandle } from '../updates/engine/handle.ts'
import type { SlotContent } from '../updates/engine/ports.ts'
import type { OmahaServiceConfig } from '../updates/server/omaha-service.ts'
import type { UpdateService } from '../updates/server/service.ts'
import type { Init } from './init.ts'
import type { MachineSpec } from './topology.ts'
import type { Tuning } from './tuning.ts'

/** What a piece of the platform is told about the machine that it runs on. */
export interface MachineContext {
  readonly spec: MachineSpec
  readonly tuning: Tuning
  /** This boot's number on this machine, from 1. */
  readonly boot: number
  /** What the calendar showed when the run began, Unix time in milliseconds. */
  readonly startsAt: number
  /** The cluster has a store: some machine runs an etcd member. */
  readonly hasStore: boolean
  /** Where the machine asks for updates; absent: the cluster's own server. */
  readonly server?: string | undefined
  /** What runs; absent where the machine does not update itself. */
  readonly os?: RunningOs | undefined
  /** In which groups this boot has soaked. */
  readonly soak?: Soak | undefined
  /** What its lock daemon has told a FleetLock server. */
  readonly underway?: InFlightRequests | undefined
  /**
   * When a machine that reported steady to its FleetLock server at this time has to do so again, in milliseconds since the run began.
   * The time may move to later. Absent: after `reconcileMs`.
   */
  readonly nextReport?: ((reportedAt: number) => () => number) | undefined
  /** Takes the machine down; absent: nothing runs on it that would have to be stopped first. */
  readonly init?: Init | undefined
  /** Its fleet daemon; absent where it runs none. */
  readonly fleet?: FleetHandle | undefined
  /** What runs its units: its own systemd, or a model of one; absent where it runs no fleet. */
  readonly openUnits?: OpenManager | undefined
}

/** A release in its slot. */
export interface RunningOs extends SlotContent {
  readonly slot: SlotName
}

/** The programs of a machine that can crash by themselves, and are started again. */
export const DAEMONS = ['lock daemon', 'update engine', 'fleet'] as const
export type Daemon = (typeof DAEMONS)[number]

export interface LockDaemon {
  (context: MachineContext, notices: Mailbox<Notice>): Program<void>
  /** It knows of machines that soak, or come after others. Hunts draw such clusters for no other one. */
  readonly keepsTurns?: true | undefined
}

/** Says of a lock daemon that it knows of machines that soak, or come after others. */
export const keepingTurns = (daemon: LockDaemon): LockDaemon => Object.assign(daemon, { keepsTurns: true } as const)

export interface Platform {
  readonly name: string
  /** The boot loader's choice. In containers it stays as it is through all releases, as a boot loader does. */
  readonly chooseSlot: (table: SlotTable) => NextBoot
  /**
   * Returns when this boot has proved itself, and its slot is marked good. A release that does not become healthy in time
   * is reset (`watchdog.ts`).
   */
  readonly proveBoot: (context: MachineContext) => Program<void>
  /**
   * Runs from the start of each boot for as long as it lasts: gives back a slot that is still held, waits until a
   * reboot is wanted, takes the lock and reboots (`reboot.ts`). If it throws it is started again.
   */
  readonly lockDaemon: LockDaemon
  /**
   * Runs on a machine that updates itself, from when its boot is good: asks, downloads, verifies, writes the passive slot
   * and says that a reboot is needed. If it throws it is started again.
   */
  readonly updateEngine: (context: MachineContext, handle: EngineHandle) => Program<void>
  /** What the fleet daemon of a machine is made of; the daemon itself is `fleet/fleetd.ts`. */
  readonly fleet: FleetPieces
  /** Makes the update server, which runs where a machine has a channel. Its state is in the store. */
  readonly openUpdates: (config: OmahaServiceConfig) => UpdateService
  /** Answers one request to the FleetLock server, which runs where a machine has the strategy `fleetlock`. */
  readonly answerFleetLock: (request: FleetLockRequest, config: FleetLockConfig) => Program<FleetLockReply>
  /** Other people's programs that take the place of pieces. Only containers can run them; absent: none. */
  readonly programs?: RealPrograms | undefined
}

export interface RealPrograms {
  /** A locksmithd, in place of `lockDaemon`: the path of the program for Linux, seen from the platform's module. */
  readonly locksmithd?: string | undefined
  /** The release of etcd, such as `3.5.37`; absent: the one that seatrial has tried. */
  readonly etcd?: string | undefined
  /**
   * A FleetLock server, in place of `answerFleetLock`.
   * @param store the URLs under which it reaches the members of the store, each over a link of its own
   */
  readonly fleetlock?: ((store: readonly string[]) => FleetLockProgram) | undefined
  /** An update server, in place of `openUpdates`. */
  readonly updates?: UpdatesProgram | undefined
}

/** How to start a server in a container: from an image, or from a program on this machine, or from one in the other. */
export interface ServerProgram {
  /** Absent: a Debian with Node. */
  readonly image?: string | undefined
  /** The path of a program for Linux, or of a script that says with `#!` what runs it; seen from the platform's module. */
  readonly program?: string | undefined
  /** Of the program; without one they take the place of the image's own command. */
  readonly args?: readonly string[] | undefined
  readonly env?: Readonly<Record<string, string>> | undefined
  /** What its configuration files say, by their absolute paths in the container. */
  readonly files?: Readonly<Record<string, string>> | undefined
  /** Where it listens, over plain HTTP. */
  readonly port: number
  /** A path that it answers with a status of 2xx once it is ready; absent: any answer will do. */
  readonly ready?: string | undefined
}

export interface FleetLockProgram extends ServerProgram {
  /** How many machines of a group it lets reboot at once; absent: one. */
  readonly slots?: number | undefined
  /** It ends where its store does not answer when it starts: it is started once that does, and again until it is ready. */
  readonly needsStore?: boolean | undefined
}

export interface UpdatesProgram extends ServerProgram {
  /**
   * The command that tells the server what it is to offer from now on, whenever an operator changes that. A shell on this machine
   * runs it in the folder of the platform's module. It gets the change on its standard input, and the server's URL as `SERVER`.
   */
  readonly tell: string
}
