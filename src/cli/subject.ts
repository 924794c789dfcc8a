// Protects this process from the platform on trial, which runs in it. A call that would end the process throws instead, and a
// program that computes for ever is stopped: both count as a crash of the platform.

import { syncBuiltinESMExports } from 'node:module'
import { setImmediate, setTimeout } from 'node:timers/promises'
import { types } from 'node:util'
import { Script } from 'node:vm'
import { simWorld } from '../worlds/sim/sim-world.ts'
import type { InstantWorld, World } from '../worlds/world.ts'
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

function within(stretch: () => void): { readonly at: string | undefined } | undefined {
  sampler ??= new Sampler()
  Object.assign(home, { [STRETCH]: stretch })
  const timeout = longestStretchMs()
  try {
    script.runInThisContext({ timeout })
    return undefined
  } catch (error) {
    if (!(types.isNativeError(error) && 'code' in error && error.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT')) throw error
    return { at: sampler.standsIn(timeout) }
  }
}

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
      const recording = await trustedSim.run({ ...trial, within }, signal)
      await straysHappen()
      if (stray === undefined) return recording
      return { ...recording, events: [...recording.events, processCrashed(stray, recording.endedAt)] }
    } finally {
      process.off('uncaughtException', note)
    }
  },
  runNow: (trial) => simWorld.runNow({ ...trial, within }),
}

/** The same, in a process that is somebody else's between two trials. */
export const guardedSim: InstantWorld = {
  ...boundedSim,
  runNow(trial) {
    using _held = guardProcess()
    return boundedSim.runNow(trial)
  },
}
