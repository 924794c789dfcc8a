// The signals of Linux, by their names without `SIG`.
//
// Source: signal(7).

export type Signal = string

/** In the order of their numbers, from 1. */
const STANDARD =
  `HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU
  XFSZ VTALRM PROF WINCH IO PWR SYS`.split(/\s+/)

const [RTMIN, RTMAX] = [34, 64]

/** With or without `SIG`, or by its number. */
export function signalNamed(text: string): Signal | undefined {
  const number = /^\d+$/.test(text) ? Number(text) : signalNumber(text.replace(/^SIG/, ''))
  return number >= RTMIN && number <= RTMAX ? `RTMIN+${number - RTMIN}` : STANDARD[number - 1]
}

/** 0: there is no such signal. */
export function signalNumber(name: Signal): number {
  if (!/^RT(?:MIN(?:\+\d+)?|MAX(?:-\d+)?)$/.test(name)) return STANDARD.indexOf(name) + 1
  const number = (name.startsWith('RTMIN') ? RTMIN : RTMAX) + Number(name.slice('RTMIN'.length))
  return number >= RTMIN && number <= RTMAX ? number : 0
}

/** `PIPE` too, since systemd has the processes of units ignore it. */
const HARMLESS: ReadonlySet<Signal> = new Set(['CHLD', 'CONT', 'URG', 'WINCH', 'PIPE', 'STOP', 'TSTP', 'TTIN', 'TTOU'])

/** Whether it ends a process that does not handle it. */
export const isFatal = (signal: Signal): boolean => !HARMLESS.has(signal)
