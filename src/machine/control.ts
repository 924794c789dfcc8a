// A machine's control service: what people and probes may ask of it over the wire.

import { Mailbox } from '../runtime/mailbox.ts'
import { type Call, type Outcome, type Program, receive, spawn, wallClock } from '../runtime/operation.ts'
import { type Incoming, type Json, request, respond, serve } from '../runtime/wire.ts'
import type { MachineId } from '../history/event.ts'
import { type Daemon, DAEMONS } from './platform.ts'

/** The name under which every machine serves its control. */
export const CONTROL = 'control'

/**
 * What changes the store, keep-alives included; what reads it; what goes to the update server or the FleetLock server; what writes
 * a file of the machine's disk.
 */
export const CALLS = ['writes', 'reads', 'requests', 'disk'] as const
export type Calls = (typeof CALLS)[number]

/** What a machine's control asks of the rest of it. Each says what its asker is told, and what is done after that. */
export interface Controlled {
  /** A reboot is needed: what an update engine says to a lock daemon. */
  readonly rebootWanted: () => Program<Answer>
  /** `locksmithctl reboot`, run on the machine by an operator. */
  readonly operatorReboot: () => Program<Answer>
  /** `systemctl poweroff`: units are stopped, fleet leaves the cluster, and the machine stays off. */
  readonly powerOff: () => Answer
  /** `update_engine_client -check_for_update`. */
  readonly checkForUpdate: () => Program<Answer>
  /** `update_engine_client -status`: its text. */
  readonly updateStatus: () => Json
  /** Replaces the machine's update.conf, and goes by it from then on. */
  readonly configure: (text: string) => Program<Answer>
  /** `systemd-run`: has the unit manager take a job, and does nothing with it. */
  readonly tryStart: () => Program<Answer>
  /** Makes a call that changes nothing, and says whether it was answered. */
  readonly tryCall: (calls: Calls) => Program<Json>
  /** Makes a watch, and says whether that answered within so many milliseconds. */
  readonly timeWatch: (withinMs: number) => Program<Json>
  /** A daemon crashes and stays down, or is started again. */
  readonly crash: (daemon: Daemon) => Program<Answer>
  readonly start: (daemon: Daemon) => Program<Answer>
}

export interface Answer {
  readonly says: Json
  readonly then?: () => Program<void>
}

/** The answer of a machine that has begun to reboot. */
export const GOING_DOWN: Json = { error: 'the machine is going down' }

/** Serves until the machine stops. */
export function* controlService(controlled: Controlled): Program<void> {
  const requests = new Mailbox<Incoming>()
  yield* serve(CONTROL, requests)
  for (;;) {
    const received = yield* receive(requests)
    if (received.kind !== 'message') continue
    const incoming = received.message
    const probe = probeFor(controlled, incoming.body)
    if (probe) {
      yield* spawn('tried call', tried(incoming, probe)) // it may take long, and others ask meanwhile
      continue
    }
    const { says, then } = yield* answer(controlled, incoming.body)
    yield* respond(incoming, says)
    if (then) yield* then()
  }
}

function probeFor(controlled: Controlled, body: Json): Program<Json> | undefined {
  if (isWatchTiming(body)) return controlled.timeWatch(body.timeWatch)
  const calls = CALLS.find((each) => body === `try ${each}`)
  return calls && controlled.tryCall(calls)
}

function* tried(incoming: Incoming, probe: Program<Json>): Program<void> {
  yield* respond(incoming, yield* probe)
}

function* answer(controlled: Controlled, body: Json): Program<Answer> {
  if (body === 'ping') return { says: 'pong' }
  if (body === 'date') return { says: yield* wallClock() }
  if (body === 'reboot') return yield* controlled.rebootWanted()
  if (body === 'locksmithctl reboot') return yield* controlled.operatorReboot()
  if (body === POWEROFF) return controlled.powerOff()
  if (body === CHECK_FOR_UPDATE) return yield* controlled.checkForUpdate()
  if (body === UPDATE_STATUS) return { says: controlled.updateStatus() }
  if (body === SYSTEMD_RUN) return yield* controlled.tryStart()
  if (isConfiguration(body)) return yield* controlled.configure(body.configure)
  for (const daemon of DAEMONS) {
    if (body === `crash ${daemon}`) return yield* controlled.crash(daemon)
    if (body === `start ${daemon}`) return yield* controlled.start(daemon)
  }
  return { says: { error: 'unknown request: ask for "reboot", "locksmithctl reboot" or "ping"' } }
}

const POWEROFF = 'systemctl poweroff'
const CHECK_FOR_UPDATE = 'update_engine_client -check_for_update'
const UPDATE_STATUS = 'update_engine_client -status'
const SYSTEMD_RUN = 'systemd-run true'

const isConfiguration = (body: Json): body is { readonly configure: string } =>
  typeof body === 'object' && body !== null && 'configure' in body && typeof body.configure === 'string'

const isWatchTiming = (body: Json): body is { readonly timeWatch: number } =>
  typeof body === 'object' && body !== null && 'timeWatch' in body && typeof body.timeWatch === 'number'

/** What a machine's clock shows, in milliseconds since the run began by its own calendar. */
export const askDate = (machine: MachineId, withinMs: number): Call<Outcome<Json>> =>
  request(machine, CONTROL, 'date', withinMs)

/** Has a machine check for an update now. `ok` with an object that has an `error`: it has no update engine. */
export const askCheck = (machine: MachineId, withinMs: number): Call<Outcome<Json>> =>
  request(machine, CONTROL, CHECK_FOR_UPDATE, withinMs)

/** What `update_engine_client -status` prints on a machine. */
export const askUpdateStatus = (machine: MachineId, withinMs: number): Call<Outcome<Json>> =>
  request(machine, CONTROL, UPDATE_STATUS, withinMs)

/** Whether a machine's unit manager would start a unit now. `ok` with an object that has an `error`: it would not, and why. */
export const askStart = (machine: MachineId, withinMs: number): Call<Outcome<Json>> =>
  request(machine, CONTROL, SYSTEMD_RUN, withinMs)

/** Has a machine make a call that changes nothing. `ok` with an object that has an `error`: why it was not answered. */
export const askCall = (machine: MachineId, calls: Calls, withinMs: number): Call<Outcome<Json>> =>
  request(machine, CONTROL, `try ${calls}`, withinMs)

/** `callMs`: how long the slower of the calls around it took. */
export type TimedWatch = { readonly answers: boolean; readonly callMs: number }

/**
 * Whether a new watch of a machine answers within `withinMs`. `ok` with an object that has an `error`: there is none.
 * @param callMs how long each call around that may take
 */
export const askWatchTime = (machine: MachineId, withinMs: number, callMs: number): Call<Outcome<Json>> =>
  request(machine, CONTROL, { timeWatch: withinMs }, withinMs + 2 * callMs)

/** Gives a machine another update.conf. `ok` with an object that has an `error`: it could not be written. */
export const askConfigure = (machine: MachineId, text: string, withinMs: number): Call<Outcome<Json>> =>
  request(machine, CONTROL, { configure: text }, withinMs)

/** Asks a machine to reboot, once. `ok`: it knows; when it reboots is its own affair. */
export function* askReboot(machine: MachineId, withinMs: number): Program<Outcome<Json>> {
  return yield* request(machine, CONTROL, 'reboot', withinMs)
}

/** Has a machine shut down. `ok`: it goes down, or with an object that has an `error`, it was going down anyway. */
export function* askPowerOff(machine: MachineId, withinMs: number): Program<Outcome<Json>> {
  return yield* request(machine, CONTROL, POWEROFF, withinMs)
}

/** Runs `locksmithctl reboot` on a machine. `ok` with an object that has an `error`: it did not get the lock. */
export function* askOperatorReboot(machine: MachineId, withinMs: number): Program<Outcome<Json>> {
  return yield* request(machine, CONTROL, 'locksmithctl reboot', withinMs)
}

/** Crashes a daemon of a machine, or starts it again. `ok`: with what it is like now. */
export function* askDaemon(
  machine: MachineId,
  what: 'crash' | 'start',
  daemon: Daemon,
  withinMs: number,
): Program<Outcome<Json>> {
  return yield* request(machine, CONTROL, `${what} ${daemon}`, withinMs)
}
