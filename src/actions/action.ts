// What an action is: something that people do to the cluster, as a step of a schedule. One file per kind, `unlock.ts` is the one
// to start from; `index.ts` lists them.

import type fc from 'fast-check'
import type { MachineId } from '../history/event.ts'
import type { Setting } from '../machine/setting.ts'
import type { Topology } from '../machine/topology.ts'
import type { Program } from '../runtime/operation.ts'
import type { StepFields, StepKind } from '../steps/step-kind.ts'
import type { UnitPool } from './unit-pool.ts'

/** How the operator's request came back. */
export interface Answered {
  readonly outcome: 'ok' | 'fail' | 'unknown'
  readonly detail: string
  /** The update server itself said no, for a reason of its own. Absent: it did not, or nobody can tell. */
  readonly refused?: true
}

/** What a machine does some time after the operator has the answer. */
export interface Aftermath {
  readonly machine: MachineId
  readonly will: 'come up' | 'go down'
}

export interface Action<Fields extends StepFields> extends StepKind<Fields> {
  /**
   * Draws one, or undefined where the topology has nothing for it to act on.
   * @param units what steps about units draw from; absent: those of our own
   */
  readonly arbitrary: (setting: Setting, units?: UnitPool) => fc.Arbitrary<Fields> | undefined
  /**
   * The fields that name a reboot group, or a channel that machines follow: where nobody is in it, or follows it, that is told.
   * Absent: none does.
   */
  readonly refersTo?: { readonly [Field in keyof Fields]?: 'group' | 'channel' }
  /** What is still to come once the request was granted: a run waits for it. Absent: nothing. */
  readonly aftermath?: (step: Fields, topology: Topology) => Aftermath | undefined
  /** Does it, on the operator's host. */
  readonly apply: (step: Fields, setting: Setting) => Program<Answered>
}
