// Programs that only start another one in some way: `/usr/bin/env A=b`, `timeout 10`, `nice -n 5`.

import { behaviourOf } from '../../../machine/app.ts'
import { signalName } from '../engine/run-request.ts'
import type { TimeLimit } from './timed-run.ts'
import { isVariable } from './unknown.ts'

interface Wrapped {
  readonly argv: readonly string[]
  readonly environment: Readonly<Record<string, string>>
}

/** The flags of each that have a value of their own, and how many arguments come before the program. */
const WRAPPERS: Readonly<Record<string, { readonly valued: RegExp; readonly before: number }>> = {
  env: { valued: /^(-u|--unset|-C|--chdir)$/, before: 0 },
  timeout: { valued: /^(-s|--signal|-k|--kill-after)$/, before: 1 },
  nice: { valued: /^(-n|--adjustment)$/, before: 0 },
  ionice: { valued: /^-[cn]$/, before: 0 },
  nohup: { valued: /^$/, before: 0 },
  setsid: { valued: /^$/, before: 0 },
  sudo: { valued: /^-[ugpC]$/, before: 0 },
  exec: { valued: /^-a$/, before: 0 },
  time: { valued: /^-[fo]$/, before: 0 },
  'systemd-cat': { valued: /^-[tp]$/, before: 0 },
}

const ASSIGNMENT = /^([A-Za-z_]\w*)=(.*)$/s

/** What such a program starts; undefined: it is none, or starts nothing. */
export function unwrapped(
  name: string,
  { argv, environment }: Wrapped,
): (Wrapped & { readonly limit?: TimeLimit | undefined }) | undefined {
  const wrapper = Object.hasOwn(WRAPPERS, name) ? WRAPPERS[name] : undefined
  if (!wrapper) return undefined
  const added: Record<string, string> = {}
  let i = 1
  for (; i < argv.length; i++) {
    const arg = argv[i] as string
    const [, variable, value = ''] = ASSIGNMENT.exec(arg) ?? []
    if (variable !== undefined) added[variable] = value
    else if (wrapper.valued.test(arg)) i++
    else if (!arg.startsWith('-') && !(wrapper.before === 0 && isVariable(arg) && i + 1 < argv.length)) break
  }
  const rest = argv.slice(i + wrapper.before)
  if (rest.length === 0) return undefined
  const limit = name === 'timeout' ? limitOf(argv.slice(1, i), argv[i] ?? '') : undefined
  return { argv: rest, environment: { ...environment, ...added }, limit }
}

/** @param length written as for `sleep`; 0 is no limit */
function limitOf(flags: readonly string[], length: string): TimeLimit | undefined {
  const ms = behaviourOf(['sleep', length])?.ends?.afterMs ?? 0
  return ms === 0 ? undefined : { ms, signal: signalAmong(flags) }
}

/** What `-s` or `--signal` says, else TERM. */
export const signalAmong = (flags: readonly string[]): string =>
  signalName(/(?:^| )(?:-s|--signal)[ =]?(\w+)/.exec(flags.join(' '))?.[1] ?? 'TERM')
