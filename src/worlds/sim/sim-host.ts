// The host of one boot of a simulated machine: its ports, to the store, to the network and to the machine's own parts.

import { PROCESS_PORT } from '../../fleet/manager/processes.ts'
import type { Fact } from '../../history/event.ts'
import { FLEETLOCK_PORT, type FleetLockPost } from '../../machine/fleetlock.ts'
import { FIRMWARE_PORT, type Firmware } from '../../machine/firmware.ts'
import { RELEASE_PORT, type ReleaseRequest } from '../../machine/release.ts'
import { type Losses, losingPorts } from '../../machine/lost-answers.ts'
import { countingPorts } from '../../machine/repeated-calls.ts'
import { crash } from '../../machine/supervisor.ts'
import { FLEETLOCK_HOST } from '../../machine/topology.ts'
import type { Host, Port } from '../../runtime/host.ts'
import { RandomStream } from '../../runtime/random.ts'
import { type Json, WIRE_PORT } from '../../runtime/wire.ts'
import { STORE_PORT } from '../../store/contract.ts'
import { Endpoints } from '../../store/endpoints.ts'
import { DISK_PORT, UPDATES_PORT } from '../../updates/engine/ports.ts'
import type { SimDisk } from './disk.ts'
import type { Node } from './network.ts'
import type { PowerTimers } from './power-timers.ts'
import type { SimProcesses } from './processes.ts'
import { updatesPort } from './updates-port.ts'
import type { SimContext } from './sim-context.ts'

/** What a machine has that updates itself. */
export interface SlotParts {
  readonly clock: PowerTimers
  readonly disk: SimDisk
}

/** The parts of a machine that not every one has. */
export interface MachineParts {
  readonly slots: SlotParts | undefined
  readonly processes: SimProcesses | undefined
  readonly losses: Omit<Losses, 'record'>
}

/** What a boot does to the machine that it runs on. */
export interface PowerControl {
  /** Does what the firmware is asked for. The program that asks gets no answer. */
  readonly ask: (request: Firmware) => void
  /** Called when the release has started. */
  readonly started: () => void
}

export function machineHost(
  context: SimContext,
  id: string,
  boot: number,
  { slots, processes, losses }: MachineParts,
  power: PowerControl,
): Host {
  const { cluster, recorder, seed, timers, tuning } = context
  const node: Node = `os:${id}`
  const source = recorder.source(`${id}.${boot}`)
  const own = (member: string) => (member === id ? 0 : 1)
  const members = context.members.toSorted((a, b) => own(a) - own(b))
  const wire = context.wire.port(node)
  const record = (fact: Fact): void => source.record(fact)
  const ports: Host['ports'] = {
    [STORE_PORT]: cluster.client(node, new Endpoints(members), tuning.callTimeoutMs),
    [WIRE_PORT]: wire,
    [FLEETLOCK_PORT]: (posted, reply) => {
      const body = posted as FleetLockPost & Json // the port is called through machine/fleetlock.ts alone
      const withinMs = tuning.callTimeoutMs
      wire({ kind: 'request', host: FLEETLOCK_HOST, service: FLEETLOCK_HOST, body, withinMs }, reply)
    },
    [FIRMWARE_PORT]: (request) => power.ask(request as Firmware), // called through machine/reboot.ts alone
    ...(slots && {
      [DISK_PORT]: slots.disk.port,
      [UPDATES_PORT]: updatesPort(wire),
      [RELEASE_PORT]: releasePort(slots, power, tuning.bootMs),
    }),
    ...(processes && { [PROCESS_PORT]: processes.port }),
  }
  return {
    name: id,
    random: new RandomStream(seed, `os:${id}.${boot}`),
    ports: countingPorts(id, losingPorts(id, ports, { ...losses, record }), { now: () => timers.now(), record }),
    record: (fact) => record(fact as Fact), // programs record facts only: see history/event.ts
    crashed: (program, error) => source.record(crash(program, error)),
    frozen: false,
  }
}

/**
 * From the choice of a slot to the first program of the release in it: nobody answers on the machine meanwhile. Measured in
 * containers. The factory's release is the boot loader's own program there, and runs at once.
 */
const RELEASE_STARTS_MS = 150

/** @param stuckMs how long a release that does not boot takes until the hardware's watchdog resets the machine */
function releasePort({ clock, disk }: SlotParts, { ask, started }: PowerControl, stuckMs: number): Port {
  let running: ReturnType<typeof disk.start> = 'resets'
  return (raw, reply) => {
    const request = raw as ReleaseRequest // the port is called through machine/release.ts alone
    if (request.kind === 'health') {
      if (running !== 'hangs') reply.answer(running === 'runs')
      return
    }
    running = disk.start(request.os.slot)
    if (running === 'resets') {
      clock.after(stuckMs, () => ask('reset'))
      return
    }
    started()
    if (request.os.payload === null) reply.answer(undefined)
    else clock.after(RELEASE_STARTS_MS, () => reply.answer(undefined))
  }
}
