// Ends of a process as settings name them: exit codes and signals.
//
// Source: systemd.service(5), "SuccessExitStatus="; systemd.exec(5), "Process Exit Codes".

import { signalNamed } from '../signals.ts'
import type { Settings } from './settings.ts'

export interface Ends {
  readonly codes: ReadonlySet<number>
  readonly signals: ReadonlySet<string>
}

const NO_ENDS: Ends = { codes: new Set(), signals: new Set() }

/** From which code on they are counted: those of the C library and the LSB, of sysexits(3), and systemd's own. */
const NAMES = {
  0: 'SUCCESS FAILURE INVALIDARGUMENT NOTIMPLEMENTED NOPERMISSION NOTINSTALLED NOTCONFIGURED NOTRUNNING',
  64: 'USAGE DATAERR NOINPUT NOUSER NOHOST UNAVAILABLE SOFTWARE OSERR OSFILE CANTCREAT IOERR TEMPFAIL PROTOCOL NOPERM CONFIG',
  200: `CHDIR NICE FDS EXEC MEMORY LIMITS OOM_ADJUST SIGNAL_MASK STDIN STDOUT CHROOT IOPRIO TIMERSLACK SECUREBITS SETSCHEDULER
    CPUAFFINITY GROUP USER CAPABILITIES CGROUP SETSID CONFIRM STDERR`,
  224: 'PAM NETWORK NAMESPACE NO_NEW_PRIVILEGES SECCOMP SELINUX_CONTEXT PERSONALITY APPARMOR ADDRESS_FAMILIES RUNTIME_DIRECTORY',
  235: `CHOWN SMACK_PROCESS_LABEL KEYRING STATE_DIRECTORY CACHE_DIRECTORY LOGS_DIRECTORY CONFIGURATION_DIRECTORY NUMA_POLICY
    CREDENTIALS BPF`,
  255: 'EXCEPTION',
}

const CODES: ReadonlyMap<string, number> = new Map(
  Object.entries(NAMES).flatMap(([from, names]) =>
    names.split(/\s+/).map((name, index) => [name, Number(from) + index]),
  ),
)

/** Those of a setting's words that say something. */
export function readEnds(settings: Settings, name: string): Ends {
  const values = settings.list('Service', name)
  if (values.length === 0) return NO_ENDS
  const ends = values
    .flatMap((value) => value.split(/\s+/))
    .map((value) => settings.read({ section: 'Service', name, value }, endOf))
  return {
    codes: new Set(ends.filter((end) => typeof end === 'number')),
    signals: new Set(ends.filter((end) => typeof end === 'string')),
  }
}

function endOf(word: string): number | string | undefined {
  if (!/^\d+$/.test(word)) return CODES.get(word) ?? signalNamed(word)
  return Number(word) <= 255 ? Number(word) : undefined
}
