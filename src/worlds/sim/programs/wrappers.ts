// What a wrapper such as `env` or `timeout` does to the program that it starts.

import { wrappingOf } from '../../../fleet/manager/read/wrappers.ts'
import { behaviourOf } from '../../../machine/app.ts'
import { signalName } from '../engine/run-request.ts'
import type { LockWish } from './locked-run.ts'
import type { TimeLimit } from './timed-run.ts'

interface Wrapped {
  readonly argv: readonly string[]
  readonly environment: Readonly<Record<string, string>>
}

interface Unwrapped extends Wrapped {
  readonly limit?: TimeLimit | undefined
  readonly lock?: LockWish | undefined
}

/** What such a program starts; undefined: it is none, or starts nothing. */
export function unwrapped(name: string, { argv, environment }: Wrapped): Unwrapped | undefined {
  const wrapping = wrappingOf(name, argv)
  if (!wrapping) return undefined
  const { own, assigns } = wrapping
  if (name === 'flock') {
    const [first = '', ...rest] = wrapping.argv
    const isScript = first === '-c' || first === '--command'
    return { argv: isScript ? ['sh', '-c', ...rest] : wrapping.argv, environment, lock: lockOf(own) }
  }
  const limit = name === 'timeout' ? limitOf(own.slice(0, -1), own.at(-1) ?? '') : undefined
  return { argv: wrapping.argv, environment: { ...environment, ...assigns }, limit }
}

/** @param length written as for `sleep`; 0 is no limit */
function limitOf(flags: readonly string[], length: string): TimeLimit | undefined {
  const ms = behaviourOf(['sleep', length])?.ends?.afterMs ?? 0
  return ms === 0 ? undefined : { ms, signal: signalAmong(flags) }
}

/** @param own the flags of `flock`, and its file */
function lockOf(own: readonly string[]): LockWish {
  const flags = ` ${own.slice(0, -1).join(' ')} `
  const seconds = / (?:-[a-z]*w|--timeout|--wait)[ =]?([\d.]+)/.exec(flags)?.[1] ?? Infinity
  return {
    file: own.at(-1) ?? '',
    isShared: / (?:-[a-z]*s|--shared)/.test(flags),
    waitMs: / (?:-[a-z]*n|--nb|--nonblock)/.test(flags) ? 0 : 1_000 * Number(seconds),
    code: Number(/ (?:-[a-z]*E|--conflict-exit-code)[ =]?(\d+)/.exec(flags)?.[1] ?? 1),
  }
}

/** What `-s` or `--signal` says, else TERM. */
export const signalAmong = (flags: readonly string[]): string =>
  signalName(/(?:^| )(?:-s|--signal)[ =]?(\w+)/.exec(flags.join(' '))?.[1] ?? 'TERM')
