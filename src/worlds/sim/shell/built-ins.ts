// The commands that a shell does itself, and at once.
//
// Source: POSIX.1-2017, XCU 2.14, "Special Built-In Utilities".

import { signalName } from '../engine/run-request.ts'
import { exited, guessed } from '../programs/running.ts'
import { isUnknown } from '../programs/unknown.ts'
import { counted } from './arithmetic.ts'
import { tested } from './conditions.ts'
import { type Result, SUCCEEDED } from './flow.ts'
import { shellOptions } from './options.ts'
import { type Scope, variablesOf } from './scope.ts'
import { parseScript } from './syntax.ts'

/** No result: it has succeeded. */
type BuiltIn = (scope: Scope, args: readonly string[]) => Result | void

const leaving =
  (leaves: 'script' | 'function'): BuiltIn =>
  ({ status }, [code = `${status}`]) => ({ exit: isUnknown(code) ? guessed(0) : exited(Number(code) & 255), leaves })

const test =
  (name: string): BuiltIn =>
  (_, args) => ({ exit: tested(name, args) })

function source(scope: Scope): Result {
  scope.hasOthers = true
  return { exit: guessed(0) }
}

export const BUILT_INS: Readonly<Record<string, BuiltIn>> = {
  exit: leaving('script'),
  return: leaving('function'),
  break: () => ({ ...SUCCEEDED, leaves: 'loop' }),
  continue: () => ({ ...SUCCEEDED, leaves: 'pass' }),
  test: test('test'),
  '[': test('['),
  '[[': test('[['),
  source,
  '.': source,
  read,
  let: count,
  set(scope, args) {
    const { named, rest } = shellOptions(args)
    for (const [name, isOn] of named) scope.options.set(name, isOn)
    if (rest.length > 0 || args.includes('--')) scope.args = [...scope.args.slice(0, 1), ...rest]
  },
  shift(scope, [count = '1']) {
    scope.args = scope.args.toSpliced(1, Number(count))
  },
  unset({ variables }, names) {
    for (const name of names) variables.set(name, '') // and none from elsewhere shows through
  },
  trap({ traps }, args) {
    const [script = '', ...signals] = args.filter((arg) => arg !== '--')
    for (const signal of signals.map((each) => (each === '0' ? 'EXIT' : signalName(each)))) {
      if (script === '-') traps.delete(signal)
      else traps.set(signal, parseScript(script))
    }
  },
  // what these change is not simulated
  ...Object.fromEntries(': alias cd hash shopt type ulimit umask'.split(' ').map((name) => [name, () => {}])),
}

function count(scope: Scope, args: readonly string[]): Result {
  const value = counted(args.join(''), variablesOf(scope))
  return { exit: value === undefined ? guessed(0) : exited(value === 0 ? 1 : 0) }
}

function read(scope: Scope, args: readonly string[]): Result {
  const names = args.filter((arg) => !arg.startsWith('-'))
  if (!scope.input) {
    for (const name of names) scope.variables.delete(name)
    return source(scope)
  }
  const line = scope.input.shift()
  const fields = line?.match(/\S+/g) ?? []
  for (const [index, name] of names.entries()) {
    scope.variables.set(name, fields.slice(index, name === names.at(-1) ? undefined : index + 1).join(' '))
  }
  return { exit: exited(line === undefined ? 1 : 0) }
}
