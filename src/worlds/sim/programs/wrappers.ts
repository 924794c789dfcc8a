// Programs that only start another one in some way: `/usr/bin/env A=b`, `timeout 10`, `nice -n 5`.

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
export function unwrapped(name: string, { argv, environment }: Wrapped): Wrapped | undefined {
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
  return rest.length === 0 ? undefined : { argv: rest, environment: { ...environment, ...added } }
}
