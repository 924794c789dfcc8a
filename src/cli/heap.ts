// How V8 keeps the objects of a process that simulates: docs/ARCHITECTURE.md, Memory.

import { setFlagsFromString } from 'node:v8'

/**
 * V8 makes objects old at once where their like have lived long. Those of a trial all end with it, and would keep each other
 * until the next full collection. It holds for all threads of the process.
 */
export const keepTrialsYoung = (): void => setFlagsFromString('--no-allocation-site-pretenuring')
