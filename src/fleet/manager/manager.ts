// What a machine's unit manager does for fleet's agent: the part of systemd's that fleet calls. The manager outlives the
// agent: a daemon that crashes leaves its units running, and finds them when it is back.

import type { MachineId } from '../../history/event.ts'
import type { Mailbox } from '../../runtime/mailbox.ts'
import type { Outcome, Program } from '../../runtime/operation.ts'
import type { UnitOption } from '../unit-file/unit-file.ts'
import type { UnitName } from '../unit.ts'

/** The three words that systemd has for a unit's state. */
export interface SystemdState {
  readonly load: 'loaded' | 'not-found' | 'bad-setting' | 'error'
  readonly active: 'active' | 'inactive' | 'failed' | 'activating' | 'deactivating'
  /** Such as `running`, `exited`, `dead`, `start-pre`, `stop-sigterm`, `auto-restart`. */
  readonly sub: string
}

/** `not-seen`: it has just begun to run, and nobody has looked yet. */
export type Answers = boolean | 'not-seen'

export interface ManagedUnit {
  readonly name: UnitName
  /** Of the file that lies on the machine. */
  readonly hash: string
  readonly options: readonly UnitOption[]
  readonly state: SystemdState
  /** A process of the unit may be alive. The unit has stopped only when this is false. */
  readonly alive: boolean
  /** The unit was started since this file was written, and no start of it waits: if it is at rest now, it has had its turn. */
  readonly started: boolean
  /** Its last start never began: it waited for another unit, and was stopped with that. Absent: it is not so. */
  readonly calledOff?: true
  /** Whether it answers requests; undefined: it serves none, or that is not known. */
  readonly answers?: Answers | undefined
}

/** A time that may move on, in milliseconds since the run began. */
export type Until = () => number

export interface UnitManager {
  /** The units whose files lie on the machine, in the order of their names. */
  readonly units: () => readonly ManagedUnit[]
  /** Whether a start of the unit is ordered, by whomever, and not over: `units` may not show it yet. Absent: nobody can tell. */
  readonly isStarting?: (name: UnitName) => boolean
  /** Whether a stop of the unit is ordered, by whomever: it looks active while that waits. Absent: nobody can tell. */
  readonly isStopping?: (name: UnitName) => boolean
  /** Whether the unit is being unloaded: `units` shows it until it has stopped. Absent: only who ordered that knows. */
  readonly isLeaving?: (name: UnitName) => boolean
  /** A mailbox that holds one message whenever a unit has changed since it was last emptied; it may be one's own. */
  readonly subscribe: (mailbox?: Mailbox<'changed'>) => Mailbox<'changed'>
  /** Puts a unit's file there, in place of an old one. It counts from the next `reload` on. */
  readonly load: (name: UnitName, text: string) => Program<Outcome<void>>
  /** Stops the unit and forgets its state; the file goes when it has stopped. */
  readonly unload: (name: UnitName) => Program<Outcome<void>>
  /** Reads all files again (`daemon-reload`). */
  readonly reload: () => Program<void>
  /** Asks for a start or a stop. `ok`: it is under way, or done already; how it ends shows in `units`. */
  readonly start: (name: UnitName) => Program<Outcome<void>>
  readonly stop: (name: UnitName) => Program<Outcome<void>>
  /**
   * From now on no failure and no timer starts these units, in place of those of the last call. What runs of them runs on.
   * Absent: that cannot be had.
   */
  readonly holdBack?: (units: ReadonlySet<UnitName>) => void
  /**
   * Sets the deadline of these units, in milliseconds since the run began: at that time their processes are killed, and they
   * are not started again. The manager does this, not the agent, which may have crashed by then. Units that an earlier call
   * named and this one does not keep their deadline as it is now: it moves no more.
   * @param until called whenever the deadline matters: it may move, as that of a lease does that is kept alive. Once it has
   * passed it is not called again: to let the units run after that, call `allow` again
   */
  readonly allow: (units: ReadonlySet<UnitName>, until: Until) => Program<void>
}

export interface RunningManager extends UnitManager {
  /** What the manager does; runs for as long as the machine does. */
  readonly run: () => Program<void>
}

/** The files of a machine that its units may count on, by their paths. */
export type MachineFiles = Readonly<Record<string, string>>

export interface ManagerConfig {
  /** How long a unit may take to stop where its file does not say. */
  readonly stopTimeoutMs: number
  /** Whose units these are, for the record. */
  readonly machine: MachineId
  readonly files: MachineFiles
  /** Its image is somebody's own, and may bring any unit. */
  readonly hasOwnUnits?: boolean
  /** What the calendar showed when the run began, Unix time in milliseconds; timers go by it. Absent: 0. */
  readonly startsAt?: number
  /** Begins a reboot that a unit has ordered, and returns. `unit`: which one, where that is known. Absent: nothing comes of it. */
  readonly reboot?: (unit: UnitName | undefined) => Program<void>
}

/** A world opens it: its machines have their files already, and a real one has a systemd. */
export type OpenManager = (config: Omit<ManagerConfig, 'files'>) => RunningManager
