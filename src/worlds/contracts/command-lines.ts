// What the command lines of units can rely on, on any machine: how `docker` and a shell behave, what an engine keeps when the
// power goes. Once, for every world: the simulation's model and a real engine run this very body. What a world brings:
// `command-lines/bench.ts`.

import { describe } from '@jest/globals'
import type { CommandBench } from './command-lines/bench.ts'
import { clientPromises } from './command-lines/clients.ts'
import { containerPromises } from './command-lines/containers.ts'
import { objectPromises } from './command-lines/objects.ts'
import { powerPromises } from './command-lines/power.ts'
import { shellPromises } from './command-lines/shell.ts'
import { opened } from './opened.ts'

export type { CommandMachine } from './command-lines/bench.ts'

const OPEN_WITHIN_MS = 120_000

/**
 * Declares the jest tests of one kind of machine.
 * @param open called once, closed after the last test
 */
export function commandLineContract(name: string, open: () => Promise<CommandBench>): void {
  describe(`the contract of command lines: ${name}`, () => {
    const bench = opened(open, OPEN_WITHIN_MS)
    containerPromises(bench)
    clientPromises(bench)
    objectPromises(bench)
    shellPromises(bench)
    powerPromises(bench)
  })
}
