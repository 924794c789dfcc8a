// People's own containers on trial, whatever is in them: what is done to them, who does it, and what is asked of them. Plain
// data and interfaces, so that schedules are drawn, made small and judged without an engine.

/** What one container goes through, from outside. Names are those of services, or of containers that run already. */
export type ContainerFault =
  /** Its processes end without a word; it is started again at the end. */
  | { readonly do: 'kill'; readonly service: string; readonly forMs: number }
  /** It is asked to stop, as a deployment does, and started again at the end. */
  | { readonly do: 'restart'; readonly service: string; readonly forMs: number }
  /** All its processes stand still. */
  | { readonly do: 'hang'; readonly service: string; readonly forMs: number }
  /** No packet passes between the two; or only none that goes from `service` to `peer`. Absent peer: it is cut from all others. */
  | {
      readonly do: 'cut'
      readonly service: string
      readonly peer?: string | undefined
      readonly direction?: 'both' | 'to' | 'from' | undefined
      readonly forMs: number
    }
  /** This share of the packets to and from it is lost, from 0 to 1. */
  | { readonly do: 'lose-packets'; readonly service: string; readonly share: number; readonly forMs: number }
  /** Every packet that it sends takes so much longer. */
  | { readonly do: 'slow'; readonly service: string; readonly delayMs: number; readonly forMs: number }
  /** It sends no more than so many kilobits in a second. */
  | { readonly do: 'narrow'; readonly service: string; readonly kbits: number; readonly forMs: number }
  /** There is no room left at this path of it. */
  | { readonly do: 'fill-disk'; readonly service: string; readonly path: string; readonly forMs: number }

/** A container that faults can reach: what the engine calls it, and what people do. */
export interface Target {
  readonly service: string
  readonly id: string
}

/** A fault that is in force. */
export interface InForce {
  /** What showed that it is, for the history: "no answer from b to a within 500 ms". */
  readonly witness: string
  /** @returns what showed that it is over, or what has cut it short */
  mend(): Promise<string>
  /** Once it is mended: whether something else had ended it before. Absent: nothing can. */
  readonly wasCutShort?: (() => boolean) | undefined
  /** Once it is over: why the container is not as it was, such as a program that does not start again. Absent: it always is. */
  readonly harm?: (() => Promise<string | undefined>) | undefined
}

/** Does things to containers. Whatever is in force when it is disposed of is mended first. */
export interface ContainerHands extends AsyncDisposable {
  /** @throws CannotDo where this host or this container cannot have the fault: says why, and what would help */
  begin(fault: ContainerFault): Promise<InForce>
}

export class CannotDo extends Error {}

/** The cause is in the host, and so the same for every container. */
export class HostCannotDo extends CannotDo {}

/** How a command of the workload ended. */
export interface Ended {
  /** Its exit code; undefined: it was stopped before it ended. */
  readonly code: number | undefined
  /** The end of what it printed, both streams. */
  readonly output: string
}

/** Runs the executables of a test template: on this host, or in a container of theirs. */
export interface CommandRunner {
  /** The names of the executables in the folder. Where it has no command itself: of those in its folders, as `main/first_setup`. */
  list(): Promise<readonly string[]>
  /**
   * @param env more of its environment
   * @throws CannotDo when it cannot be started, whatever was done to its container: says why
   */
  run(name: string, signal: AbortSignal, env?: Readonly<Record<string, string>>): Promise<Ended>
  /** What programs have written by the Antithesis SDK's local output since the last call, a text of JSON each. */
  readAssertions(): Promise<readonly string[]>
}

/** A service that has ended with an error, and stays away. */
export interface Down {
  readonly service: string
  /** `ended with 3` */
  readonly how: string
  /** The end of what it printed. */
  readonly output: string
}

/** The services of a compose file, running. They and all that was made for them go when it is disposed of. */
export interface RunningServices extends AsyncDisposable {
  readonly targets: readonly Target[]
  /** The end of what a service printed, for whoever reads why a promise broke. */
  logOf(service: string, lines: number): Promise<string>
  /** Those of the targets that are down. One that the engine is starting again is waited for. */
  down(signal: AbortSignal): Promise<readonly Down[]>
  /** The commands in this folder of this service's container. */
  commandsIn(service: string, folder: string): CommandRunner
}
