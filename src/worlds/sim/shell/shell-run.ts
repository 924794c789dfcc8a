// A shell that runs a script, as a process: `sh -c "…"`, as unit files have it. The commands run in the place of the shell, and are
// signalled with it, as all that belongs to a unit is.

import type { Answering, Exit } from '../../../fleet/manager/processes.ts'
import { isFatal } from '../../../fleet/manager/signals.ts'
import type { Clock } from '../power-timers.ts'
import {
  A_STEP,
  codeOf,
  exited,
  type Order,
  type Output,
  type Place,
  type Running,
  type Watcher,
} from '../programs/running.ts'
import { type Done, Flow, type Result } from './flow.ts'
import { Jobs } from './jobs.ts'
import type { ShellOptions } from './options.ts'
import type { Scope } from './scope.ts'
import { type Launch, Shell, type ShellProcess } from './shell.ts'
import type { Node } from './syntax.ts'

/** What a shell needs of its machine. */
export interface ShellParts {
  readonly clock: Clock
  /** Undefined: there is no such program. */
  readonly launch: (order: Order, place: Place, watcher: Watcher) => Running | undefined
  /** What a command line of `docker` prints; undefined: that is not known. */
  readonly asked: (argv: readonly string[]) => Output | undefined
}

export interface Invocation extends ShellOptions {
  readonly script: Node
}

const SAYS_READY = /^\S*systemd-notify .*(?:--ready|READY=1)/

export class ShellRun implements Running {
  readonly #script: Node
  readonly #order: Order
  readonly #parts: ShellParts
  readonly #place: Place
  readonly #watcher: Watcher
  readonly #scope: Scope
  readonly #process: ShellProcess
  readonly #children = new Set<Running>()
  /** The commands that have a way to answer. */
  readonly #answering = new Map<Watcher, Answering>()
  /** Signals whose traps are yet to be run. */
  readonly #caught = new Set<string>()
  /** The program that has replaced the shell. */
  #successor: Running | undefined
  /** The signal that ends it as soon as its command has ended. */
  #dies: string | undefined
  /** How it has told systemd that it has started. */
  #startedBy: string | undefined
  /** While it is leaving only its trap for `EXIT` runs. */
  #state: 'running' | 'leaving' | 'over' = 'running'

  constructor({ named, rest, script }: Invocation, order: Order, parts: ShellParts, place: Place, watcher: Watcher) {
    this.#script = script
    this.#order = order
    this.#parts = parts
    this.#place = place
    this.#watcher = watcher
    this.#scope = {
      variables: new Map(Object.entries(order.environment)),
      hasOthers: order.image !== undefined || order.hasOtherVariables === true,
      args: rest.length > 1 ? rest.slice(1) : order.argv.slice(0, 1),
      functions: new Map(),
      options: new Map(named),
      traps: new Map(),
      jobs: new Jobs(),
      isPiped: order.input === 'piped',
      status: 0,
    }
    this.#process = {
      clock: parts.clock,
      asked: parts.asked,
      isToEnd: !order.isDaemon,
      calls: { open: 0 },
      launch: (what, done) => this.#launch(what, done),
      afterTraps: (result, done) => this.#afterTraps(result, done),
      kill: (signal) => {
        this.#scope.traps.delete(signal) // one that is caught again and again ends a shell too
        this.signal(signal)
      },
      goesOn: () => this.#goesOn(),
    }
  }

  begin(): void {
    this.#flow().run(this.#script, 'last', ({ exit }) => this.#atEnd(exit))
  }

  /** What the script of a forking service has left in the background is the service from then on. */
  #atEnd(exit: Exit): void {
    const { image, isDaemon, startsBy } = this.#order
    const left = startsBy === 'fork' && isDaemon && image === undefined ? this.#scope.jobs.running : []
    if (left.length === 0 || codeOf(exit) !== 0 || this.#dies !== undefined) return this.#leave(exit)
    this.#hasStarted()
    this.#scope.jobs.wait(left, (end) => this.#leave(end))
  }

  #hasStarted(): void {
    this.#startedBy = this.#order.startsBy
    this.#tell()
  }

  signal(name: string): void {
    if (this.#state === 'over') return
    if (this.#successor) return this.#successor.signal(name)
    if (name !== 'KILL' && this.#scope.traps.has(name)) return this.#catch(name)
    if (name !== 'KILL' && this.#place.isInit) return
    if (!isFatal(name)) return this.#passOn(name)
    this.#dies = name
    if (name === 'KILL') return this.#end({ kind: 'killed', signal: name })
    this.#signalAll(name)
    if (this.#children.size === 0) this.#leave({ kind: 'killed', signal: name })
  }

  #flow(process = this.#process): Flow {
    return new Flow(new Shell(this.#scope, process), process.clock)
  }

  #goesOn(): boolean {
    if (this.#dies !== undefined) this.#leave({ kind: 'killed', signal: this.#dies })
    return this.#state === 'running'
  }

  /** The trap is run when the command has ended, which `wait` does at once. In a container nobody else is signalled. */
  #catch(signal: string): void {
    if (!this.#scope.traps.get(signal)) return
    this.#caught.add(signal)
    const interrupted = this.#scope.jobs.interrupt()
    if (this.#order.image === undefined) this.#signalAll(signal)
    interrupted?.(exited(codeOf({ kind: 'killed', signal })))
  }

  #afterTraps(result: Result, done: Done): void {
    const [signal] = this.#caught
    if (signal === undefined) return done(result)
    this.#caught.delete(signal)
    const trap = this.#scope.traps.get(signal)
    if (!trap) return this.#afterTraps(result, done)
    this.#flow().run(trap, 'step', (end) =>
      end.leaves === 'script' ? this.#leave(end.exit) : this.#afterTraps(end.leaves ? end : result, done),
    )
  }

  #passOn(signal: string): void {
    for (const child of [...this.#children]) child.signal(signal)
  }

  #signalAll(signal: string): void {
    const children = [...this.#children]
    this.#scope.jobs.killAll(signal)
    for (const child of children) child.signal(signal)
  }

  #launch({ argv, environment, isPiped, job, manner }: Launch, done: Done): void {
    if (this.#order.startsBy === 'notify' && SAYS_READY.test(argv.join(' '))) this.#hasStarted()
    // an input that stays open is not handed on: the command may have another, by a redirection
    const input = isPiped ? 'piped' : undefined
    const order: Order = { ...this.#order, argv, environment, input, ...(manner === 'step' && A_STEP) }
    const replaces = manner === 'last' && this.#scope.traps.size === 0
    let printed: string | undefined
    const watcher: Watcher = {
      answers: (how) => this.#answers(watcher, how),
      prints: (line) => (printed = line),
      ended: (exit) => {
        for (const running of [this.#children, job?.programs]) if (child) running?.delete(child)
        if (this.#state === 'over') return
        if (job?.isKilled) job.ended(exit)
        else done({ exit, printed })
        // only now: between two commands that are silent there is no moment in which it would pass for being up
        if (this.#answering.has(watcher)) this.#answers(watcher, null)
      },
    }
    const child = this.#parts.launch(order, replaces ? this.#place : besideInit(this.#place), watcher)
    if (!child) return done({ exit: exited(127, `${argv[0] ?? ''}: not found`) })
    for (const running of [this.#children, job?.programs]) running?.add(child)
    if (replaces) this.#successor = child
    child.begin()
  }

  /** It answers while any of its commands does, whatever the others are doing. */
  #answers(command: Watcher, how: Answering): void {
    if (this.#state === 'over') return
    if (how === null) this.#answering.delete(command)
    else this.#answering.set(command, how)
    this.#tell()
  }

  #tell(): void {
    const all = [...this.#answering.values()]
    const how = all.find((each) => each !== 'silent') ?? all[0] ?? null
    this.#watcher.answers(this.#startedBy !== undefined && how !== 'silent' ? { by: this.#startedBy } : how)
  }

  /** Of a shell that a signal ends, only bash runs the trap, which the `sh` of a machine is. */
  #leave(last: Exit): void {
    if (this.#state !== 'running') return
    this.#state = 'leaving'
    const own = last.kind === 'killed' && !this.#successor ? exited(codeOf(last)) : last
    const exit: Exit = this.#dies === undefined ? own : { kind: 'killed', signal: this.#dies }
    const isBash = (this.#order.image === undefined ? /(?:^|\/)(?:ba)?sh$/ : /bash$/).test(this.#order.argv[0] ?? '')
    if (this.#dies !== undefined && !isBash) return this.#end(exit)
    this.#flow({ ...this.#process, goesOn: () => this.#state !== 'over' }).leave(exit, (after) =>
      this.#end(this.#dies === undefined ? after : exit),
    )
  }

  #end(exit: Exit): void {
    if (this.#state === 'over') return
    this.#state = 'over'
    this.#passOn('KILL') // with the last process of a unit all that it left ends
    this.#watcher.ended(exit)
  }
}

const besideInit = (place: Place): Place => ({
  hears: (port) => place.hears(port),
  listen: (port) => place.listen(port),
  leave: () => place.leave(),
  isInit: false,
})
