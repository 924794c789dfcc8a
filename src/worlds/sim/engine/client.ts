// The command `docker` as a process: what it asks of the engine, what it says and exits with. It ends apart from the container
// that it has started: whoever kills it leaves that running.
//
// Source: what `docker` 20.10 does.

import { isVariable } from '../../../fleet/manager/read/wrappers.ts'
import type { Exit } from '../../../fleet/manager/processes.ts'
import { BEFORE_A_START } from '../../before-a-start.ts'
import { FlagRefused, FlagsInvalid } from '../../docker-flags.ts'
import { exited, type Order, type Place, type Running, type Watcher } from '../programs/running.ts'
import { isPrinted, nameIn } from '../programs/unknown.ts'
import type { Container, Starter } from './container.ts'
import { COMMANDS } from './commands.ts'
import type { Engine } from './engine.ts'

export interface ClientParts {
  readonly engine: Engine
  /** Undefined: there is no such program. */
  readonly launch: (order: Order, place: Place, watcher: Watcher) => Running | undefined
}

/** Groups that newer commands are sorted into: `docker container run` is `docker run`. */
const GROUPS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  container: { ls: 'ps', list: 'ps', remove: 'rm', inspect: 'container-inspect', prune: 'container-prune' },
  image: { ls: 'images', list: 'images', rm: 'rmi', remove: 'rmi', inspect: 'image-inspect', prune: 'image-prune' },
}

export class DockerClient implements Running {
  readonly engine: Engine
  readonly order: Order
  readonly launch: ClientParts['launch']
  readonly #watcher: Watcher
  /** The container that signals are passed on to. */
  #attached: Container | undefined
  #following: readonly { readonly container: Container; readonly watcher: Watcher }[] = []
  /** Signals that came before the container ran. */
  #early: string | undefined
  #hasGuessed = false
  #over = false

  constructor(order: Order, { engine, launch }: ClientParts, watcher: Watcher) {
    this.order = order
    this.engine = engine
    this.launch = launch
    this.#watcher = watcher
  }

  get isOver(): boolean {
    return this.#over
  }

  /** This client, as one who starts a container. */
  starter(detaches: boolean): Starter {
    return { unit: this.order.unit, isMain: this.order.isMain === true, detaches }
  }

  find(name: string): Container | undefined {
    const container = this.engine.find(nameIn(this.order.unit, name))
    if (container || !isPrinted(name)) return container
    this.guess()
    this.order.actsUnseen?.()
    return undefined
  }

  begin(): void {
    const [name, ...own] = commandOf(this.order.argv)
    const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined
    const stray = ownFlagsOf(this.order.argv).find((flag) => flag.startsWith('-') && !OWN_FLAG.test(flag))
    if (this.order.leadsToContainer && UP_TO_A_START.has(name)) this.prepare()
    try {
      if (stray !== undefined) this.end(125, `unknown flag: ${stray} (it belongs behind the command)`)
      else if (name === '') this.end(0) // prints its usage
      else if (command) command(this, own, name)
      else this.end(1, `docker: '${name}' is not a docker command.`)
    } catch (error) {
      if (!(error instanceof FlagsInvalid)) throw error
      this.end(
        name === 'run' || error instanceof FlagRefused ? 125 : 1,
        name === 'run' ? `docker: ${error.message}` : error.message,
      )
    }
  }

  signal(name: string): void {
    if (this.#over) return
    if (name === 'KILL' || !this.#attached) return this.#end({ kind: 'killed', signal: name })
    if (this.#attached.state === 'running') this.engine.kill(this.#attached, name)
    else this.#early = name
  }

  /** The container is being started, or its image pulled: it does not answer yet. */
  prepare(): void {
    this.#watcher.answers('silent')
  }

  /** Hands its signals on to a container from now on, also while that is being started. */
  attach(container: Container): void {
    this.#attached = container
  }

  /** Ends when the container does, or with `--rm` when that is removed, with its exit code; until then it answers as that does. */
  follow(container: Container): void {
    if (container.toldEnd) return this.#end(container.toldEnd) // its script was over as soon as it had begun
    const watcher: Watcher = {
      answers: (how) => this.#watcher.answers(how),
      ended: (exit) => {
        if (!container.made.removes || !container.comesBack) return this.#end(exit)
        container.watchers.add(watcher)
        this.prepare()
      },
    }
    container.watchers.add(watcher)
    this.#following = [...this.#following, { container, watcher }]
    this.#watcher.answers(container.answering)
    if (this.#early !== undefined && container.state === 'running') this.engine.kill(container, this.#early)
  }

  end(code: number, says?: string): void {
    const exit = exited(code, code === 0 ? undefined : says)
    this.#end(this.#hasGuessed ? { ...exit, isGuess: true } : exit)
  }

  /** How it ends rests on what only the real machine can tell. */
  guess(): void {
    this.#hasGuessed = true
  }

  /** Ends well, having printed this. */
  endWith(line: string): void {
    this.#watcher.prints?.(line)
    this.end(0)
  }

  #end(exit: Exit): void {
    if (this.#over) return
    this.#over = true
    for (const { container, watcher } of this.#following) container.watchers.delete(watcher)
    this.#watcher.ended(exit)
  }
}

const UP_TO_A_START = BEFORE_A_START.union(new Set(['run', 'start', 'container-prune']))

const WITH_VALUE = /^(?:-H|--host|-l|--log-level|--config|-c|--context|--tlscacert|--tlscert|--tlskey)$/

const OWN_FLAG = /^-(?:[DHlchv]|-(?:host|log-level|config|context|debug|help|version|tls\w*)(?:=|$))/

/** The words between `docker` and its command. */
function ownFlagsOf(argv: readonly string[]): readonly string[] {
  let i = 1
  while (argv[i]?.startsWith('-') || isVariable(argv[i] ?? '')) i += WITH_VALUE.test(argv[i] as string) ? 2 : 1
  return argv.slice(1, i)
}

/** The command's name and its arguments: `docker -H unix:///run/docker.sock container ls -a` is `ps -a`. */
export function commandOf(argv: readonly string[]): readonly [name: string, ...args: string[]] {
  const i = 1 + ownFlagsOf(argv).length
  const [first = '', second = ''] = argv.slice(i)
  const group = Object.hasOwn(GROUPS, first) ? GROUPS[first] : undefined
  if (!group) return [first, ...argv.slice(i + 1)]
  return [Object.hasOwn(group, second) ? (group[second] as string) : second, ...argv.slice(i + 2)]
}
