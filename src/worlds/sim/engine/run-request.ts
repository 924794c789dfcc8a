// What `docker run` and `docker create` ask for.

import { isVariable } from '../../../fleet/manager/read/wrappers.ts'
import { signalNamed } from '../../../fleet/manager/signals.ts'
import { FlagsInvalid, RUN_FLAGS } from '../../docker-flags.ts'
import type { Order } from '../programs/running.ts'
import { isUnknown, nameIn } from '../programs/unknown.ts'
import { checkTogether, conflict } from './at-odds.ts'
import type { ContainerRequest } from './container.ts'
import { spanOf } from './flag-values.ts'
import { checkedFlags } from './flags.ts'
import { checkMounts, volumesIn } from './mounts.ts'
import { parsePublish } from './publish.ts'
import { imageNamed } from './replies.ts'
import { restartPolicy } from './restart-policy.ts'

export interface RunRequest {
  readonly container: ContainerRequest
  readonly isDetached: boolean
  /** The client hands its signals on to the container. */
  readonly isProxy: boolean
  readonly pull: string
  /** `-it`: no unit has a terminal. */
  readonly needsTerminal: boolean
}

const HEALTH_MS = 30_000
const STOP_MS = 10_000

/** @throws FlagsInvalid */
export function runRequest(args: readonly string[], { environment, unit }: Order): RunRequest {
  const flags = checkedFlags(args, RUN_FLAGS)
  const { on, rest, values } = flags
  const all = (flag: string): readonly string[] => values.get(flag) ?? []
  const last = (flag: string): string | undefined => all(flag).at(-1)
  /** What has to make sense. A name may be any word. */
  const known = (flag: string): string | undefined => all(flag).findLast((value) => !isUnknown(value))
  const [image, ...command] = rest
  if (image === undefined) throw new FlagsInvalid('requires at least 1 argument')
  const restart = restartPolicy(known('restart') ?? 'no')
  const removes = on.has('rm')
  if (removes && restart.kind !== 'no') throw conflict('restart', 'rm')
  const name = last('name')?.replace(/^\//, '')
  const entrypoint = last('entrypoint')
  const network = networkIn(known('network') ?? known('net') ?? 'bridge')
  const isWhole = !args.some(isVariable)
  checkMounts(values)
  checkTogether(flags, network, isWhole)
  // in any other network a link is only another name
  const hasLinks = isWhole && /^(?:bridge|default)$/.test(last('network') ?? last('net') ?? 'bridge')
  const sharing = [...all('pid'), ...all('ipc')].flatMap((mode) => /^container:(.+)/.exec(mode)?.[1] ?? [])
  const joins = containersIn([...sharing, ...(hasLinks ? all('link') : [])])
  const publishes = network === 'host' ? [] : all('publish').flatMap(parsePublish)
  return {
    container: {
      name: name ? nameIn(unit, name) : undefined,
      image: imageNamed(image),
      argv: entrypoint === undefined || entrypoint === '' ? command : [entrypoint, ...command],
      hasNoProgram: entrypoint?.includes(' ') === true && !isUnknown(entrypoint),
      environment: variablesGiven(all('env'), environment),
      unit,
      publishes,
      removes,
      restart,
      network,
      hasInit: on.has('init'),
      hasTerminal: on.has('tty'),
      takesInput: on.has('interactive'),
      labels: all('label'),
      volumes: volumesIn(values),
      needs: [...containersIn(all('volumes-from')), ...joins],
      joins,
      healthMs: last('health-cmd') === undefined ? undefined : spanOf(last('health-interval') ?? '') || HEALTH_MS,
      stopSignal: signalName(known('stop-signal') ?? 'TERM'),
      stopMs: known('stop-timeout') === undefined ? STOP_MS : Number(known('stop-timeout')) * 1_000,
    },
    isDetached: on.has('detach'),
    isProxy: !args.includes('--sig-proxy=false'),
    pull: last('pull') ?? 'missing',
    needsTerminal: on.has('interactive') && on.has('tty'),
  }
}

/** `shop`, or `name=shop,alias=web`. */
const networkIn = (value: string): string => /(?:^|,)name=([^,]*)/.exec(value)?.[1] ?? (value || 'bridge')

/** Of values such as `db:sql`, those that are known. */
const containersIn = (values: readonly string[]): readonly string[] =>
  values.map((value) => value.replace(/:.*$/, '')).filter((name) => !isUnknown(name))

/** By the values of `--env`: a name alone hands on what the client has. */
export const variablesGiven = (values: readonly string[], ofClient: Order['environment']): Order['environment'] =>
  Object.fromEntries(
    values.flatMap((given) => {
      const at = given.indexOf('=')
      if (at >= 0) return [[given.slice(0, at), given.slice(at + 1)]]
      return Object.entries(ofClient).filter(([name]) => name === given)
    }),
  )

/** `SIGTERM`, `term` and `15` are TERM. */
export const signalName = (text: string): string => signalNamed(text.toUpperCase()) ?? text.toUpperCase()
