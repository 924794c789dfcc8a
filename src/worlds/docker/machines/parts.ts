// What the power control of a machine (machine.ts) needs: the machine's containers, log, links and clock.

import type { MachineId, PowerFact } from '../../../history/event.ts'
import type { Tuning } from '../../../machine/tuning.ts'
import type { Links } from './links.ts'
import type { MachineLog } from './log.ts'
import type { Container } from './container.ts'

export interface MachineParts {
  readonly id: MachineId
  readonly os: Container
  /** Absent where the machine runs no member. */
  readonly etcd: Container | undefined
  readonly log: MachineLog
  readonly links: Pick<Links, 'powerLost' | 'powerBack'>
  readonly tuning: Tuning
  /** Sets the clock of the machine's hardware, whether it runs or not. */
  readonly setClock: (skewMs: number) => Promise<void>
  /** Puts in its place what a machine is delivered with. It must not run. */
  readonly replaceDisk: () => Promise<void>
  /** Ends once the members have been looked at since the last good boot. None is taken away before. */
  readonly looked: () => Promise<void>
  readonly say: (fact: PowerFact) => void
  /** Reports what must not happen by itself, such as the end of a container. It ends the trial. */
  readonly fault: (what: string, evidence: string) => void
}
