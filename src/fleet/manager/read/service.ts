// A service as its unit file has it: what it runs, how it stops, when it is started again. A value; what it does is in
// run/service-unit.ts.
//
// Source: systemd.service(5), systemd.kill(5), systemd.exec(5); src/core/service.c, service_verify. Settings that are not here
// are without effect on what a trial can see.

import type { ProcessRole } from '../processes.ts'
import { type Signal, signalNamed } from '../signals.ts'
import { accountsOf } from './accounts.ts'
import { BadSetting, type CommandLine, commandLines } from './command-line.ts'
import { type Ends, readEnds } from './ends.ts'
import { type EnvironmentSettings, readEnvironment } from './environment.ts'
import { checkStrict } from './refused.ts'
import type { Settings } from './settings.ts'
import type { Expand } from './specifiers.ts'

const TYPES = ['simple', 'exec', 'idle', 'oneshot', 'notify', 'dbus', 'forking'] as const
/** When it has started: once its main process was, once that has ended, or once it says so. */
export type ServiceType = (typeof TYPES)[number]

export const RESTARTS = ['no', 'on-success', 'on-failure', 'on-abnormal', 'on-watchdog', 'on-abort', 'always'] as const
export type RestartPolicy = (typeof RESTARTS)[number]

const KILL_MODES = ['control-group', 'mixed', 'process', 'none'] as const
/** Which processes are ended with a unit: all, or the main one at first, or that alone, or none. */
export type KillMode = (typeof KILL_MODES)[number]

export interface Service extends EnvironmentSettings {
  readonly type: ServiceType
  readonly commands: Readonly<Record<ProcessRole, readonly CommandLine[]>>
  /** The users and groups that its machine must have, as settings: `User=shop`. */
  readonly accounts: readonly string[]
  readonly restart: RestartPolicy
  readonly restartMs: number
  /** After these ends of its main process it is never started again by itself, after those always. */
  readonly restartNever: Ends
  readonly restartAlways: Ends
  /** How long each step of a start may take, in milliseconds; perhaps Infinity, as the next three. */
  readonly startTimeoutMs: number
  readonly stopTimeoutMs: number
  readonly runtimeMaxMs: number
  /** A main process that says nothing for so long gets `watchdogSignal`. */
  readonly watchdogMs: number
  readonly watchdogSignal: Signal
  readonly remainsAfterExit: boolean
  readonly killMode: KillMode
  readonly killSignal: Signal
  /** False: what does not end by that signal is left alone. */
  readonly sendsKill: boolean
  /** SIGHUP follows `killSignal` at once. */
  readonly sendsHangUp: boolean
  /** How its main process may end besides. */
  readonly clean: Ends
  /** At most `burst` starts in `intervalMs`; 0: any number. */
  readonly startLimit: { readonly intervalMs: number; readonly burst: number }
}

export interface ServiceDefaults {
  /** Where the file has no TimeoutStopSec; milliseconds. */
  readonly stopTimeoutMs: number
}

const START_TIMEOUT_MS = 90_000
const RESTART_MS = 100
const START_LIMIT = { intervalMs: 10_000, burst: 5 }

const BUS_NAME = /^[A-Za-z_-][\w-]*(?:\.[A-Za-z_-][\w-]*)+$/

const OPTION_OF_ROLE = {
  condition: 'ExecCondition',
  'start-pre': 'ExecStartPre',
  main: 'ExecStart',
  'start-post': 'ExecStartPost',
  stop: 'ExecStop',
  'stop-post': 'ExecStopPost',
} as const satisfies Record<ProcessRole, string>

/**
 * Reads a service.
 * @throws BadSetting
 */
export function readService(settings: Settings, expand: Expand, defaults: ServiceDefaults): Service {
  const commands = readCommands(settings, expand)
  const busName = settings.last('Service', ['BusName'], (text) => BUS_NAME.exec(text)?.[0], expand)
  const type = settings.oneOf('Service', 'Type', TYPES) ?? unsaidType(commands, busName)
  const list = (name: string): Ends => readEnds(settings, name)
  const { environment, environmentFiles, unset } = readEnvironment(settings, expand)
  checkStrict('Service', settings, expand)
  const service: Service = {
    type,
    commands,
    environment,
    environmentFiles,
    unset,
    accounts: accountsOf(settings, expand),
    restart: settings.oneOf('Service', 'Restart', RESTARTS) ?? 'no',
    restartMs: settings.span('Service', 'RestartSec') ?? RESTART_MS,
    restartNever: list('RestartPreventExitStatus'),
    restartAlways: list('RestartForceExitStatus'),
    startTimeoutMs:
      limited(settings.span('Service', 'TimeoutStartSec', 'TimeoutSec')) ??
      (type === 'oneshot' ? Infinity : START_TIMEOUT_MS),
    stopTimeoutMs: limited(settings.span('Service', 'TimeoutStopSec', 'TimeoutSec')) ?? defaults.stopTimeoutMs,
    runtimeMaxMs: settings.span('Service', 'RuntimeMaxSec') ?? Infinity,
    watchdogMs: limited(settings.span('Service', 'WatchdogSec')) ?? Infinity,
    watchdogSignal: settings.last('Service', ['WatchdogSignal'], signalNamed) ?? 'ABRT',
    remainsAfterExit: settings.flag('Service', 'RemainAfterExit') ?? false,
    killMode: settings.oneOf('Service', 'KillMode', [...KILL_MODES, '']) || 'control-group',
    killSignal: settings.last('Service', ['KillSignal'], signalNamed) ?? 'TERM',
    sendsKill: settings.flag('Service', 'SendSIGKILL') ?? true,
    sendsHangUp: settings.flag('Service', 'SendSIGHUP') ?? false,
    clean: list('SuccessExitStatus'),
    startLimit: readStartLimit(settings),
  }
  checkConsistent(service, busName, settings)
  return service
}

/** Without a word a service is what its other settings make of it. */
function unsaidType(commands: Service['commands'], busName: string | undefined): ServiceType {
  if (busName !== undefined) return 'dbus'
  return commands.main.length === 0 ? 'oneshot' : 'simple'
}

/** 0 is no limit: these settings had it so before there was `infinity`. */
const limited = (ms: number | undefined): number | undefined => (ms === 0 ? Infinity : ms)

/** Its newer name, `StartLimitIntervalSec=`, was never taken under `[Service]`. */
const readStartLimit = (settings: Settings): Service['startLimit'] => ({
  intervalMs:
    settings.moved(
      settings.span('Unit', 'StartLimitIntervalSec', 'StartLimitInterval'),
      settings.span('Service', 'StartLimitInterval'),
    ) ?? START_LIMIT.intervalMs,
  burst:
    settings.moved(settings.count('Unit', 'StartLimitBurst'), settings.count('Service', 'StartLimitBurst')) ??
    START_LIMIT.burst,
})

function readCommands(settings: Settings, expand: Expand): Service['commands'] {
  const of = (role: ProcessRole): readonly CommandLine[] =>
    settings.list('Service', OPTION_OF_ROLE[role]).flatMap((value) => commandLines(value, expand))
  return {
    condition: of('condition'),
    'start-pre': of('start-pre'),
    main: of('main'),
    'start-post': of('start-post'),
    stop: of('stop'),
    'stop-post': of('stop-post'),
  }
}

/** @throws BadSetting */
function checkConsistent(service: Service, busName: string | undefined, settings: Settings): void {
  const { type, commands, killMode, remainsAfterExit, restart, restartAlways } = service
  const { main, stop } = commands
  const onlyActs = main.length === 0 && (settings.list('Unit', 'SuccessAction').at(-1) ?? 'none') !== 'none'
  if (main.length === 0 && stop.length === 0 && !onlyActs)
    throw new BadSetting('the service has neither ExecStart nor ExecStop')
  if (type !== 'oneshot' && main.length === 0) throw new BadSetting('only a service of Type=oneshot needs no ExecStart')
  if (type !== 'oneshot' && main.length > 1) {
    throw new BadSetting('only a service of Type=oneshot may have more than one ExecStart')
  }
  if (main.length === 0 && !remainsAfterExit && !onlyActs)
    throw new BadSetting('without ExecStart it needs RemainAfterExit=yes')
  if (type === 'oneshot' && (restart === 'always' || restart === 'on-success')) {
    throw new BadSetting(`Restart=${restart} is not allowed for a service of Type=oneshot`)
  }
  if (type === 'oneshot' && restartAlways.codes.size + restartAlways.signals.size > 0) {
    throw new BadSetting('RestartForceExitStatus is not allowed for a service of Type=oneshot')
  }
  if (type === 'oneshot' && settings.list('Service', 'ExitType').at(-1) === 'cgroup') {
    throw new BadSetting('ExitType=cgroup is not allowed for a service of Type=oneshot')
  }
  if ((killMode === 'process' || killMode === 'none') && settings.list('Service', 'PAMName').length > 0) {
    throw new BadSetting(`KillMode=${killMode} is not allowed beside PAMName`)
  }
  if (type === 'dbus' && busName === undefined) throw new BadSetting('a service of Type=dbus needs a BusName')
}
