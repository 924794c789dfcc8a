// A shell that runs a script: `sh -c "…"`, as unit files have it. The commands run in the place of the shell, and are signalled
// with it, as all that belongs to a unit is.

import type { Exit } from '../../../fleet/manager/processes.ts'
import type { Clock } from '../power-timers.ts'
import {
  exited,
  guessed,
  type Order,
  type Output,
  type Place,
  type Running,
  type Watcher,
} from '../programs/running.ts'
import { tested } from './conditions.ts'
import { type Commands, type Done, Flow, SUCCEEDED, type RunMode } from './flow.ts'
import { shellOptions } from './options.ts'
import { outputOf } from './output.ts'
import { type Node, parseScript } from './syntax.ts'
import { expanded } from './words.ts'

/** What a shell needs of its machine. */
export interface ShellParts {
  readonly clock: Clock
  /** Undefined: there is no such program. */
  readonly launch: (order: Order, place: Place, watcher: Watcher) => Running | undefined
  /** What a command line of `docker` prints; undefined: that is not known. */
  readonly asked: (argv: readonly string[]) => Output | undefined
}

/** What changes only the shell itself. */
const BUILT_IN: ReadonlySet<string> = new Set(
  ': alias cd command declare hash local readonly shift trap type ulimit umask unset'.split(' '),
)

export class ShellRun implements Running, Commands {
  readonly #script: Node
  readonly #order: Order
  readonly #parts: ShellParts
  readonly #flow: Flow
  readonly #place: Place
  readonly #watcher: Watcher
  readonly #variables: Map<string, string>
  /** There may be variables that are not known: from a file that was read, or from the container's image. */
  #hasOthers: boolean
  readonly #children = new Set<Running>()
  /** Called once no child runs any more. */
  #waiting: (() => void) | undefined
  /** The program that has replaced the shell. */
  #successor: Running | undefined
  /** The signal that ends it as soon as its command has ended. */
  #dies: string | undefined
  #over = false
  endsOnFailure: boolean

  constructor(script: Node, order: Order, parts: ShellParts, place: Place, watcher: Watcher) {
    this.#script = script
    this.#order = order
    this.#parts = parts
    this.#flow = new Flow(this, parts.clock)
    this.#place = place
    this.#watcher = watcher
    this.#variables = new Map(Object.entries(order.environment))
    this.endsOnFailure = shellOptions(order.argv.slice(1)).letters.get('e') ?? false
    this.#hasOthers = order.image !== undefined || order.hasOtherVariables === true
  }

  get isToEnd(): boolean {
    return !this.#order.isDaemon
  }

  begin(): void {
    this.#flow.run(this.#script, 'last', ({ exit }) => this.#end(exit))
  }

  signal(name: string): void {
    if (this.#over) return
    if (this.#successor) return this.#successor.signal(name)
    if (this.#place.isInit && name !== 'KILL') return
    this.#dies = name
    for (const child of [...this.#children]) child.signal(name)
    if (name === 'KILL' || this.#children.size === 0) this.#end({ kind: 'killed', signal: name })
  }

  run(words: readonly string[], manner: RunMode, done: Done): void {
    const own = words.findIndex((word) => !/^[A-Za-z_]\w*=/.test(word))
    for (const word of own < 0 ? words : words.slice(0, own)) this.#assign(word)
    const [name = '', ...args] = own < 0 ? [] : words.slice(own).flatMap((word) => this.expanded(word))
    switch (name) {
      case '':
        return done(SUCCEEDED)
      case 'export':
        for (const word of words.slice(own + 1)) if (word.includes('=')) this.#assign(word)
        return done(SUCCEEDED)
      case 'set':
        this.endsOnFailure = shellOptions(args).letters.get('e') ?? this.endsOnFailure
        return done(SUCCEEDED)
      case 'exit':
      case 'return':
        return done({ exit: exited(Number(args[0] ?? 0) & 255), leaves: 'script' })
      case 'break':
        return done({ ...SUCCEEDED, leaves: 'loop' })
      case 'continue':
        return done({ ...SUCCEEDED, leaves: 'pass' })
      case '[':
      case '[[':
      case 'test':
        return done({ exit: tested(args) })
      case 'exec':
        if (args.length === 0) return done(SUCCEEDED)
        return this.#launch(args, 'last', (result) => done({ ...result, leaves: 'script' }))
      case '.':
      case 'source':
      case 'read':
        this.#hasOthers = true
        return done({ exit: guessed(0) })
      case 'eval': {
        this.#hasOthers = true
        const script = parseScript(args.join(' '))
        return script ? this.#flow.run(script, manner, done) : done(SUCCEEDED)
      }
      case 'wait':
        if (this.#children.size === 0) return done(SUCCEEDED)
        this.#waiting = () => done(SUCCEEDED)
        return
      default:
        if (BUILT_IN.has(name)) return done(SUCCEEDED)
        return this.#launch([name, ...args], manner, done)
    }
  }

  expanded(word: string): readonly string[] {
    return expanded(word, {
      known: this.#variables,
      others: this.#hasOthers,
      outputOf: (script) => {
        const node = parseScript(script)
        return node && this.outputOf(node)?.lines
      },
    })
  }

  assign(variable: string, value: string): void {
    this.#variables.set(variable, value)
  }

  outputOf(node: Node): Output | undefined {
    return outputOf(node, { expanded: (word) => this.expanded(word), asked: this.#parts.asked })
  }

  goesOn(): boolean {
    if (!this.#over && this.#dies !== undefined) this.#end({ kind: 'killed', signal: this.#dies })
    return !this.#over
  }

  #assign(word: string): void {
    const at = word.indexOf('=')
    this.#variables.set(word.slice(0, at), this.expanded(word.slice(at + 1)).join(' '))
  }

  #launch(argv: readonly string[], manner: RunMode, done: Done): void {
    const order: Order = {
      ...this.#order,
      argv,
      environment: Object.fromEntries(this.#variables),
      isDaemon: manner !== 'step' && this.#order.isDaemon,
    }
    let answered = false
    const watcher: Watcher = {
      answers: (how) => {
        answered = true
        this.#watcher.answers(how)
      },
      ended: (exit) => {
        if (child) this.#children.delete(child)
        if (this.#over) return
        if (answered) this.#watcher.answers(null)
        done({ exit })
        if (this.#children.size > 0) return
        this.#waiting?.()
        this.#waiting = undefined
      },
    }
    const place = manner === 'last' ? this.#place : { ...placeOf(this.#place), isInit: false }
    const child = this.#parts.launch(order, place, watcher)
    if (!child) return done({ exit: exited(127, `${argv[0] ?? ''}: not found`) })
    this.#children.add(child)
    if (manner === 'last') this.#successor = child
    child.begin()
  }

  #end(exit: Exit): void {
    if (this.#over) return
    this.#over = true
    for (const child of [...this.#children]) child.signal('KILL') // with the last process of a unit all that it left ends
    const isKilled = this.#dies !== undefined && !this.#successor
    this.#watcher.ended(isKilled ? { kind: 'killed', signal: this.#dies as string } : exit)
  }
}

const placeOf = (place: Place): Omit<Place, 'isInit'> => ({
  hears: (port) => place.hears(port),
  listen: (port) => place.listen(port),
  leave: () => place.leave(),
})
