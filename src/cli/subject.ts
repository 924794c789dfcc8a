// Protects this process from the platform on trial, which runs in it. A call that would end the process throws instead, and a
// program that computes for ever is stopped: both count as a crash of the platform.

import { syncBuiltinESMExports } from 'node:module'
import { setImmediate, setTimeout } from 'node:timers/promises'
import { Script } from 'node:vm'
import { HeldUp } from '../worlds/held-up.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import type { InstantWorld, Trial, World } from '../worlds/world.ts'
import { onBusyMachine } from './busy.ts'
import { stackOf } from './exit.ts'
import { processCrashed } from './process-crashed.ts'
import { Sampler, STRETCH_FILE } from './sampler.ts'

class ProcessEnded extends Error {
  /** @param call that would have ended the process @param caller left out of the stack */
  constructor(call: string, caller: (...given: never[]) => unknown) {
    super(`it ended its process: ${call}`)
    Error.captureStackTrace(this, caller)
  }
}

/** From now on nobody ends or signals this process from within; disposing of it gives that back. */
export function guardProcess(): Disposable {
  const before = Object.getOwnPropertyDescriptors(process)
  const kill = process.kill.bind(process)
  process.exit = function ended(code): never {
    throw new ProcessEnded(`process.exit(${code ?? ''})`, ended)
  }
  process.abort = function aborted(): never {
    throw new ProcessEnded('process.abort()', aborted)
  }
  process.kill = function killed(pid, signal): true {
    // 0 and below: whole groups, and this process among them
    if (pid > 0 && pid !== process.pid) return kill(pid, signal)
    throw new ProcessEnded(`process.kill(${pid}, ${signal ?? 'SIGTERM'})`, killed)
  }
  syncBuiltinESMExports() // for whoever imports them by name
  const { exit, abort, kill: killing } = before
  return {
    [Symbol.dispose]() {
      Object.defineProperties(process, { exit, abort, kill: killing })
      syncBuiltinESMExports()
    },
  }
}

/** What a platform has set off beside its programs gets its turn: a promise that nobody waits for, a timer that is due. */
export const straysHappen = (): Promise<void> => setTimeout(0)

/** A stretch of a trial takes milliseconds of processor time. */
const LONGEST_STRETCH_MS = 3_000

/** How long a stretch may take by the clock: the longer, the more others want the same processors. */
export const longestStretchMs = (load?: number, processors?: number): number =>
  onBusyMachine(LONGEST_STRETCH_MS, load, processors)

const STRETCH = Symbol.for('seatrial.stretch')

/** Node stops only what a script of its own began: this one calls what is left for it. */
const script = new Script("globalThis[Symbol.for('seatrial.stretch')]()", { filename: STRETCH_FILE })

/** The global object of that script: jest gives its tests another one. */
const home = new Script('globalThis').runInThisContext() as object

let sampler: Sampler | undefined

/** A stretch that has had less of a processor than this may just have been held up: by Ctrl-Z, by `nice`, by a container's limit. */
const COMPUTED_MS = 1_000

/** So often a trial is begun again for that, each time with twice the patience. Then it is a program that blocks its thread. */
const MOST_HELD_UP = 2

function computedMs(): number {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1_000
}

/** @throws HeldUp */
function within({ heldUp }: Trial, stretch: () => void): { readonly at: string | undefined } | undefined {
  sampler ??= new Sampler()
  Object.assign(home, { [STRETCH]: stretch })
  const timeout = longestStretchMs() * 2 ** (heldUp ?? 0)
  const before = computedMs()
  try {
    script.runInThisContext({ timeout })
    return undefined
  } catch (error) {
    if (!(Error.isError(error) && 'code' in error && error.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT')) throw error
    if (heldUp !== undefined && heldUp < MOST_HELD_UP && computedMs() - before < COMPUTED_MS) throw new HeldUp()
    return { at: sampler.standsIn(timeout) }
  }
}

const bounded = (trial: Trial): Trial => ({ ...trial, within: within.bind(undefined, trial) })

/** The simulation, for the reference: it neither ends this process nor computes for ever. */
export const trustedSim: World = {
  name: 'sim',
  run: (trial, signal) => simWorld.run({ ...trial, between: () => setImmediate() }, signal),
}

/** The simulation, for a platform that may do anything. Only `run` holds the process: a hunt holds its own for good, and a test by `guardedSim`. */
export const boundedSim: InstantWorld = {
  name: 'sim',
  async run(trial, signal) {
    using _held = guardProcess()
    let stray: string | undefined
    const note = (error: unknown): void => void (stray ??= stackOf(error))
    process.on('uncaughtException', note)
    try {
      const recording = await trustedSim.run(bounded(trial), signal)
      await straysHappen()
      if (stray === undefined) return recording
      return { ...recording, events: [...recording.events, processCrashed(stray, recording.endedAt)] }
    } finally {
      process.off('uncaughtException', note)
    }
  },
  runNow: (trial) => simWorld.runNow(bounded(trial)),
}

/** The same, in a process that is somebody else's between two trials. */
export const guardedSim: InstantWorld = {
  ...boundedSim,
  runNow(trial) {
    using _held = guardProcess()
    return boundedSim.runNow(trial)
  },
}
