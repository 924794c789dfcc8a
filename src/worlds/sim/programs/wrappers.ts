// What a wrapper such as `env` or `timeout` does to the program that it starts.

import { wrappingOf } from '../../../fleet/manager/read/wrappers.ts'
import { behaviourOf } from '../../../machine/app.ts'
import { signalName } from '../engine/run-request.ts'
import type { TimeLimit } from './timed-run.ts'

interface Wrapped {
  readonly argv: readonly string[]
  readonly environment: Readonly<Record<string, string>>
}

/** What such a program starts; undefined: it is none, or starts nothing. */
export function unwrapped(
  name: string,
  { argv, environment }: Wrapped,
): (Wrapped & { readonly limit?: TimeLimit | undefined }) | undefined {
  const wrapping = wrappingOf(name, argv)
  if (!wrapping) return undefined
  const { own, assigns } = wrapping
  const limit = name === 'timeout' ? limitOf(own.slice(0, -1), own.at(-1) ?? '') : undefined
  return { argv: wrapping.argv, environment: { ...environment, ...assigns }, limit }
}

/** @param length written as for `sleep`; 0 is no limit */
function limitOf(flags: readonly string[], length: string): TimeLimit | undefined {
  const ms = behaviourOf(['sleep', length])?.ends?.afterMs ?? 0
  return ms === 0 ? undefined : { ms, signal: signalAmong(flags) }
}

/** What `-s` or `--signal` says, else TERM. */
export const signalAmong = (flags: readonly string[]): string =>
  signalName(/(?:^| )(?:-s|--signal)[ =]?(\w+)/.exec(flags.join(' '))?.[1] ?? 'TERM')
