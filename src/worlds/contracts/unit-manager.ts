// What fleet relies on in a machine's unit manager, once, for every world: the model of systemd and the real one run this very
// body. What a world brings: `unit-manager/bench.ts`. `unitManagerAgreement` holds the two against each other.

import { describe } from '@jest/globals'
import { opened } from './opened.ts'
import type { UnitMachine } from './unit-manager/bench.ts'
import { commandLinePromises } from './unit-manager/command-lines.ts'
import { containerPromises } from './unit-manager/containers.ts'
import { dependencyPromises } from './unit-manager/dependencies.ts'
import { filePromises } from './unit-manager/files.ts'
import { inStepPromises } from './unit-manager/in-step.ts'
import { orderPromises } from './unit-manager/order.ts'
import { otherTypePromises } from './unit-manager/other-types.ts'
import { startPromises } from './unit-manager/starts.ts'
import { stopPromises } from './unit-manager/stops.ts'

export { unitManagerAgreement } from './unit-manager/agreement.ts'
export { type Failure, STOP_TIMEOUT_MS, type UnitMachine } from './unit-manager/bench.ts'

const OPEN_WITHIN_MS = 120_000

/**
 * Declares the jest tests of one kind of unit manager.
 * @param open starts a machine; called once, closed after the last test
 */
export function unitManagerContract(name: string, open: () => Promise<UnitMachine>): void {
  describe(`the contract of a unit manager: ${name}`, () => {
    const machine = opened(open, OPEN_WITHIN_MS)
    filePromises(machine)
    startPromises(machine)
    stopPromises(machine)
    containerPromises(machine)
    dependencyPromises(machine)
    orderPromises(machine)
    inStepPromises(machine)
    commandLinePromises(machine)
    otherTypePromises(machine)
  })
}
