// Wrong on purpose: the update engine does all that it should, and does not tell the history that an update is installed.

import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import { FirstOf, type Operation, type Program, Record, Spawn } from '../../src/runtime/operation.ts'

/** The program, and all that it starts, without their events of one kind. */
export function* unrecorded<T>(kind: string, program: Program<T>): Program<T> {
  let step = program.next()
  while (step.done !== true) {
    const isLeftOut = step.value instanceof Record && step.value.event.kind === kind
    step = program.next(isLeftOut ? undefined : yield passedOn(kind, step.value))
  }
  return step.value
}

function passedOn(kind: string, operation: Operation<unknown>): Operation<unknown> {
  if (operation instanceof Spawn) return new Spawn(operation.name, unrecorded(kind, operation.program))
  if (!(operation instanceof FirstOf)) return operation
  const programs = Object.entries(operation.programs as { [name: string]: Program<unknown> })
  return new FirstOf(Object.fromEntries(programs.map(([name, program]) => [name, unrecorded(kind, program)])))
}

const platform: Platform = {
  ...reference,
  name: 'installs-unrecorded',
  updateEngine: (context, handle) => unrecorded('update.installed', reference.updateEngine(context, handle)),
}
export default platform
