// The values of flags that `docker` refuses: a unit with one of them never starts. What any release since 20.10 takes is let pass.
//
// Source: docker-run(1); capabilities(7).

import { signalNamed } from '../../../fleet/manager/signals.ts'

const WHOLE = /^[-+]?\d+$/
const SIZE = /^\d*\.?\d+ ?[kmgtp]?i?b?$/i
/** The engine gives no container less than 6 MB, and a number without a unit counts bytes. */
const MEMORY = new RegExp(`(?!^[1-9]\\d{0,5}b?$)${SIZE.source}`, 'i')
const LENGTH = /^(?:0|(?:\d*\.?\d+(?:ns|us|µs|ms|s|m|h))+)$/
const MODE = '(?:r[ow]|[zZ]|r?(?:shared|slave|private)|nocopy|delegated|cached|consistent)'

const CAPABILITIES = `
  ALL AUDIT_CONTROL AUDIT_READ AUDIT_WRITE BLOCK_SUSPEND BPF CHECKPOINT_RESTORE CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID
  IPC_LOCK IPC_OWNER KILL LEASE LINUX_IMMUTABLE MAC_ADMIN MAC_OVERRIDE MKNOD NET_ADMIN NET_BIND_SERVICE NET_BROADCAST NET_RAW
  PERFMON SETFCAP SETGID SETPCAP SETUID SYS_ADMIN SYS_BOOT SYS_CHROOT SYS_MODULE SYS_NICE SYS_PACCT SYS_PTRACE SYS_RAWIO
  SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG SYSLOG WAKE_ALARM`
const CAPABILITY = new RegExp(`^(?:CAP_)?(?:${CAPABILITIES.trim().split(/\s+/).join('|')})$`, 'i')

/** The client also knows the other names of three of them. */
export const SIGNAL = {
  test: (value: string) =>
    signalNamed(value.toUpperCase()) !== undefined || /^(?:(?:SIG)?(?:CLD|IOT|POLL))?$/i.test(value),
}

export const IP_ADDRESS = /^(?:\d{1,3}(?:\.\d{1,3}){3}|\[?[\da-f.]*:[\w:.%]+\]?)$/i

const FORMS: readonly (readonly [flags: string, form: Pick<RegExp, 'test'>, expected: string])[] = [
  ['time timeout stop-timeout', WHOLE, 'a number of seconds, without a unit'],
  [
    'cpu-shares cpu-period cpu-quota health-retries oom-score-adj pids-limit memory-swappiness',
    WHOLE,
    'a whole number',
  ],
  ['cpus', /^(?:\d+\.?\d*|\.\d+|\d+\/\d+)$/, 'a number'],
  ['shm-size', SIZE, 'a size, such as 512m'],
  ['memory memory-reservation', MEMORY, 'a size with its unit, such as 512m'],
  ['health-interval health-timeout health-start-period', LENGTH, 'a length of time with its unit, such as 5s'],
  ['add-host', /^[^:=]+[:=]./, 'a name and an address'],
  ['env label', /^[^=]/, 'a name, and perhaps =value'],
  ['dns', IP_ADDRESS, 'an IP address'],
  ['subnet ip-range', /^[^/]+\/\d+(?:,|$)/, 'an address and the length of its prefix, such as 10.9.0.0/24'],
  ['ulimit', /^\w+=-?\d+(?::-?\d+)?$/, 'a name and its limit, such as nofile=1024'],
  ['tmpfs', /^\/./, 'an absolute path'],
  ['expose', /^\d+(?:-\d+)?(?:\/\w*)?$/, 'a port of the container alone: --publish takes two'],
  ['pid', /^(?:host|container:.+)?$/, 'host or container:NAME'],
  ['ipc', /^(?:none|private|shareable|host|container:.+)?$/, 'none, private, shareable, host or container:NAME'],
  ['sysctl', /^(?:net|kernel|fs\.mqueue)\.[^=]+=/, 'a setting of the container, such as net.core.somaxconn=1024'],
  [
    'security-opt',
    /^(?:no-new-privileges|writable-cgroups|disable|.+[=:].*)$/,
    'a name and its value, such as seccomp=unconfined',
  ],
  ['cap-add cap-drop', CAPABILITY, 'one capability, such as NET_ADMIN'],
  ['stop-signal', SIGNAL, 'a signal, such as SIGQUIT'],
  ['workdir', /^(?:\/|$)/, 'an absolute path'],
  [
    'volume',
    new RegExp(`^(?!~|$|[^/.:][^:/]*/[^:]*:)[^:]*(?::/[^:]+(?::${MODE}(?:,${MODE})*)?)?$`),
    'source:/target, from a name or a path that begins with /, and perhaps a mode such as :ro',
  ],
]

const BY_FLAG = new Map(FORMS.flatMap(([flags, ...rule]) => flags.split(' ').map((flag) => [flag, rule] as const)))

/** What the flag takes; undefined: the value will do. */
export function expectedOf(flag: string, value: string): string | undefined {
  const [form, expected] = BY_FLAG.get(flag) ?? []
  return form?.test(value) ? undefined : expected
}

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 }

/** A length of time as Go has it, `1m30s`, in milliseconds. Undefined: it is none. */
export function spanOf(text: string): number | undefined {
  if (!LENGTH.test(text)) return undefined
  const parts = [...text.matchAll(/([\d.]+)(\D+)/g)]
  return parts.reduce((sum, [, count, unit = '']) => sum + Number(count) * (UNIT_MS[unit] ?? 0), 0)
}

/** `512m`. 0: it is no size, as `-1` for no limit. */
export function bytesOf(text: string): number {
  if (!SIZE.test(text)) return 0
  const [unit = 'b'] = /[kmgtp]/.exec(text.toLowerCase()) ?? []
  return Number.parseFloat(text) * 1_024 ** 'bkmgtp'.indexOf(unit)
}
