// The flags of a command as the docker client reads them. The simulation acts on them; on a real machine they tell whose a container is.
//
// Source: docker's own `--help`; github.com/spf13/pflag.

export interface FlagSet {
  /** By their long names; those with a value, and those without. */
  readonly values: Pick<ReadonlySet<string>, 'has'>
  readonly switches: ReadonlySet<string>
  readonly short: Readonly<Record<string, string>>
  /** What follows the first argument is another program's. */
  readonly stopsAtArgument?: boolean
}

/** For whoever stands in for the client, and has words that no shell has expanded. */
export interface FlagChecks {
  /** What this flag takes, if not this value. */
  readonly expected?: (name: string, value: string) => string | undefined
  /** Whether the word is no argument, but flags that are not known. */
  readonly standsForOptions?: (word: string, after: readonly string[]) => boolean
}

export interface ParsedFlags {
  readonly values: ReadonlyMap<string, readonly string[]>
  readonly on: ReadonlySet<string>
  readonly rest: readonly string[]
}

/** The client does not understand its flags. The message is the client's. */
export class FlagsInvalid extends Error {
  readonly code = 'FLAGS_INVALID'
}

/** It is about a flag, and not an argument: the client has another exit code for that. */
export class FlagRefused extends FlagsInvalid {}

/** @throws FlagsInvalid */
export function parseFlags(args: readonly string[], flags: FlagSet, checks: FlagChecks = {}): ParsedFlags {
  const values = new Map<string, readonly string[]>()
  const on = new Set<string>()
  const rest: string[] = []
  const left = [...args]
  const take = (name: string, shown: string, value: string | undefined): void => {
    if (flags.switches.has(name)) {
      if (value === undefined || TRUE.has(value)) on.add(name)
      else on.delete(name)
      return
    }
    if (!flags.values.has(name)) throw new FlagRefused(`unknown flag: ${shown}`)
    const given = value ?? left.shift()
    if (given === undefined) throw new FlagRefused(`flag needs an argument: ${shown}`)
    const expected = checks.expected?.(name, given)
    if (expected) throw new FlagRefused(`invalid argument "${given}" for "${shown}" flag: expected ${expected}`)
    values.set(name, [...(values.get(name) ?? []), given])
  }
  for (let arg = left.shift(); arg !== undefined; arg = left.shift()) {
    if (arg === '--') break
    if (arg.startsWith('--')) {
      const [, name = '', value] = /^--([^=]*)(?:=(.*))?$/s.exec(arg) ?? []
      take(name, `--${name}`, value)
    } else if (arg.startsWith('-') && arg !== '-') {
      takeShort(arg, flags, take)
    } else if (checks.standsForOptions?.(arg, left) !== true) {
      rest.push(arg)
      if (flags.stopsAtArgument) break
    }
  }
  return { values, on, rest: [...rest, ...left] }
}

const TRUE: ReadonlySet<string> = new Set(['1', 't', 'T', 'true', 'TRUE', 'True'])

/** Several switches may stand together, the last with its value: `-dp 80:80`, `-p80:80`, `-t=false`. */
function takeShort(
  arg: string,
  flags: FlagSet,
  take: (name: string, shown: string, value: string | undefined) => void,
): void {
  for (let i = 1; i < arg.length; i++) {
    const letter = arg[i] as string
    const name = Object.hasOwn(flags.short, letter) ? flags.short[letter] : undefined
    if (name === undefined) throw new FlagRefused(`unknown shorthand flag: '${letter}' in ${arg}`)
    const after = arg.slice(i + 1)
    if (after.startsWith('=')) return take(name, `-${letter}`, after.slice(1))
    if (flags.values.has(name)) return take(name, `-${letter}`, after === '' ? undefined : after)
    take(name, `-${letter}`, undefined)
  }
}

const words = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/))

/** From the long names, with blanks between them. */
export const flagSet = (values: string, switches = '', short: FlagSet['short'] = {}): FlagSet => ({
  values: words(values),
  switches: words(`help ${switches}`),
  short,
})

/** Of `docker run` and `docker create`. */
export const RUN_FLAGS: FlagSet = {
  values: words(`
    add-host annotation attach blkio-weight blkio-weight-device cap-add cap-drop cgroup-parent cgroupns cidfile cpu-period
    cpu-quota cpu-rt-period cpu-rt-runtime cpu-shares cpus cpuset-cpus cpuset-mems detach-keys device device-cgroup-rule
    device-read-bps device-read-iops device-write-bps device-write-iops dns dns-opt dns-option dns-search domainname
    entrypoint env env-file expose gpus group-add health-cmd health-interval health-retries health-start-interval
    health-start-period health-timeout hostname ip ip6 ipc isolation kernel-memory label label-file link link-local-ip
    log-driver log-opt mac-address memory memory-reservation memory-swap memory-swappiness mount name net net-alias network
    network-alias oom-score-adj pid pids-limit platform publish pull restart runtime security-opt shm-size stop-signal
    stop-timeout storage-opt sysctl tmpfs ulimit user userns uts volume volume-driver volumes-from workdir`),
  switches: words(`
    detach disable-content-trust help init interactive no-healthcheck oom-kill-disable privileged publish-all quiet read-only
    rm sig-proxy tty use-api-socket`),
  short: {
    ...{
      a: 'attach',
      c: 'cpu-shares',
      d: 'detach',
      e: 'env',
      h: 'hostname',
      i: 'interactive',
      l: 'label',
      m: 'memory',
    },
    ...{ p: 'publish', P: 'publish-all', q: 'quiet', t: 'tty', u: 'user', v: 'volume', w: 'workdir' },
  },
  stopsAtArgument: true,
}

/** Of most other commands together: no letter means two things where it matters. */
export const OTHER_FLAGS: FlagSet = {
  values: words(`
    detach-keys env env-file filter format last platform signal since tail time timeout type until user workdir`),
  switches: words(`
    all all-tags attach debug detach details digests disable-content-trust follow force help human interactive latest link no-prune
    no-stdin no-trunc privileged quiet sig-proxy size timestamps tree tty volumes`),
  short: {},
}

/** What a letter stands for in a command; most have it from this table. */
export const SHORT: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  start: { a: 'attach', i: 'interactive' },
  stop: { s: 'signal', t: 'time' },
  restart: { s: 'signal', t: 'time' },
  kill: { s: 'signal' },
  rm: { f: 'force', l: 'link', v: 'volumes' },
  rmi: { f: 'force' },
  inspect: { f: 'format' },
  'container-inspect': { f: 'format' },
  logs: { f: 'follow', n: 'tail', t: 'timestamps' },
  pull: { a: 'all-tags', q: 'quiet' },
  exec: { d: 'detach', e: 'env', i: 'interactive', t: 'tty', u: 'user', w: 'workdir' },
  history: { H: 'human' },
  '': { a: 'all', f: 'filter', l: 'latest', n: 'last', q: 'quiet', s: 'size' },
}
