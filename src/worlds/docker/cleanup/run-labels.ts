// The labels of every container, network and volume that a run creates. By them alone the sweep knows what it may remove, and
// whether the process of the run is still alive.
import { readFileSync, readlinkSync } from 'node:fs'
import { hostname } from 'node:os'
import { codeOf } from '../engine/errors.ts'

/** The run's id. */
export const RUN_LABEL = 'seatrial.run'
/** The process that conducts the run, and the host and the PID name space in which that number means something. */
export const PID_LABEL = 'seatrial.pid'
export const HOST_LABEL = 'seatrial.host'
export const NAMESPACE_LABEL = 'seatrial.pid-namespace'
/** The container in which that process runs, where the same engine has it: a job, which was given the engine's socket. */
export const JOB_LABEL = 'seatrial.job'

/** The container that one of ours stands beside, and does things to. */
export const BESIDE_LABEL = 'seatrial.beside'

/** On what outlives runs: the volume in which images are kept for machines. */
export const IMAGES_LABEL = 'seatrial.images'

export type Labels = Readonly<Record<string, string>>

/** Put these on everything that a run creates. */
export function runLabels(runId: string): Labels {
  const { host, pid, namespace } = thisProcess()
  const where = { [HOST_LABEL]: host, ...(namespace === undefined ? {} : { [NAMESPACE_LABEL]: namespace }) }
  return { [RUN_LABEL]: runId, [PID_LABEL]: String(pid), ...where }
}

/** This process, and a way to look up others on this host. */
export interface ProcessInfo {
  readonly host: string
  readonly pid: number
  /** Containers have their own numbers, and two may have the same host name. Undefined: this system has no such thing. */
  readonly namespace?: string | undefined
  readonly nowMs: number
  /** When a process started, in ms since 1970; undefined when there is none; 0 when it runs but nobody knows since when. */
  startOf(pid: number): number | undefined
  /** The containers of the engine that run, of those in which other runs are conducted. */
  readonly jobs?: ReadonlySet<string>
}

/** Processes of another host or name space cannot be looked up, so their runs are taken for ended after this time. */
const FOREIGN_RUN_MS = 6 * 3_600_000
/** The clocks of engine and host may differ a little, and /proc counts in hundredths of a second. */
const CLOCK_SLACK_MS = 5_000

/** Whether it belongs to a run of another process that is still alive, and so must not be removed. */
export function isLive(labels: Labels, createdMs: number, self: ProcessInfo): boolean {
  const pid = Number(labels[PID_LABEL])
  if (labels[HOST_LABEL] === undefined || !Number.isInteger(pid) || pid <= 0) return false
  const { [NAMESPACE_LABEL]: namespace = self.namespace, [JOB_LABEL]: job } = labels // earlier releases named none
  if (labels[HOST_LABEL] !== self.host || namespace !== self.namespace) {
    return job === undefined ? self.nowMs - createdMs < FOREIGN_RUN_MS : self.jobs?.has(job) === true
  }
  if (pid === self.pid) return false
  const started = self.startOf(pid)
  // a process that started later is another one, which was given the same number
  return started !== undefined && started <= createdMs + CLOCK_SLACK_MS
}

export function thisProcess(): ProcessInfo {
  return { host: hostname(), pid: process.pid, namespace: namespaceOf(), nowMs: Date.now(), startOf }
}

function namespaceOf(): string | undefined {
  try {
    return readlinkSync('/proc/self/ns/pid')
  } catch {
    return undefined
  }
}

function startOf(pid: number): number | undefined {
  try {
    process.kill(pid, 0)
  } catch (error) {
    if (codeOf(error) !== 'EPERM') return undefined // someone else's process, then
  }
  try {
    // the second field may hold blanks, so count after its parenthesis
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)?.split(' ') ?? []
    if (fields[0] === 'Z' || fields[0] === 'X') return undefined // it has ended, and its parent has not asked how
    const ticks = Number(fields[19]) // the 22nd, in hundredths of a second after boot
    const upSeconds = Number(readFileSync('/proc/uptime', 'utf8').split(' ')[0])
    const started = Date.now() - upSeconds * 1_000 + ticks * 10
    return Number.isFinite(started) ? started : 0
  } catch {
    return 0
  }
}
