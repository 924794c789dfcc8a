// `seatrial fleetlock`: a FleetLock server in front of any etcd, as airlock is one: zincati's machines and locksmith's
// share one semaphore. It has no state and takes no action of its own; any number may run.

import { type Command, InvalidArgumentError, Option } from 'commander'
import type { AirlockRule } from '../../locksmith/fleetlock/airlock.ts'
import { isGroupName } from '../../locksmith/fleetlock/protocol.ts'
import type { FleetLockConfig, FleetLockGroup } from '../../locksmith/fleetlock/server.ts'
import { ZINCATI_GROUP } from '../../locksmith/lock-beside.ts'
import { EXIT, type ExitCode, UsageError } from '../exit.ts'
import { oneCheck } from '../run-check.ts'
import { print, warn } from '../terminal.ts'
import { fromEnvironment } from './etcd-flags.ts'
import { givenBackLine, openedLine } from './fleetlock-words.ts'
import { storeFlag } from './lock-store.ts'
import type { Run } from './operator-runner.ts'
import { ENVIRONMENT, onEtcd, serve, type ServingOptions, servingOptions } from './serving.ts'

/** As with airlock it is always served. */
const DEFAULT_GROUP: FleetLockGroup = { name: ZINCATI_GROUP, slots: 1 }

interface FleetLockOptions extends ServingOptions {
  readonly group?: readonly FleetLockGroup[]
  readonly airlock: AirlockRule | 'give-back' | 'ignore'
  readonly check?: string
}

export const fleetlockOptions = (command: Command): Command =>
  storeFlag(servingOptions(command, 3333), ENVIRONMENT)
    .addOption(
      new Option('--group <name=slots>', 'serve this group; repeat it for more (default: default=1)').argParser(
        addGroup,
      ),
    )
    .option(
      '--check <command>',
      'grant slots only while this command ends with 0: no alert, no job that must not be disturbed',
      oneCheck,
    )
    .addOption(
      fromEnvironment(
        new Option('--airlock <what>', 'what to do with groups that airlock serves from the same etcd')
          .choices(['refuse', 'take-over', 'give-back', 'ignore'])
          .default('refuse'),
        ENVIRONMENT,
      ),
    )
    .addHelpText(
      'after',
      `
The slots are written where a group is new. Later: seatrial locksmithctl --group <name> set-max <slots>
Locksmith's machines share the lock of a group that they name: for default, LOCKSMITHD_GROUP=default.
Also there: GET /metrics for Prometheus, and GET /-/healthy.

--airlock refuse      leaves airlock's groups alone, and refuses their machines. An airlock that comes later is shut out
--airlock take-over   takes all its groups over. Who holds a slot keeps it until it gives it back here
--airlock give-back   gives airlock all groups with their holders, and ends. Stop servers that take over first
--airlock ignore      does not look for airlock; both may grant the same slot`,
    )

export async function fleetlockCommand(options: FleetLockOptions): Promise<ExitCode> {
  const airlock = airlockRuleOf(options)
  if (airlock === 'give-back') return onEtcd(options, ({ run }) => giveBack(run))
  const groups = withDefault(options.group)
  const config: FleetLockConfig = { groups, ...(airlock === 'ignore' ? {} : { airlock }) }
  const { openFleetLock } = await import('../../worlds/docker/http/fleetlock.ts')
  const checked = options.check === undefined ? {} : await checkedBy(options.check)
  return serve(options, {
    what: 'FleetLock',
    open: (http) => openFleetLock({ ...http, config, ...checked }),
    lines: () => groups.map(({ name, slots }) => `group ${name}, slots where it is new: ${slots}`),
    begun: (run) => (airlock === 'ignore' ? Promise.resolve() : open(run, config, airlock)),
  })
}

async function checkedBy(command: string) {
  const [{ answerUnlessHeldBack, CHECK_PORT }, { checkPort }] = await Promise.all([
    import('../../locksmith/fleetlock/held-back.ts'),
    import('./fleetlock-check.ts'),
  ])
  return { answer: answerUnlessHeldBack, ports: { [CHECK_PORT]: checkPort(command, warn) } }
}

/**
 * Airlock's locks are in etcd's v3 store, so whoever serves from v2 alone can neither see them nor move any.
 * @throws UsageError where that is asked for
 */
export function airlockRuleOf({
  store,
  airlock,
}: Pick<FleetLockOptions, 'store' | 'airlock'>): FleetLockOptions['airlock'] {
  if (store !== 'v2') return airlock
  if (airlock === 'refuse' || airlock === 'ignore') return 'ignore'
  throw new UsageError(`--airlock ${airlock}: airlock's locks are in etcd's v3 store, so leave out --store v2`)
}

/** The groups to serve, with the one that is always served. */
export const withDefault = (groups: readonly FleetLockGroup[] = []): readonly FleetLockGroup[] =>
  groups.some(({ name }) => name === DEFAULT_GROUP.name) ? groups : [DEFAULT_GROUP, ...groups]

/** Says what there is to say of airlock. What fails here is tried again at each request. */
async function open(run: Run, config: FleetLockConfig, rule: AirlockRule): Promise<void> {
  const { openGroups } = await import('../../locksmith/fleetlock/groups.ts')
  const opened = await run(openGroups(config, rule))
  if ('reason' in opened) {
    return warn(opened.hidden ? `${opened.reason}: they are not looked at` : `etcd: ${opened.reason}`)
  }
  for (const line of opened.map(openedLine)) if (line !== undefined) warn(line)
}

async function giveBack(run: Run): Promise<ExitCode> {
  const { giveAllBack } = await import('../../locksmith/fleetlock/groups.ts')
  const given = await run(giveAllBack())
  if ('reason' in given) {
    warn(`etcd: ${given.reason}`)
    return EXIT['harness-fault']
  }
  for (const each of given) (each.outcome.kind === 'given' ? print : warn)(givenBackLine(each))
  if (given.length === 0) print('airlock has all its groups')
  return given.every(({ outcome }) => outcome.kind === 'given') ? EXIT.holds : EXIT['harness-fault']
}

/**
 * Reads `name=slots` and adds it to those before.
 * @throws InvalidArgumentError
 */
export function addGroup(text: string, before: readonly FleetLockGroup[] = []): readonly FleetLockGroup[] {
  const [, name = '', digits] = /^(.*)=(\d+)$/s.exec(text) ?? []
  const slots = Number(digits)
  if (!isGroupName(name) || !Number.isSafeInteger(slots)) {
    throw new InvalidArgumentError('expected name=slots, like default=1; a name is of A-Z a-z 0-9 . -')
  }
  if (before.some((group) => group.name === name)) throw new InvalidArgumentError(`the group ${name} is given twice`)
  return [...before, { name, slots }]
}
