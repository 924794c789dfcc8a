// What a script has set so far. A subshell begins with a copy.
//
// Source: POSIX.1-2017, XCU 2.5, "Parameters and Variables", and 2.12, "Shell Execution Environment".

import type { Numbers } from './arithmetic.ts'
import { Jobs, SHELL_ID } from './jobs.ts'
import type { Node } from './syntax.ts'

export interface Scope {
  readonly variables: Map<string, string>
  /** There may be variables that are not known: from a file that was read, or from the container's image. */
  hasOthers: boolean
  /** `$0`, `$1`, … */
  args: readonly string[]
  readonly functions: Map<string, Node>
  /** See ShellOptions. */
  readonly options: Map<string, boolean>
  /** What is run at a signal, or at `EXIT`. Undefined: nothing, and the signal is ignored. */
  readonly traps: Map<string, Node | undefined>
  readonly jobs: Jobs
  /** The lines that `read` has yet to get; undefined: they are not known. */
  input?: string[] | undefined
  /** Another command writes to its input. */
  isPiped: boolean
  /** `$?` */
  status: number
  /** `$!` */
  lastJob?: string
}

export const copyOf = (scope: Scope): Scope => ({
  ...scope,
  variables: new Map(scope.variables),
  functions: new Map(scope.functions),
  options: new Map(scope.options),
  traps: new Map(),
  jobs: new Jobs(scope.jobs),
})

/** As words and sums read and set them. */
export const variablesOf = (scope: Scope): Numbers => ({
  known: { get: (name) => parameterOf(scope, name) },
  assign: (name, value) => scope.variables.set(name, value),
  others: scope.hasOthers,
})

/** What follows `$`. Undefined: nothing has set it. */
function parameterOf({ args, lastJob, status, variables }: Scope, name: string): string | undefined {
  switch (name) {
    case '?':
      return `${status}`
    case '$':
      return `${SHELL_ID}`
    case '!':
      return lastJob ?? ''
    case '#':
      return `${args.length - 1}`
    case '@':
    case '*':
      return args.slice(1).join(' ')
    default:
      return /^\d/.test(name) ? (args[Number(name)] ?? '') : variables.get(name)
  }
}
