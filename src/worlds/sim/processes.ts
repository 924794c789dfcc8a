// The processes of a simulated machine: they do what programs/ says of their programs, and end with the machine's power. What
// they promise: worlds/contracts/processes.ts.

import type { Answering, Command, Exit, ProcessId, ProcessRequest } from '../../fleet/manager/processes.ts'
import type { RebootCall, SystemctlCall } from '../../fleet/manager/systemctl.ts'
import type { UnitName } from '../../fleet/unit.ts'
import type { Port, Reply } from '../../runtime/host.ts'
import { fail, ok } from '../../runtime/operation.ts'
import { RandomStream } from '../../runtime/random.ts'
import { namesAStart } from '../before-a-start.ts'
import { Engine } from './engine/engine.ts'
import { Images } from './engine/images.ts'
import type { Clock } from './power-timers.ts'
import type { ProcessObserver } from './process-observer.ts'
import type { AppSpecs } from '../../machine/app-spec.ts'
import { mayEndUnseen, taken, withUnseenContainer } from './programs/guesses.ts'
import { FileLocks } from './programs/locked-run.ts'
import { MachinePlace } from './programs/machine-place.ts'
import { Ports } from './programs/ports.ts'
import { programsOf } from './programs/programs.ts'
import { codeOf, type Running } from './programs/running.ts'

/** What processes find around them. */
export interface Surroundings {
  /** What is known of the apps that run here. */
  readonly apps?: AppSpecs | undefined
  /** Whether the machine has a network beyond its cluster. */
  readonly isOnline?: () => boolean
  /** How long it takes to pull an image for which the trial names no time, in milliseconds. */
  readonly pullMs?: readonly [least: number, most: number]
}

interface Process {
  readonly id: ProcessId
  readonly command: Command
  readonly program: Running
  /** Whether a program that it has run was such a one: see Order. */
  readonly heard: { readonly notifies: boolean; readonly actsUnseen: boolean }
  waiting: readonly Reply[]
  answers: Answering
  /** Requests that wait until it begins or stops to answer. */
  asking: readonly Reply[]
  /** Its manager has sent it the signal of a stop, or has begun its unit's ExecStop=. */
  asked?: true
  /** The command of its unit's stop that may have ended it unseen. */
  stoppedBy?: string
  /** Undefined while it is alive. */
  exit?: Exit
}

/** How long a start takes, and a signal, in milliseconds. */
const START_MS = [1, 5] as const
const SIGNAL_MS = [0, 2] as const

const PULL_MS = [100, 400] as const

export class SimProcesses {
  readonly #machine: string
  readonly #seed: number
  readonly #clock: Clock
  readonly #random: RandomStream
  readonly #observer: ProcessObserver
  readonly #around: Surroundings
  readonly #processes = new Map<ProcessId, Process>()
  /** The same by their units. Those that have ended stay: a unit that restarts for hours has thousands. */
  readonly #byUnit = new Map<UnitName, Process[]>()
  readonly #ports = new Ports()
  readonly #locks = new FileLocks()
  readonly #launch: ReturnType<typeof programsOf>
  /** Created by the first command that needs it. What it keeps survives power cuts. */
  #engine: Engine | undefined
  /** Why no unit can be started; undefined: they can. It survives power cuts. */
  refusal: string | undefined
  /** Hands what `systemctl` asks to the unit manager of this boot. Without one there is nothing to do. */
  systemctl = (call: SystemctlCall | RebootCall): void => call.done()
  /** Counts all that were ever started: no id is used twice. */
  #started = 0

  /** @param clock the machine's, which stops and stands still with it */
  constructor(machine: string, seed: number, clock: Clock, observer: ProcessObserver, around: Surroundings = {}) {
    this.#machine = machine
    this.#seed = seed
    this.#random = new RandomStream(seed, `processes:${machine}`)
    this.#clock = clock
    this.#observer = observer
    this.#around = around
    this.#launch = programsOf({
      clock,
      ports: this.#ports,
      locks: this.#locks,
      specs: around.apps ?? {},
      engine: () => (this.#engine ??= this.#newEngine()),
      systemd: {
        // each way takes a turn of the clock, so that no program runs within another
        call: (call) => {
          const done = (failure?: string): void => clock.after(0, () => call.done(failure))
          clock.after(0, () => this.systemctl({ ...call, done }))
        },
        kill: (unit, signal) => clock.after(0, () => this.#kill(unit, signal)),
        signal: (id, signal) => this.#signalSoon(id, signal),
      },
      assumed: (unit, program) => observer.assumed?.(unit, program),
      takenForJob: (unit, program) => observer.takenForJob?.(unit, program),
    })
  }

  /** Answers PROCESS_PORT. */
  readonly port: Port = (raw, reply) => {
    const request = raw as ProcessRequest // the port is called through fleet/manager/processes.ts alone
    switch (request.kind) {
      case 'queue-job':
        return reply.answer(this.refusal === undefined ? ok(undefined) : fail(this.refusal))
      case 'start':
        return this.#clock.after(this.#random.between(...START_MS), () => this.#start(request.command, reply))
      case 'wait':
        return this.#wait(this.#known(request.process), reply)
      case 'await-answer': {
        const process = this.#known(request.process)
        if (isSame(process.answers, request.last))
          process.asking = [...process.asking.filter(({ open }) => open), reply]
        else reply.answer(process.answers)
        return
      }
      case 'feeds-watchdog':
        return reply.answer(this.#known(request.process).heard.notifies)
      case 'signal':
      case 'fence':
        return this.#signal(request, reply)
    }
  }

  /** The machine has started: what its engine runs by itself does so again. */
  boot(): void {
    this.#engine?.boot()
  }

  /** The power goes, and all end without a word. Then the machine's clock is to be stopped. */
  stop(): void {
    this.#processes.clear()
    this.#byUnit.clear()
    this.#ports.clear()
    this.#locks.clear()
    this.#engine?.powerOff()
  }

  /** The machine, which is off, gets a new disk: its engine has no images and no containers. */
  replaceDisk(): void {
    this.#engine = undefined
  }

  /** The unit that serves a port right now. */
  serving(port: number): UnitName | undefined {
    return this.#ports.serving(port)
  }

  #start(command: Command, reply: Reply): void {
    const { argv, environment, hasOtherVariables, oneshot, role, startsBy, stopSignal, unit } = command
    for (const account of command.accounts ?? []) this.#observer.hasAccount?.(unit, account)
    const heard = { notifies: false, actsUnseen: false }
    const [path = ''] = argv
    const isDaemon = role === 'main' && oneshot !== true
    const program = isPath(path)
      ? this.#launch(
          {
            argv,
            environment,
            hasOtherVariables,
            notifies: () => void (heard.notifies = true),
            actsUnseen: () => void (heard.actsUnseen = true),
            unit,
            startsBy,
            stopSignal,
            isMain: role === 'main',
            isDaemon,
            isJob: role === 'main' && !isDaemon,
            leadsToContainer: isDaemon && namesAStart(argv.join(' ')),
          },
          new MachinePlace(this.#ports, unit),
          { ended: (exit) => this.#ended(process, exit), answers: (how) => this.#answers(process, how) },
        )
      : undefined
    if (!program) return reply.answer(fail(`there is no program ${path}`))
    const process: Process = {
      id: `p${++this.#started}`,
      command,
      program,
      heard,
      waiting: [],
      answers: null,
      asking: [],
    }
    this.#processes.set(process.id, process)
    this.#byUnit.getOrInsert(unit, []).push(process)
    if (role === 'main') this.#observer.up(process.id, command)
    if (role === 'stop') for (const other of this.#allOf(unit)) other.asked = true
    program.begin() // whoever hears of the start may ask at once whether it answers
    reply.answer(ok(process.id))
  }

  #signal(request: Extract<ProcessRequest, { kind: 'signal' | 'fence' }>, reply: Reply): void {
    const deliver = (): void => {
      const process = this.#known(request.process)
      const { command, program } = process
      if (request.kind === 'signal' && request.signal === (command.stopSignal ?? 'TERM')) process.asked = true
      program.signal(request.kind === 'signal' ? request.signal : 'KILL')
      if (request.kind === 'fence') this.#engine?.killAllOf(command.unit)
      reply.answer(ok(undefined))
    }
    if (request.kind === 'fence' && this.#known(request.process).exit) deliver()
    else this.#clock.after(this.#random.between(...SIGNAL_MS), deliver)
  }

  #kill(unit: UnitName, signal: string): void {
    for (const { program } of this.#allOf(unit).filter(({ exit }) => !exit)) program.signal(signal)
  }

  #signalSoon(id: ProcessId, signal: string): boolean {
    const process = this.#processes.get(id)
    if (!process || process.exit) return false
    if (signal !== '0') this.#clock.after(0, () => process.program.signal(signal))
    return true
  }

  #wait(process: Process, reply: Reply): void {
    if (process.exit) reply.answer(process.exit)
    else process.waiting = [...process.waiting.filter(({ open }) => open), reply]
  }

  #ended(process: Process, end: Exit): void {
    const { argv, role, unit } = process.command
    const exit = end.isGuess
      ? taken(end, process.command)
      : withUnseenContainer(process.command, end, this.#allOf(unit))
    if (role === 'stop') this.#stopEnded(process)
    else if (role !== 'stop-post' && codeOf(exit) !== codeOf(end)) this.#observer.letPass?.(unit, argv.join(' '))
    process.exit = exit
    if (role === 'main') this.#observer.down(process.id, process.command, exit, process.asked === true)
    for (const reply of process.waiting) reply.answer(exit)
    process.waiting = []
    this.#answers(process, null)
  }

  /** See guesses.ts. */
  #stopEnded(stop: Process): void {
    const { argv, isLastResort, stopSignal = 'TERM', unit } = stop.command
    const main = this.#allOf(unit).findLast(({ command }) => command.role === 'main')
    if (main && mayEndUnseen(stop, main)) main.stoppedBy ??= argv.join(' ')
    if (isLastResort && main?.stoppedBy !== undefined && this.#signalSoon(main.id, stopSignal)) {
      this.#observer.takenToStop?.(unit, main.stoppedBy)
    }
  }

  #allOf(unit: UnitName): readonly Process[] {
    return this.#byUnit.get(unit) ?? []
  }

  #answers(process: Process, how: Answering): void {
    const { asking, command, exit, id } = process
    if (isSame(process.answers, how)) return
    process.answers = how
    if (command.role === 'main' && !exit) this.#observer.answers?.(id, command, how)
    process.asking = [] // before they are answered, since a program may ask again at once
    for (const reply of asking) reply.answer(how)
  }

  #newEngine(): Engine {
    const random = new RandomStream(this.#seed, `engine:${this.#machine}`)
    const { apps = {}, isOnline = () => true, pullMs = PULL_MS } = this.#around
    const images = new Images({ clock: this.#clock, random, specs: apps, isOnline, pullMs })
    return new Engine({
      clock: this.#clock,
      ports: this.#ports,
      random,
      images,
      launch: this.#launch,
      observer: this.#observer,
    })
  }

  /** @throws Error: nobody can know of a process that this boot has not started */
  #known(id: ProcessId): Process {
    const process = this.#processes.get(id)
    if (!process) throw new Error(`no process ${id} was started`)
    return process
  }
}

const isSame = (a: Answering, b: Answering | undefined): boolean => JSON.stringify(a) === JSON.stringify(b)

/** No program has such a name. */
const OF_A_SHELL = /^(?:cd|eval|exec|exit|export|for|if|set|source|trap|ulimit|umask|unset|until|wait|while|\w+=.*)$/

/** Systemd takes a name, which it looks for where programs are, or an absolute path. */
const isPath = (path: string): boolean =>
  path !== '' && (path.startsWith('/') || !path.includes('/')) && !OF_A_SHELL.test(path)
