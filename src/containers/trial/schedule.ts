// What happens to people's own containers, and when: data with a version. A run that breaks a promise is kept as its schedule,
// and plays again from that file alone.

import type { ContainerFault } from '../contract.ts'

export interface FaultStep {
  /** Counted from when the workload begins. */
  readonly atMs: number
  readonly fault: ContainerFault
}

export interface FaultSchedule {
  readonly seatrial: 'container-schedule'
  readonly version: 1
  readonly name?: string | undefined
  readonly about?: string | undefined
  /** Decides in which order the workload's commands run. */
  readonly seed: number
  /** For how long the workload runs; longer, where a fault is not over by then. */
  readonly lastsMs: number
  readonly steps: readonly FaultStep[]
}

export const endOf = ({ atMs, fault }: FaultStep): number => atMs + fault.forMs

/** For so long after a fault, services are busy with getting over it. */
export const RECOVERS_MS = 1_500

/** Its container is started again at the end. */
export const stops = (fault: ContainerFault): boolean => fault.do === 'kill' || fault.do === 'restart'

/** The services that a fault names. */
export const servicesOf = (fault: ContainerFault): readonly string[] =>
  fault.do === 'cut' && fault.peer !== undefined ? [fault.service, fault.peer] : [fault.service]

/** In the order in which they begin, which is how they are numbered. */
export const inOrder = (steps: readonly FaultStep[]): readonly FaultStep[] =>
  steps.toSorted((one, other) => one.atMs - other.atMs)
