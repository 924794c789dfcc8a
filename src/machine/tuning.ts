// The times of a run, all in milliseconds. They are part of a schedule, and the same values configure both worlds.

import type { FleetTuning } from '../fleet/config.ts'
import { leastTtlSeconds } from '../store/least-lease.ts'
import type { MachineSpec, Topology } from './topology.ts'

export interface Tuning {
  /** From the end of a machine's run to the first line of its boot loader: firmware and kernel. */
  readonly bootMs: number
  /** How long a boot must have run before it is marked good. */
  readonly goodAfterMs: number
  /** How long a client waits for the store before it takes the outcome as unknown. */
  readonly callTimeoutMs: number
  /** The lock loop's first wait and its longest; it doubles in between. */
  readonly lockBackoffMs: number
  readonly lockBackoffMaxMs: number
  /** How often an idle machine makes sure that it holds no slot. */
  readonly reconcileMs: number
  readonly heartbeatMs: number
  readonly electionMs: number
  /** How long the storm may last; it ends earlier once its steps are done. */
  readonly stormMs: number
  /** The time within which, once every fault is mended, the cluster must have come to rest. */
  readonly settleMs: number
  /** Needed where a machine has a channel. */
  readonly updates?: UpdateTuning | undefined
  /** Needed where a machine runs fleet. */
  readonly fleet?: FleetTuning | undefined
}

/**
 * How long a sound machine may need, undisturbed, to hear of an update and install it, and to reboot and release its lock, also
 * if the release is not well at any of its tries. A schedule may allow less time to settle: that is no fault of the machine.
 */
export function turnMs({ bootMs, goodAfterMs, callTimeoutMs, lockBackoffMaxMs, reconcileMs, updates }: Tuning): number {
  const rebootMs = bootMs + goodAfterMs + callTimeoutMs + lockBackoffMaxMs + reconcileMs
  if (updates === undefined) return rebootMs
  const { initialMs, fuzzMs, periodicMs, healthWithinMs, bootTries } = updates
  return rebootMs + initialMs + fuzzMs + periodicMs + healthWithinMs + (bootTries - 1) * (bootMs + healthWithinMs)
}

/** How long a FleetLock server works on a request: an attempt is two calls of the store, and the last begins within half of one. */
export const serverTimeoutMs = ({ callTimeoutMs }: Tuning): number => 3 * callTimeoutMs

/** How long after it was sent a FleetLock request can still take effect. */
export const inFlightMs = (tuning: Tuning): number => tuning.callTimeoutMs + serverTimeoutMs(tuning)

/** The times of a run on one of its machines. */
export const timesOn = (tuning: Tuning, { bootMs }: MachineSpec): Tuning =>
  bootMs === undefined ? tuning : { ...tuning, bootMs }

/** With the times of the machine that boots the slowest: who waits for machines has to wait for that one. */
export function forTheSlowest<S extends { readonly topology: Topology; readonly tuning: Tuning }>(setting: S): S {
  const { topology, tuning } = setting
  const bootMs = Math.max(...topology.machines.map((machine) => timesOn(tuning, machine).bootMs))
  return bootMs === tuning.bootMs ? setting : { ...setting, tuning: { ...tuning, bootMs } }
}

/** The longest election time-out with which etcd starts. */
const MOST_ELECTION_MS = 50_000

/** Why etcd would not start with these times; undefined: it does. */
export function refusedByEtcd({ heartbeatMs, electionMs }: Tuning): string | undefined {
  const leastMs = 5 * heartbeatMs
  if (electionMs < leastMs)
    return `etcd wants at least 5 times heartbeatMs, which is ${leastMs}, and it is ${electionMs}`
  if (electionMs > MOST_ELECTION_MS) return `etcd wants at most ${MOST_ELECTION_MS}, and it is ${electionMs}`
  return undefined
}

/** fleet's own times, and systemd's for a unit that does not stop. */
export const REALISTIC_FLEET: FleetTuning = {
  ttlSeconds: 30,
  engineTtlSeconds: 10,
  engineIntervalMs: 2_000,
  agentIntervalMs: 5_000,
  stopTimeoutMs: 90_000,
  fenceMs: 5_000,
  drainMs: 60_000,
}

/** Short times: a machine that is lost is missed after three seconds, and given up after three more. */
export const QUICK_FLEET: FleetTuning = {
  ttlSeconds: 3,
  engineTtlSeconds: 2,
  engineIntervalMs: 200,
  agentIntervalMs: 500,
  stopTimeoutMs: 500,
  fenceMs: 500,
  drainMs: 1_000,
}

/** An undisturbed fleet that has done nothing for so long has nothing left to do. A unit may have to stop before another one starts. */
export function fleetAtRestMs({ callTimeoutMs, fleet }: Tuning): number {
  const { engineIntervalMs = 0, agentIntervalMs = 0, stopTimeoutMs = 0 } = fleet ?? {}
  return 4 * callTimeoutMs + engineIntervalMs + agentIntervalMs + stopTimeoutMs
}

/** By then a client has found out that a member is silent: it probes its connections (gRPC's keep-alive). */
const PROBED_WITHIN_MS = 10_000

/** How long a lease lasts that is asked for with so many seconds. */
export const leaseMs = ({ electionMs }: Tuning, seconds = 0): number =>
  1_000 * Math.max(seconds, leastTtlSeconds(electionMs))

/** So long it may go unnoticed that somebody is out: who hears no answers goes on sending keep-alives for one lifetime. */
export const unnoticedMs = (tuning: Tuning): number => PROBED_WITHIN_MS + leaseMs(tuning, tuning.fleet?.ttlSeconds)

/**
 * So long after a machine or a member went silent, the others have turned away from it: their connections to it have ended, its
 * sessions have run out, it was given up, and another engine leads.
 * @param isDeadWorker it sends nothing any more, and nobody has a connection to it
 */
export function gotOverMs(tuning: Tuning, isDeadWorker = false): number {
  const { callTimeoutMs, fleet } = tuning
  // its lease lasts for one lifetime, and it is given up after another
  const leasesMs = 2 * leaseMs(tuning, fleet?.ttlSeconds) + leaseMs(tuning, fleet?.engineTtlSeconds)
  return (isDeadWorker ? 0 : unnoticedMs(tuning)) + leasesMs + 4 * callTimeoutMs
}

/** The times of updates. */
export interface UpdateTuning {
  /** See updates/engine/check-schedule.ts. */
  readonly initialMs: number
  readonly fuzzMs: number
  readonly periodicMs: number
  readonly quickMs: number
  readonly maxBackoffMs: number
  /** The unit of the wait after a payload that did not come; a day in production. */
  readonly payloadBackoffMs: number
  /** A download is given up when nothing has come for so long. */
  readonly fetchStallMs: number
  /** How often a release may try to prove itself; flatcar-postinst gives it one. */
  readonly bootTries: number
  /** A release that is not healthy by then, counted from goodAfterMs on, is reset by the watchdog. */
  readonly healthWithinMs: number
}

/** What production uses: the historical values of locksmith and update_engine, etcd's defaults. */
export const REALISTIC: Tuning = {
  bootMs: 15_000,
  goodAfterMs: 45_000,
  callTimeoutMs: 5_000,
  lockBackoffMs: 5_000,
  lockBackoffMaxMs: 300_000,
  reconcileMs: 60_000,
  heartbeatMs: 100,
  electionMs: 1_000,
  stormMs: 900_000,
  settleMs: 1_800_000,
}

/** Short times, for containers: a reboot takes about a second. */
export const QUICK: Tuning = {
  bootMs: 200,
  goodAfterMs: 400,
  callTimeoutMs: 1_000,
  lockBackoffMs: 100,
  lockBackoffMaxMs: 800,
  reconcileMs: 1_000,
  heartbeatMs: 50,
  electionMs: 500,
  stormMs: 15_000,
  settleMs: 8_000,
}

/** update_engine's own times, but for the back-off: a run that waited for days would show nothing more. */
export const REALISTIC_UPDATES: Tuning = {
  ...REALISTIC,
  stormMs: 4 * 3_600_000,
  settleMs: 8 * 3_600_000,
  updates: {
    initialMs: 420_000,
    fuzzMs: 600_000,
    periodicMs: 2_700_000,
    quickMs: 60_000,
    maxBackoffMs: 14_400_000,
    payloadBackoffMs: 600_000,
    fetchStallMs: 60_000,
    bootTries: 1,
    healthWithinMs: 300_000,
  },
}

/** Short times: an update takes about three seconds. */
export const QUICK_UPDATES: Tuning = {
  ...QUICK,
  stormMs: 25_000,
  settleMs: 20_000,
  updates: {
    initialMs: 300,
    fuzzMs: 200,
    periodicMs: 700,
    quickMs: 100,
    maxBackoffMs: 3_000,
    payloadBackoffMs: 300,
    fetchStallMs: 1_000,
    bootTries: 1,
    healthWithinMs: 3_000,
  },
}

/** Times that a person can follow: a reboot takes some five seconds, and a machine asks for updates every five. */
export const LEISURELY: Tuning = {
  bootMs: 2_000,
  goodAfterMs: 2_000,
  callTimeoutMs: 2_000,
  lockBackoffMs: 500,
  lockBackoffMaxMs: 4_000,
  reconcileMs: 5_000,
  heartbeatMs: 100,
  electionMs: 1_000,
  stormMs: 3_600_000,
  settleMs: 120_000,
  updates: {
    initialMs: 2_000,
    fuzzMs: 1_000,
    periodicMs: 5_000,
    quickMs: 500,
    maxBackoffMs: 15_000,
    payloadBackoffMs: 2_000,
    fetchStallMs: 5_000,
    bootTries: 1,
    healthWithinMs: 15_000,
  },
  fleet: {
    ttlSeconds: 6,
    engineTtlSeconds: 3,
    engineIntervalMs: 500,
    agentIntervalMs: 1_000,
    stopTimeoutMs: 3_000,
    fenceMs: 1_000,
    drainMs: 5_000,
  },
}
