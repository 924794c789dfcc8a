// The facts about units: what fleet's daemons say, and what the world saw of their processes.

import type { MachineId } from './event.ts'

interface Scheduling<K> {
  readonly kind: K
  readonly unit: string
  readonly machine: MachineId
  readonly why: string
  readonly revision: number
}

interface Claiming<K> {
  readonly kind: K
  readonly unit: string
  readonly machine: MachineId
  readonly hash: string
  readonly revision: number
}

/** What fleet's daemons say. A revision is one at which the store holds what is said. */
export type FleetFact =
  /** Its daemon begins: what an earlier one said of its units may be old. */
  | { readonly kind: 'fleet.started'; readonly machine: MachineId }
  /** The machine is present in the registry: its lease holds. */
  | { readonly kind: 'fleet.joined'; readonly machine: MachineId; readonly session: string }
  /** Its lease was lost, or may have been; what may run only once was stopped, and has lost its claims. */
  | { readonly kind: 'fleet.fenced'; readonly machine: MachineId; readonly units: readonly string[] }
  /** It left by itself, since it shuts down. */
  | { readonly kind: 'fleet.left'; readonly machine: MachineId }
  /** Another host is registered under this id and has its lease; this one waits. */
  | { readonly kind: 'fleet.duplicate'; readonly machine: MachineId; readonly other: string }
  | { readonly kind: 'engine.leads'; readonly machine: MachineId; readonly revision: number }
  | { readonly kind: 'engine.yields'; readonly machine: MachineId; readonly why: string }
  | Scheduling<'unit.placed'>
  | Scheduling<'unit.displaced'>
  /** The engine finds no machine for it: why not, by machine. Said again when the reasons change. */
  | { readonly kind: 'unit.unplaceable'; readonly unit: string; readonly why: Readonly<Record<MachineId, string>> }
  /** The machine has the right to run the unit, from this revision on; or has given it back. */
  | Claiming<'unit.claimed'>
  | Claiming<'unit.unclaimed'>
  /** What the machine's unit manager shows of it: systemd's three words. `hash`: of the file that lies there. */
  | {
      readonly kind: 'unit.state'
      readonly unit: string
      readonly machine: MachineId
      readonly load: string
      readonly active: string
      readonly sub: string
      readonly hash: string
    }
  /** A change of a unit is asked of the store. `request` is unique within its source. What does not apply is null. */
  | {
      readonly kind: 'unit.asked'
      readonly request: number
      readonly change: 'create' | 'replace' | 'set' | 'destroy'
      readonly unit: string
      readonly hash: string | null
      readonly targetState: string | null
    }
  /** It was made, at this revision, and whoever asked for it may be told so. */
  | {
      readonly kind: 'unit.acknowledged'
      readonly request: number
      readonly unit: string
      readonly revision: number
    }
  /** Whoever asked for a change was told that there is no such unit. `askedAt`: when, by the same clock as the event. */
  | { readonly kind: 'unit.denied'; readonly unit: string; readonly askedAt: number }
  /** What an agent meant to do with a unit and could not. It is tried again. */
  | {
      readonly kind: 'unit.task-failed'
      readonly unit: string
      readonly machine: MachineId
      readonly task: string
      readonly why: string
    }

/** What was seen of a unit's main process. `process`: unique on the machine. A machine that goes off ends them all. */
export type UnitFact =
  | {
      readonly kind: 'unit.up'
      readonly machine: MachineId
      readonly unit: string
      readonly process: string
      readonly hash: string
    }
  | {
      readonly kind: 'unit.down'
      readonly machine: MachineId
      readonly unit: string
      readonly process: string
      readonly how: string
      /** It had been asked to end, whatever it made of that. */
      readonly asked?: true | undefined
    }

/** What else was seen of a unit on its machine. */
export type ServiceFact =
  /** From now on it answers whoever asks. `by`: what says so, such as `port 8080`, its health check, or systemd's notify. */
  | {
      readonly kind: 'unit.answers'
      readonly machine: MachineId
      readonly unit: string
      readonly process: string
      readonly by: string
      /** The ports of its machine on which it is reached from elsewhere; absent: nobody has looked. */
      readonly ports?: readonly number[] | undefined
    }
  /** It runs on, and does not answer any more. */
  | {
      readonly kind: 'unit.silent'
      readonly machine: MachineId
      readonly unit: string
      readonly process: string
      readonly why: string
    }
  /** A start or a run of it failed. `result`: systemd's word, such as `exit-code`. `says`: the last words of what failed. */
  | {
      readonly kind: 'unit.failed'
      readonly machine: MachineId
      readonly unit: string
      readonly result: string
      readonly says: string
    }
  /** A container that the unit's main process has started runs, perhaps once more, and perhaps for longer than that. */
  | ({ readonly kind: 'unit.container-up' } & OfContainer)
  | ({ readonly kind: 'unit.container-down' } & OfContainer)
  /** A container runs that the unit has left to itself, as by `docker run -d`: systemd will not see its end. */
  | { readonly kind: 'unit.detached'; readonly machine: MachineId; readonly unit: string; readonly container: string }
  /** Such a container has ended, and nobody had told it to. */
  | {
      readonly kind: 'unit.detached-ended'
      readonly machine: MachineId
      readonly unit: string
      readonly container: string
      readonly code: number
    }
  /** The simulation knows nothing of this program or image: it is taken for an app that runs until it is stopped. */
  | {
      readonly kind: 'unit.assumed'
      readonly machine: MachineId
      readonly unit: string
      readonly program: string
      /** It is the command of a oneshot, and is taken to end well at once. */
      readonly isJob?: true | undefined
      /** It is a command that guards a start, and is taken to let that go on. */
      readonly isGuard?: true | undefined
      /** It is a setting such as `User=shop`, and the machine is taken to have that account. */
      readonly isAccount?: true | undefined
      /** It is an `ExecStop=`, and is taken to end the main process. */
      readonly isStop?: true | undefined
    }

interface OfContainer {
  readonly machine: MachineId
  readonly unit: string
  /** Its name, which may change. */
  readonly container: string
  readonly containerId: string
}
