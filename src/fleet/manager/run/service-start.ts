// One start of a service, from its first command to the end of its last process.
//
// Source: systemd.service(5), "ExecStart=" to "TimeoutStopSec="; src/core/service.c.

import { now, type Program } from '../../../runtime/operation.ts'
import type { SystemdState } from '../manager.ts'
import { type Exit, feedsWatchdog, type ProcessRole } from '../processes.ts'
import type { CommandLine } from '../read/command-line.ts'
import type { ServiceDefinition } from '../read/definition.ts'
import type { Service, ServiceType } from '../read/service.ts'
import { expandedArgv, unsetIn, type Variables } from '../read/variables.ts'
import type { Signal } from '../signals.ts'
import type { ConditionVariable } from './condition-variable.ts'
import { type Result, resultOfCommand, resultOfCondition, resultOfDaemon } from './result.ts'
import { environmentOf, invocationOf, ofEnd, type StartEnvironment } from './start-environment.ts'
import type { UnitProcess, UnitProcesses } from './unit-processes.ts'
import type { RunContext } from './unit-run.ts'

type Active = SystemdState['active']

/** The unit whose start this is. */
export interface StartedUnit {
  readonly around: RunContext<ServiceDefinition>
  readonly changes: ConditionVariable
  readonly processes: UnitProcesses
  stopAsked: boolean
  /** The main process, once there is one. */
  main: UnitProcess | undefined
  readonly enter: (active: Active, sub: string) => Program<void>
}

/** How a start, and what it started, came out. */
export interface Outcome {
  readonly result: Result
  /** Why, in the words of whoever failed. */
  readonly says: string
  /** How its main process has ended; of a oneshot, the last. */
  readonly exit?: Exit | undefined
}

/** The state while commands of a kind run. */
const STATES = {
  condition: ['activating', 'condition'],
  'start-pre': ['activating', 'start-pre'],
  main: ['activating', 'start'],
  'start-post': ['activating', 'start-post'],
  stop: ['deactivating', 'stop'],
  'stop-post': ['deactivating', 'stop-post'],
} as const satisfies Record<ProcessRole, readonly [Active, string]>

/** Services that say themselves when they have started, and how. */
const STARTS_BY: { readonly [Type in ServiceType]?: 'notify' | 'dbus' | 'fork' } = {
  ...{ notify: 'notify', dbus: 'dbus', forking: 'fork' },
}

const NO_ENVIRONMENT: StartEnvironment = { variables: {}, hasOthers: false }

export class ServiceStart {
  readonly #unit: StartedUnit
  #environment = NO_ENVIRONMENT
  #startedAt = 0
  /** Its main process, or the latest of a oneshot. */
  #main: UnitProcess | undefined
  /** The first thing that went wrong. */
  #result: Result = 'success'
  #says = ''

  constructor(unit: StartedUnit) {
    this.#unit = unit
  }

  /** @throws Fenced, and leaves behind what runs */
  *run(): Program<Outcome> {
    const environment = environmentOf(this.#service, this.#unit.around.files)
    if (typeof environment === 'string') return { result: 'resources', says: environment }
    this.#environment = environment
    this.#startedAt = yield* now()
    if ((yield* this.#commands('condition')) && (yield* this.#commands('start-pre'))) {
      if (this.#service.type === 'oneshot') yield* this.#oneshot()
      else yield* this.#daemon()
    }
    yield* this.#endProcesses('stop-sigterm', 'stop-sigkill')
    yield* this.#commands('stop-post')
    yield* this.#endProcesses('final-sigterm', 'final-sigkill')
    return { result: this.#result, says: this.#says, exit: this.#main?.exit }
  }

  *#oneshot(): Program<void> {
    if (!(yield* this.#commands('main')) || !(yield* this.#commands('start-post'))) return
    yield* this.#remain()
    yield* this.#commands('stop')
  }

  *#daemon(): Program<void> {
    const [command] = this.#service.commands.main
    if (!command || this.#unit.stopAsked) return
    yield* this.#unit.enter(...STATES.main)
    const main = yield* this.#begin('main', command)
    if (typeof main === 'string') return this.#note(command.ignoresFailure ? 'success' : 'exit-code', main) // 203/EXEC
    this.#unit.main = main
    if ((yield* this.#hasStarted(main)) && (yield* this.#commands('start-post'))) {
      yield* this.#serve(main)
      this.#noteMain(main, command)
      // ExecStop also runs after the service has ended well by itself, to clean up, and when its time is up
      if (this.#result === 'watchdog')
        yield* this.#endProcesses('stop-watchdog', 'stop-sigkill', this.#service.watchdogSignal)
      else if (this.#result === 'success' || this.#result === 'timeout' || this.#unit.stopAsked)
        yield* this.#commands('stop')
    }
    yield* this.#endProcesses('stop-sigterm', 'stop-sigkill')
    this.#noteMain(main, command)
  }

  /** Waits until the main process says that it has started, if it has to. */
  *#hasStarted(main: UnitProcess): Program<boolean> {
    const { startTimeoutMs, type } = this.#service
    const by = STARTS_BY[type]
    if (by === undefined) return true
    const says = (): boolean => main.answers !== null && main.answers !== 'silent' && main.answers.by === by
    const over = (): boolean => this.#unit.stopAsked || main.exit !== undefined || says()
    if (!(yield* this.#unit.changes.until(over, (yield* now()) + startTimeoutMs))) {
      this.#note('timeout', 'it has not said in time that it has started')
      return false
    }
    if (this.#unit.stopAsked || !main.exit) return !this.#unit.stopAsked
    const isWell = isSuccess(main.exit) || this.#service.commands.main[0]?.ignoresFailure === true
    if (type !== 'notify') return isWell
    if (isWell) this.#note('protocol', 'it ended and had not said that it has started')
    return false
  }

  /** Waits until a stop is asked for, or the service has ended. */
  *#serve(main: UnitProcess): Program<void> {
    const { changes, enter } = this.#unit
    if (!main.exit) {
      yield* enter('active', 'running')
      const { runtimeMaxMs, watchdogMs } = this.#service
      const from = yield* now()
      const over = (): boolean => this.#unit.stopAsked || main.exit !== undefined
      const isOverdue = watchdogMs < runtimeMaxMs && !(yield* changes.until(over, from + watchdogMs))
      if (isOverdue && !(yield* feedsWatchdog(main.id))) {
        return this.#note('watchdog', 'it has WatchdogSec=, and does not tell systemd that it is alive')
      }
      if (!(yield* changes.until(over, from + runtimeMaxMs)))
        return this.#note('timeout', 'it has run for as long as it may')
    }
    if (main.exit && this.#resultOfMain(main.exit) === 'success') yield* this.#remain()
  }

  *#remain(): Program<void> {
    if (!this.#service.remainsAfterExit) return
    yield* this.#unit.enter('active', 'exited')
    yield* this.#unit.changes.until(() => this.#unit.stopAsked, Infinity)
  }

  /**
   * Runs the commands of a kind one after the other, until one fails. False: not all came through, or a stop was asked for
   * before a start was done.
   */
  *#commands(role: ProcessRole): Program<boolean> {
    const [active, sub] = STATES[role]
    const starts = active === 'activating'
    for (const command of this.#service.commands[role]) {
      yield* this.#unit.enter(active, sub)
      if (!(yield* this.#command(role, command, starts)) || (starts && this.#unit.stopAsked)) return false
    }
    return true
  }

  /** Runs one command to its end. When a start is called off its command is ended, and counts by that. */
  *#command(role: ProcessRole, command: CommandLine, starts: boolean): Program<boolean> {
    const { changes } = this.#unit
    const process = yield* this.#begin(role, command)
    if (typeof process === 'string') {
      if (!command.ignoresFailure) this.#note(role === 'condition' ? 'exec-condition' : 'exit-code', process)
      return command.ignoresFailure
    }
    const { clean, startTimeoutMs, stopTimeoutMs } = this.#service
    const deadline = (yield* now()) + (starts ? startTimeoutMs : stopTimeoutMs)
    const over = (): boolean => process.exit !== undefined || (starts && this.#unit.stopAsked)
    if (!(yield* changes.until(over, deadline))) this.#note('timeout', `${command.argv.join(' ')} took too long`)
    else if (!process.exit) yield* this.#endProcesses('stop-sigterm', 'stop-sigkill')
    if (!process.exit) return false
    const resultOf = role === 'condition' ? resultOfCondition : resultOfCommand
    const result = command.ignoresFailure ? 'success' : resultOf(process.exit, clean)
    if (result !== 'success') this.#note(result, this.#whyEnded(role, command, process.exit))
    return result === 'success'
  }

  /** A text: it could not be started, for this reason. */
  *#begin(role: ProcessRole, command: CommandLine): Program<UnitProcess | string> {
    const { around, changes, processes } = this.#unit
    yield* changes.until(() => true, Infinity) // throws past the unit's deadline
    const { hash, service } = around.definition()
    const isDaemon = role === 'main' && service.type !== 'oneshot'
    const environment = this.#variablesOf(role, command)
    const hasOtherVariables = this.#environment.hasOthers
    const argv = expandedArgv(command, environment, hasOtherVariables)
    const what = {
      ...{ unit: around.name, hash, role, argv, environment, hasOtherVariables },
      accounts: service.accounts,
      stopSignal: service.killSignal,
      isLastResort: role === 'stop' && service.killMode === 'none' && isLastOf(service.commands.stop, command),
      oneshot: service.type === 'oneshot',
      startsBy: isDaemon ? STARTS_BY[service.type] : undefined,
    }
    const process = yield* processes.start(what, isDaemon ? () => this.#answered() : undefined)
    if (role === 'main' && typeof process !== 'string') this.#main = process
    return process
  }

  #variablesOf(role: ProcessRole, { argv }: CommandLine): Variables {
    const { around, main } = this.#unit
    const invocation = invocationOf(around.name, this.#startedAt, argv)
    const running = main && !main.exit ? { MAINPID: main.id } : undefined
    const end = role === 'stop' || role === 'stop-post' ? ofEnd(this.#result, this.#main?.exit) : undefined
    const { variables } = this.#environment
    return (invocation ?? running ?? end) ? { ...invocation, ...running, ...end, ...variables } : variables
  }

  *#answered(): Program<void> {
    if (STARTS_BY[this.#service.type] !== undefined) yield* this.#unit.changes.notify()
    yield* this.#unit.around.changed()
  }

  /** All processes of a unit are known here, so every KillMode but `none` has the same effect. */
  *#endProcesses(terminating: string, killing: string, first?: Signal): Program<void> {
    const { enter, changes, processes } = this.#unit
    const { killMode, killSignal, sendsHangUp, sendsKill, stopTimeoutMs } = this.#service
    if (processes.none || killMode === 'none') return
    yield* enter('deactivating', terminating)
    yield* processes.signal(first ?? killSignal)
    if (sendsHangUp) yield* processes.signal('HUP')
    if (yield* changes.until(() => processes.none, (yield* now()) + stopTimeoutMs)) return
    this.#note('timeout', 'it did not end in time')
    if (!sendsKill) return
    yield* enter('deactivating', killing)
    yield* processes.kill()
  }

  get #service(): Service {
    return this.#unit.around.definition().service
  }

  #resultOfMain(exit: Exit): Result {
    const [command] = this.#service.commands.main
    return command?.ignoresFailure ? 'success' : resultOfDaemon(exit, this.#service.clean)
  }

  #noteMain({ exit }: UnitProcess, command: CommandLine): void {
    if (exit && !command.ignoresFailure) {
      this.#note(resultOfDaemon(exit, this.#service.clean), this.#whyEnded('main', command, exit))
    }
  }

  /** A variable that is not set is often the cause, and the program cannot know of it. */
  #whyEnded(role: ProcessRole, command: CommandLine, exit: Exit): string {
    const unset = this.#environment.hasOthers ? [] : unsetIn(command, this.#variablesOf(role, command))
    return wordsFor(command, exit) + (unset.length === 0 ? '' : ` (not set: ${unset.join(', ')})`)
  }

  #note(result: Result, says: string): void {
    if (this.#result !== 'success' || result === 'success') return
    this.#result = result
    this.#says = says
  }
}

const isSuccess = (exit: Exit): boolean => exit.kind === 'exited' && exit.code === 0

/** What a program said last, or how it ended if it said nothing. */
const wordsFor = ({ argv }: CommandLine, exit: Exit): string =>
  exit.says ??
  `${argv.join(' ')} ${exit.kind === 'exited' ? `exited with ${exit.code}` : `was killed by SIG${exit.signal}`}`

/** By its words: a reload may have read the file anew since the stop began. */
const isLastOf = (all: readonly CommandLine[], { argv }: CommandLine): boolean =>
  all.at(-1)?.argv.join(' ') === argv.join(' ')
