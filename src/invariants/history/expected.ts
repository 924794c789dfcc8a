// What judges know of a schedule beside its history: what its steps ask for. harness/expected.ts works it out.

import type { TargetState, Unit } from '../../fleet/unit.ts'
import type { MachineId } from '../../history/event.ts'
import type { Semaphore } from '../../locksmith/semaphore.ts'
import type { Catalogue } from '../../updates/rollout/catalogue.ts'
import type { PlainConf } from '../rules/plain-conf.ts'

/** What an operator asks of the catalogue of releases. */
export interface AskedOfReleases {
  /** What it speaks of: only a later request about one of the same things may undo it. */
  readonly about: readonly string[]
  /** Whether the catalogue is as was asked. */
  readonly isDone: (catalogue: Catalogue) => boolean
  /** What more it has to be for a moment, though it need not stay so. Absent: nothing. */
  readonly isDoneAtFirst?: (catalogue: Catalogue) => boolean
  /** Whether there is nothing in the catalogue for which any server may refuse it. */
  readonly isInOrder: (catalogue: Catalogue) => boolean
  /** The same for a server that keeps our catalogue, which owes more. Absent: it does not. */
  readonly isInOrderByOurRules?: (catalogue: Catalogue) => boolean
}

/** What an operator asks of the reboot lock of a group. */
export interface AskedOfLock {
  readonly group: string
  /** The group is that of this machine when the run began. Absent: it was named. */
  readonly machine?: MachineId
  readonly isDone: (semaphore: Semaphore) => boolean
}

/** What an operator configures a machine with. */
export interface GivenConf {
  readonly machine: MachineId
  /** Undefined: it takes more than a plain reading. */
  readonly conf: PlainConf | undefined
  /** It is made of a step's fields, which were checked. A text may be wrong on purpose. */
  readonly isSound?: boolean
}

export interface BroughtFile {
  readonly unit: string
  /** Its text, as it was brought. */
  readonly file: string
  /** As it is once it is stored; undefined: nobody can read it. */
  readonly read: () => Unit | undefined
}

export interface WantedState {
  readonly unit: string
  readonly state: TargetState | 'destroyed'
}

/** One key of a machine's metadata. Null: it is taken away. */
export interface SetKey {
  readonly machine: MachineId
  readonly key: string
  readonly value: string | null
}

/** What a fault takes away altogether for as long as it lasts. */
export interface TakenOut {
  readonly machine: MachineId
  /** `machine`: with its member of the store, if it has one. `fleet`: its daemon is down, or reaches no member. */
  readonly what: 'machine' | 'member' | 'fleet'
}

/** One of fleet's lists, as fleetctl calls them. */
export type ListOf = 'units' | 'unit-files' | 'machines'

export interface Listed {
  readonly what: ListOf
  /** By what each is about. */
  readonly rows: ReadonlyMap<string, string>
  /** No page follows. */
  readonly isWhole: boolean
}

/** What whoever wrote the schedule said of its units and releases. */
export interface Expected {
  /** The unit that a step is to start, by the step's number. */
  readonly starts: ReadonlyMap<number, string>
  /** Units that need not run. */
  readonly notRunning: ReadonlySet<string>
  /** Releases whose payload is what they declare: whoever refuses it got it altered. */
  readonly sound: ReadonlySet<string>
  /** Releases that nobody whom machines trust has signed. */
  readonly untrusted: ReadonlySet<string>
  /** Releases that are healthy whenever they boot. */
  readonly healthy: ReadonlySet<string>
  /** Releases of which no boot is ever healthy. */
  readonly ill: ReadonlySet<string>
  /** The machine that is asked for a change of a unit or for a list, by the step's number. */
  readonly asked: ReadonlyMap<number, MachineId>
  /** What a step asks a unit to become, by the step's number. */
  readonly states: ReadonlyMap<number, WantedState>
  /** The units whose files operators bring, by the step's number. */
  readonly files: ReadonlyMap<number, BroughtFile>
  /** The metadata that operators set, by the step's number. */
  readonly metadata: ReadonlyMap<number, SetKey>
  /** Reads the answer to a step that asks for a list, by the step's number. Undefined: that is no such list. */
  readonly lists: ReadonlyMap<number, (detail: string) => Listed | undefined>
  /** What operators ask of the update server, by the step's number. */
  readonly releases: ReadonlyMap<number, AskedOfReleases>
  /** What operators ask of reboot locks, by the step's number. */
  readonly locks: ReadonlyMap<number, AskedOfLock>
  /** The server that a step makes stand still, by the step's number. Of machines the world tells that. */
  readonly hungServers: ReadonlyMap<number, MachineId>
  /** The machine whose update engine a step crashes, by the step's number. */
  readonly crashedEngines: ReadonlyMap<number, MachineId>
  /** What a step takes out of the cluster, by the step's number. */
  readonly outages: ReadonlyMap<number, TakenOut>
  /** The machine whose watches a step slows, by the step's number. */
  readonly slowWatches: ReadonlyMap<number, MachineId>
  /** By how many milliseconds a step makes an answer of the store late at most, where that is all it does. By the step's number. */
  readonly delaysMs: ReadonlyMap<number, number>
  /** How long after the end of a fault calls may arrive that it has held up, by the step's number. In milliseconds. */
  readonly lingersMs: ReadonlyMap<number, number>
  /** The id in fleet's registry of the machine whose leases a step ends, by the step's number. */
  readonly revokes: ReadonlyMap<number, MachineId>
  /** The machine that a step asks to reboot, by the step's number. */
  readonly reboots: ReadonlyMap<number, MachineId>
  /** The machine on which a step runs `locksmithctl reboot`, by the step's number. */
  readonly rebootsByHand: ReadonlyMap<number, MachineId>
  /** The machine that a step asks to check for an update, by the step's number. */
  readonly checks: ReadonlyMap<number, MachineId>
  /** The machine that a step shuts down for good, by the step's number. */
  readonly removes: ReadonlyMap<number, MachineId>
  /** What operators configure machines with, by the step's number. Undefined: nobody knows. */
  readonly configures: ReadonlyMap<number, GivenConf> | undefined
}

export const NOTHING_EXPECTED: Expected = {
  starts: new Map(),
  notRunning: new Set(),
  sound: new Set(),
  untrusted: new Set(),
  healthy: new Set(),
  ill: new Set(),
  asked: new Map(),
  states: new Map(),
  files: new Map(),
  metadata: new Map(),
  lists: new Map(),
  releases: new Map(),
  locks: new Map(),
  hungServers: new Map(),
  crashedEngines: new Map(),
  outages: new Map(),
  slowWatches: new Map(),
  delaysMs: new Map(),
  lingersMs: new Map(),
  revokes: new Map(),
  reboots: new Map(),
  rebootsByHand: new Map(),
  checks: new Map(),
  removes: new Map(),
  configures: undefined,
}
