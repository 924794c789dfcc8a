// What the manager sees of a unit that it runs, whatever type it is of.

import type { Mailbox } from '../../../runtime/mailbox.ts'
import type { Outcome, Program } from '../../../runtime/operation.ts'
import type { UnitName } from '../../unit.ts'
import type { MachineFiles, SystemdState } from '../manager.ts'
import type { Occasion } from '../read/machine-orders.ts'

/** What the manager gives to a unit's run: its settings, and callbacks for what happens to it. */
export interface RunContext<Definition> {
  readonly name: UnitName
  /** The definition that is in force now: a reload may change it. */
  readonly definition: () => Definition
  readonly files: MachineFiles
  /** It may run until then, in milliseconds since the run began; perhaps Infinity. */
  readonly allowedUntil: () => number
  /** Its state has changed. */
  readonly changed: () => Program<void>
  /** It is at rest: none of its processes is alive, and it starts only when it is told to. */
  readonly rested: () => Program<void>
  /** A run of it, or a start, has failed. */
  readonly failed: (result: string, says: string) => Program<void>
  /** It has come to where its file may have an action for the machine. */
  readonly came: (occasion: Occasion) => Program<void>
  /** Starts another unit, as a timer does. `fail`: systemd refuses that, as for a missing unit that it requires. */
  readonly trigger: (unit: UnitName) => Program<Outcome<void>>
  /** Has it stopped and started again, with the units that go with it. */
  readonly restart: () => Program<Outcome<void>>
  /** It has a relation to another unit, or a job is to start it. */
  readonly isNamed: () => boolean
  /** systemd keeps what it knows of it, also when it has ended well. */
  readonly isRemembered: () => boolean
  /** Its stop is ordered, and may still wait for others. systemd restarts no such unit. */
  readonly isToStop: () => boolean
  /** It runs, or is about to. */
  readonly isUp: (unit: UnitName) => boolean
  /** Its last start was refused, as one too many. */
  readonly isAtStartLimit: (unit: UnitName) => boolean
  /** See UnitManager. */
  readonly subscribe: (mailbox: Mailbox<'changed'>) => void
  /** When the machine booted, in milliseconds since the run began. */
  readonly booted: number
  /** See ManagerConfig. */
  readonly startsAt: number
}

export interface UnitRun {
  readonly active: SystemdState['active']
  readonly sub: string
  readonly alive: boolean
  readonly atRest: boolean
  /** A start was asked for, and how it comes out is not known yet. */
  readonly starting: boolean
  /** The last order was a stop, which need not show yet, and it is not at its end. Absent: a stop shows at once. */
  readonly stopping?: boolean
  /** Its last start was refused, as one too many. Absent: it has no limit. */
  readonly isAtStartLimit?: boolean
  /** See ManagedUnit. */
  readonly answers: boolean | undefined
  /** Orders, which are noted at once. While it stops, a start waits for the end of that. */
  readonly start: () => Program<void>
  readonly stop: () => Program<void>
  /** How long it may run has changed. */
  readonly reconsider: () => Program<void>
  /** It is at rest, and is never started again: its program ends. */
  readonly retire: () => Program<void>
  readonly run: () => Program<void>
}
