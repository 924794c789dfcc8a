// What programs on a simulated machine have in common, wherever they run: as a process of a unit, in a container, or as a
// command in a shell's script.

import type { Answering, Exit } from '../../../fleet/manager/processes.ts'
import { type Signal, signalNumber } from '../../../fleet/manager/signals.ts'
import type { UnitName } from '../../../fleet/unit.ts'

export interface Running {
  /** Called once, after whoever started it knows of it. It may have ended when this returns. */
  begin(): void
  /** A signal's name without `SIG`. What has ended takes no notice. */
  signal(name: string): void
}

/** Who is told what becomes of a program. Nothing is told after its end. */
export interface Watcher {
  ended(exit: Exit): void
  answers(how: Answering): void
  /** All that it prints, where that is known: the id of a container that it has made, or the exit code of one. */
  prints?(line: string): void
}

/** What a command prints, and exits with. */
export interface Output {
  readonly lines: readonly string[]
  readonly code: number
}

/** What is to be run. */
export interface Order {
  readonly argv: readonly string[]
  readonly environment: Readonly<Record<string, string>>
  /** See Command. */
  readonly hasOtherVariables?: boolean | undefined
  /** Its standard input: another command writes to it, or it stays open and nothing comes. Undefined: it is empty. */
  readonly input?: 'piped' | 'open' | undefined
  /** Called for a program that may well speak to systemd. Absent: it runs in a container, and cannot. */
  readonly notifies?: () => void
  /** Called for a program on the machine that may start or end any container or process, which the simulation does not see. */
  readonly actsUnseen?: () => void
  readonly unit: UnitName
  /** Its unit expects it to run until it is stopped; false: to do its work and end. An unknown program does what is expected. */
  readonly isDaemon: boolean
  /** It does the work of a oneshot, as a daemon does that of any other service: `apps` may say how it ends. */
  readonly isJob?: boolean | undefined
  /** It is its unit's `ExecStart=`, or a part of that. */
  readonly isMain?: boolean
  /** It is a part of a daemon that is to start a container. */
  readonly leadsToContainer?: boolean
  /** How it is to say that it has started: see Command. */
  readonly startsBy?: string | undefined
  /** By which its unit or its container is stopped. */
  readonly stopSignal?: Signal | undefined
  /** Of its container, if it has one; without arguments what runs is the image's own program. */
  readonly image?: string
  /** How long it is between two looks of the container's engine at its health; milliseconds. */
  readonly healthMs?: number | undefined
}

/** A command that is not its unit's app: it is expected to end. */
export const A_STEP = { isDaemon: false, isJob: false } as const

/** Where a program runs: the machine itself, or a container on it. */
export interface Place {
  /** Whether somebody could reach a program there. @param port its own; undefined: it has whichever is asked for */
  hears(port: number | undefined): boolean
  /** Begins to listen. Undefined: another one has the port. */
  listen(port: number | undefined): Answering | undefined
  /** A program that has listened there has ended. */
  leave(): void
  /** Runs programs as the first process of a container: a signal that one does not handle does nothing to it. */
  readonly isInit: boolean
}

/** Where nothing can be reached. */
export const NOWHERE: Place = { hears: () => false, listen: () => null, leave: () => {}, isInit: false }

export const exited = (code: number, says?: string): Exit => ({
  kind: 'exited',
  code,
  ...(says !== undefined && { says }),
})

export const guessed = (code: number): Exit => ({ ...exited(code), isGuess: true })

/** A program that does one thing, and ends before any signal can reach it. */
export const atOnce = (watcher: Watcher, act: () => Exit): Running => ({
  begin: () => watcher.ended(act()),
  signal: () => {},
})

/** As a shell has it, and a container. */
export const codeOf = (exit: Exit): number => (exit.kind === 'exited' ? exit.code : 128 + signalNumber(exit.signal))
