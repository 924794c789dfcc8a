// The variables of one start of a service: those of its file, of the machine's files, and what systemd tells each command.
//
// Source: systemd.exec(5), "Environment Variables in Spawned Processes"; src/core/service.c, service_spawn.

import type { UnitName } from '../../unit.ts'
import { idOf, kindAt } from '../machine-files.ts'
import type { MachineFiles } from '../manager.ts'
import type { Exit } from '../processes.ts'
import { assignments } from '../read/environment-file.ts'
import type { Service } from '../read/service.ts'
import type { Variables } from '../read/variables.ts'
import type { Result } from './result.ts'

export interface StartEnvironment {
  readonly variables: Variables
  /** A file of which nothing is known is there, and has the variables that the unit lacks. */
  readonly hasOthers: boolean
}

/** A text: a file is missing that it requires. */
export function environmentOf(service: Service, files: MachineFiles): StartEnvironment | string {
  let [variables, hasOthers] = [service.environment, false]
  for (const { path, mayBeMissing } of service.environmentFiles) {
    const isMissing = kindAt(path, files) === 'missing'
    if (isMissing && !mayBeMissing) return `there is no file ${path}`
    hasOthers ||= !isMissing && !Object.hasOwn(files, path)
    variables = { ...variables, ...assignments(files[path] ?? '') }
  }
  const { unset } = service
  if (unset.length === 0) return { variables, hasOthers }
  const left = Object.entries(variables).filter(
    ([name, value]) => !unset.includes(name) && !unset.includes(`${name}=${value}`),
  )
  return { variables: Object.fromEntries(left), hasOthers }
}

/** Another one for each start. It is worked out only for a command that names it. */
export const invocationOf = (unit: UnitName, startedAt: number, argv: readonly string[]): Variables | undefined =>
  argv.some((word) => word.includes('INVOCATION_ID')) ? { INVOCATION_ID: idOf(`${unit} ${startedAt}`) } : undefined

/** What the commands of a stop are told. @param main how the main process has ended, if it has */
export const ofEnd = (result: Result, main: Exit | undefined): Variables => ({
  SERVICE_RESULT: result,
  ...(main && { EXIT_CODE: main.kind, EXIT_STATUS: main.kind === 'exited' ? String(main.code) : main.signal }),
})
