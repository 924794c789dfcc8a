// Programs that only start another one in some way: `/usr/bin/env A=b`, `timeout 10`, `nice -n 5`.

import { assignmentOf } from './variables.ts'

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
  'systemd-inhibit': { valued: /^--(what|who|why|mode)$/, before: 0 },
  stdbuf: { valued: /^(-[ioe]|--input|--output|--error)$/, before: 0 },
  taskset: { valued: /^$/, before: 1 },
  chrt: { valued: /^-[TPD]$/, before: 1 },
  flock: { valued: /^(-[a-z]*[wE]|--timeout|--wait|--conflict-exit-code)$/, before: 1 },
}

/** A variable that is a word of its own. Among options it stands for more of them, or for none: `docker run $OPTS web`. */
export const isVariable = (word: string): boolean => /^\$(?:\w+|\{\w+\})$/.test(word)

export interface Wrapping {
  /** The wrapper's own arguments. */
  readonly own: readonly string[]
  readonly assigns: Readonly<Record<string, string>>
  /** What it starts. */
  readonly argv: readonly string[]
}

/** Undefined: the program of this name is no wrapper, or starts nothing. */
export function wrappingOf(name: string, argv: readonly string[]): Wrapping | undefined {
  const wrapper = Object.hasOwn(WRAPPERS, name) ? WRAPPERS[name] : undefined
  if (!wrapper) return undefined
  const assigns: Record<string, string> = {}
  let i = 1
  for (; i < argv.length; i++) {
    const arg = argv[i] as string
    const [variable, value = ''] = assignmentOf(arg) ?? []
    if (variable !== undefined) assigns[variable] = value
    else if (wrapper.valued.test(arg)) i++
    else if (!arg.startsWith('-') && !(wrapper.before === 0 && isVariable(arg) && i + 1 < argv.length)) break
  }
  const first = i + wrapper.before
  return first < argv.length ? { own: argv.slice(1, first), assigns, argv: argv.slice(first) } : undefined
}
