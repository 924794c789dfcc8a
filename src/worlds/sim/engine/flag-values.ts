// The values of flags that `docker` refuses: a unit with one of them never starts. What any release since 20.10 takes is let pass.
//
// Source: docker-run(1).

const WHOLE = /^[-+]?\d+$/
const SIZE = /^\d*\.?\d+ ?[kmgtp]?i?b?$/i
const LENGTH = /^(?:0|(?:\d*\.?\d+(?:ns|us|µs|ms|s|m|h))+)$/
const MODE = '(?:r[ow]|[zZ]|r?(?:shared|slave|private)|nocopy|delegated|cached|consistent)'

export const IP_ADDRESS = /^(?:\d{1,3}(?:\.\d{1,3}){3}|\[?[\da-f.]*:[\w:.%]+\]?)$/i

const FORMS: readonly (readonly [flags: string, form: RegExp, expected: string])[] = [
  ['time timeout stop-timeout', WHOLE, 'a number of seconds, without a unit'],
  [
    'cpu-shares cpu-period cpu-quota health-retries oom-score-adj pids-limit memory-swappiness',
    WHOLE,
    'a whole number',
  ],
  ['cpus', /^(?:\d+\.?\d*|\.\d+|\d+\/\d+)$/, 'a number'],
  ['memory memory-reservation shm-size', SIZE, 'a size, such as 512m'],
  ['health-interval health-timeout health-start-period', LENGTH, 'a length of time with its unit, such as 5s'],
  ['add-host', /^[^:=]+[:=]./, 'a name and an address'],
  ['env', /^[^=]/, 'a name, and perhaps =value'],
  ['dns', IP_ADDRESS, 'an IP address'],
  ['ulimit', /^\w+=-?\d+(?::-?\d+)?$/, 'a name and its limit, such as nofile=1024'],
  ['mount', /(?:^|,)"?(?:target|dst|destination)=./i, 'a target='],
  ['workdir', /^(?:\/|$)/, 'an absolute path'],
  [
    'volume',
    new RegExp(`^(?!~|$)[^:]*(?::/[^:]*(?::${MODE}(?:,${MODE})*)?)?$`),
    'source:/target without a ~, and perhaps a mode such as :ro',
  ],
]

const BY_FLAG = new Map(FORMS.flatMap(([flags, ...rule]) => flags.split(' ').map((flag) => [flag, rule] as const)))

/** What the flag takes; undefined: the value will do. */
export function expectedOf(flag: string, value: string): string | undefined {
  const [form, expected] = BY_FLAG.get(flag) ?? []
  return form?.test(value) ? undefined : expected
}
