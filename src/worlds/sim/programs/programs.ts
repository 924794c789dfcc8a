// The programs of a simulated machine: what a command line stands for. Start here.
//
// What the trial says of a program or an image counts first. An unknown one does what its unit expects of it: it is an app that
// runs until it is stopped, or a command that does its work and ends.

import type { Exit } from '../../../fleet/manager/processes.ts'
import { programName, SHELLS } from '../../../fleet/manager/read/commands.ts'
import { composeDetaches } from '../../../fleet/manager/read/compose.ts'
import { isVariable } from '../../../fleet/manager/read/wrappers.ts'
import type { UnitName } from '../../../fleet/unit.ts'
import { behaviourOf } from '../../../machine/app.ts'
import { type AppSpec, type AppSpecs, namesOfImage, specOf } from '../../../machine/app-spec.ts'
import { commandOf, DockerClient } from '../engine/client.ts'
import type { Engine } from '../engine/engine.ts'
import { printedBy } from '../engine/queries.ts'
import type { Clock } from '../power-timers.ts'
import { tested } from '../shell/conditions.ts'
import { shellOptions } from '../shell/options.ts'
import { ShellRun } from '../shell/shell-run.ts'
import type { Node } from '../shell/syntax.ts'
import { checkedScript } from '../shell/syntax-errors.ts'
import { type App, AppRun } from './app-run.ts'
import { appOf } from './apps.ts'
import { isIdle } from './idle.ts'
import { killRun } from './kill.ts'
import { type FileLocks, locked } from './locked-run.ts'
import type { Ports } from './ports.ts'
import { atOnce, codeOf, exited, type Order, type Place, type Running, type Watcher } from './running.ts'
import { type Systemd, systemctlRun } from './systemctl-run.ts'
import { timed } from './timed-run.ts'
import { isUnknown } from './unknown.ts'
import { unwrapped } from './wrappers.ts'

export interface ProgramParts {
  readonly clock: Clock
  readonly ports: Ports
  readonly locks: FileLocks
  readonly specs: AppSpecs
  readonly engine: () => Engine
  readonly systemd: Systemd
  /** Called for each unknown program or image that is assumed to be an app. */
  readonly assumed: (unit: UnitName, program: string) => void
  /** Called for each that is assumed to be a job, and to end well at once. */
  readonly takenForJob: (unit: UnitName, program: string) => void
}

type Launch = (order: Order, place: Place, watcher: Watcher) => Running | undefined

const ENDS: App = { ends: { afterMs: 0, code: 0 }, onTerm: { kind: 'dies' } }
const FOR_EVER: App = { onTerm: { kind: 'dies' } }
/** A sleep whose length nobody knows. */
const PAUSE: App = { ...ENDS, ends: { afterMs: 5_000, code: 0 } }
const MAY_END: App = { ...ENDS, isGuess: true }

/** Creates the program that a command line runs; `begin` starts it. Undefined: the machine has no such program. */
export function programsOf(parts: ProgramParts): Launch {
  const { clock, specs } = parts
  const launch: Launch = (order, place, watcher) => {
    const { argv, image } = order
    const [program = ''] = argv
    const name = programName(program)
    if (image === undefined && (name === '' || isMistyped(argv) || ownSpec(specs, program)?.missing)) return undefined
    const inner = unwrapped(name, order)
    if (inner) {
      const { limit, lock, ...wrapped } = inner
      const start = (told: Watcher): Running | undefined => launch({ ...order, ...wrapped }, place, told)
      // a container has files of its own
      if (lock && image === undefined) return locked(lock, parts, watcher, start)
      return limit ? timed(limit, clock, watcher, start) : start(watcher)
    }
    if (name === 'docker') {
      const [command, ...args] = commandOf(argv)
      if (APART_FROM_ENGINE.has(command))
        return launch({ ...order, argv: [`docker ${command}`, ...args] }, place, watcher)
      return new DockerClient(order, { engine: parts.engine(), launch }, watcher)
    }
    if (SHELLS.has(name)) {
      const options = shellOptions(argv.slice(1))
      const [first] = options.rest
      const { script, exit } = options.named.has('c') ? givenTo(name, first) : {}
      if (exit) return atOnce(watcher, () => exit)
      const asked = (query: readonly string[]) => printedBy(parts.engine(), query, order.unit)
      // an endless loop that only does this is not gone through
      if (script && first?.includes('systemd-notify')) order.notifies?.()
      if (script) return new ShellRun({ ...options, script }, order, { clock, launch, asked }, place, watcher)
      if (!options.named.has('c') && first !== undefined) return launch({ ...order, argv: [first] }, place, watcher)
    }
    const ordering = image === undefined && systemctlRun(name, order, parts.systemd, watcher)
    if (ordering) return ordering
    const killing = image === undefined && name === 'kill' && killRun(argv.slice(1), parts.systemd, watcher)
    if (killing) return killing
    const app = appFor(order, name, parts)
    return app && new AppRun(app, parts, place, watcher)
  }
  return launch
}

/** A blank too few or too many makes a command of what is none: `[-f /a ]`, `A = 1`. */
const isMistyped = ([program = '', next]: readonly string[]): boolean =>
  /^\[(?!\[?$)/.test(program) || (next === '=' && /^[A-Z_][A-Z\d_]*$/.test(program))

/** What `-c` gives a shell to run, or how it ends without running anything. Neither: the script is not understood. */
function givenTo(
  shell: string,
  text: string | undefined,
): { readonly script?: Node | undefined; readonly exit?: Exit } {
  if (text === undefined) return { exit: exited(2, 'the shell has -c and no script') }
  if (text.trim() === '') return { exit: exited(0) }
  const { script, mistake } = checkedScript(text)
  if (mistake === undefined || shell === 'zsh') return { script } // zsh has a grammar of its own
  return { exit: exited(2, `${shell}: syntax error: ${mistake}`) }
}

/** Commands of `docker` that are unknown programs here: a plugin, whose file nobody reads, and those that follow for ever. */
const APART_FROM_ENGINE: ReadonlySet<string> = new Set(['compose', 'events', 'stats'])

/** Known by their names, but not which containers or processes they mean. */
const STARTS_OR_ENDS = /^(?:docker[ -]compose|p?kill|killall|xargs)$/

/** What a program does that starts no other one. Undefined: the machine does not have it. */
function appFor(order: Order, name: string, { assumed, takenForJob, specs }: ProgramParts): App | undefined {
  const { actsUnseen, argv, image, isDaemon, isJob, notifies, unit } = order
  const [program = '', ...args] = argv
  if (name === 'sleep' && args.some(isUnknown)) return isDaemon ? FOR_EVER : PAUSE
  const behaviour = behaviourOf(argv.filter((word) => !isVariable(word)))
  if (behaviour) return behaviour
  if (name === 'test' || name === '[') {
    const exit = tested(name, args)
    return { ...ENDS, ends: { afterMs: 0, code: codeOf(exit) }, isGuess: exit.isGuess === true }
  }
  if (args.length === 0 && (SHELLS.has(name) || name === 'cat') && order.input === 'open') return FOR_EVER
  if (args.length === 0 && SHELLS.has(name) && order.input === undefined) return ENDS
  const idles = isIdle(name, args)
  const isKnown = idles || name.startsWith('docker')
  if (image === undefined && (name === 'systemd-notify' || !isKnown)) notifies?.()
  if (image === undefined && (!isKnown || STARTS_OR_ENDS.test(name))) actsUnseen?.()
  // an image's own program may well be a server, which would hold up all that comes after it
  if (!(isDaemon || isJob) && image !== undefined && argv.length === 0) takenForJob(unit, image)
  if (!(isDaemon || isJob) || (idles && !ownSpec(specs, program))) return MAY_END
  const spec = specOf(specs, unit, image === undefined ? [program] : namesOfImage(image))
  if (!isDaemon || (name.startsWith('docker') && composeDetaches(argv.join(' ')))) {
    if (spec?.ends) return { ...ENDS, ends: spec.ends }
    takenForJob(unit, image ?? program)
    return MAY_END
  }
  if (image === undefined && spec?.missing) return undefined
  if (!spec) assumed(unit, image ?? program)
  return appOf(spec ?? {}, order)
}

const ownSpec = (specs: AppSpecs, program: string): AppSpec | undefined =>
  Object.hasOwn(specs, program) ? specs[program] : undefined
