// How V8 runs a process that simulates: docs/ARCHITECTURE.md, Memory and Compilers.

import { setFlagsFromString } from 'node:v8'

/**
 * V8 makes objects old at once where their like have lived long. Those of a trial all end with it, and would keep each other
 * until the next full collection.
 */
const KEEP_TRIALS_YOUNG = '--no-allocation-site-pretenuring'

/**
 * A trial spreads its time over thousands of functions, and V8 would optimise them all at once, on the cores that are to hunt. It is
 * to wait three times as long with its quick compiler, Maglev, and thirty times with its slow one.
 */
const OPTIMISE_LATER = ['--invocation-count-for-maglev=1200', '--invocation-count-for-turbofan=100000']

/** Node is built without it for some processors: code that waits for the slow compiler is not optimised at all there. */
const hasMaglev = Boolean(Reflect.get(process.config.variables, 'v8_enable_maglev'))

export const FLAGS_FOR_TRIALS: readonly string[] = [KEEP_TRIALS_YOUNG, ...(hasMaglev ? OPTIMISE_LATER : [])]

/** It holds for all threads of the process. */
export const tuneForTrials = (): void => setFlagsFromString(FLAGS_FOR_TRIALS.join(' '))

/**
 * For a process with a thread at work on each core. V8 would share every collection of young objects with helper threads, and then
 * wait for them to get a core.
 */
export const tuneForAllCores = (): void => setFlagsFromString('--no-parallel-scavenge')
