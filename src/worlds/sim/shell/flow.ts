// The control flow of a script: which command follows which. The shell runs the commands: shell-run.ts.

import type { Exit } from '../../../fleet/manager/processes.ts'
import type { Clock } from '../power-timers.ts'
import { codeOf, exited, guessed, type Output } from '../programs/running.ts'
import { isIdleLoop } from './idle-loop.ts'
import type { Link, Node } from './syntax.ts'
import { commandOfXargs } from './xargs.ts'

/**
 * How a command is run. `last`: in place of the shell, which has nothing left to do. `daemon`: it may run until it is stopped.
 * `step`: it is expected to end, since others follow.
 */
export type RunMode = 'last' | 'daemon' | 'step'

export interface Result {
  readonly exit: Exit
  /** What follows is not to be run: of the script, or of the innermost loop. */
  readonly leaves?: 'script' | 'loop' | 'pass'
}

export type Done = (result: Result) => void

export const SUCCEEDED: Result = { exit: exited(0) }

/** The least time that a pass of a loop takes, in milliseconds: a loop that never waits would stop the simulated clock. */
const PASS_MS = 100
/** The same of a loop that comes to its end by itself. */
const FOR_PASS_MS = 1

/** What a script needs of its shell. */
export interface Commands {
  /** Runs a command, whose words are as they were written. */
  run(words: readonly string[], manner: RunMode, done: Done): void
  /** Undefined: it is not known. */
  outputOf(node: Node): Output | undefined
  /** `set -e` */
  readonly endsOnFailure: boolean
  /** Its unit expects the script to do its work and end. */
  readonly isToEnd: boolean
  assign(variable: string, value: string): void
  expanded(word: string): readonly string[]
  /** False: the shell ends, and nothing is to be run any more. */
  goesOn(): boolean
}

export class Flow {
  readonly #commands: Commands
  readonly #clock: Clock
  /** For commands whose end the script looks at, or nobody: there a failure never ends it. */
  readonly #tested: Flow

  constructor(commands: Commands, clock: Clock, isTested = false) {
    this.#commands = commands
    this.#clock = clock
    this.#tested = isTested ? this : new Flow(commands, clock, true)
  }

  run(node: Node, manner: RunMode, done: Done): void {
    if (!this.#commands.goesOn()) return
    switch (node.kind) {
      case 'command':
        return this.#commands.run(node.words, manner, this.#checked(done))
      case 'list':
        return this.#list([{ operator: ';', node: node.first }, ...node.rest], SUCCEEDED, manner, done)
      case 'pipe':
        return this.#tested.#pipe(node.nodes, manner, this.#checked(done))
      case 'subshell':
        return this.run(node.node, manner, ({ exit }) => this.#checked(done)({ exit }))
      case 'not':
        return this.#tested.run(node.node, 'step', (result) => {
          const code = codeOf(result.exit) === 0 ? 1 : 0
          done(result.leaves ? result : { exit: result.exit.isGuess ? guessed(code) : exited(code) })
        })
      case 'background':
        this.run(node.node, 'daemon', () => {})
        return done(SUCCEEDED)
      case 'loop':
        if (isIdleLoop(node)) return this.#commands.run(['sleep', 'infinity'], 'step', done)
        return this.#loop(node, done)
      case 'for':
        return this.#for(
          node.variable,
          node.words.flatMap((word) => this.#commands.expanded(word)),
          node.body,
          done,
        )
      case 'if':
        return this.#tested.run(node.condition, 'step', (result) => {
          if (result.leaves) done(result)
          else if (codeOf(result.exit) === 0) this.run(node.then, manner, decidedBy(result, done, node.then))
          else if (node.otherwise) this.run(node.otherwise, manner, decidedBy(result, done, node.otherwise))
          else done(SUCCEEDED)
        })
    }
  }

  #checked(done: Done): Done {
    return (result) => {
      const ends = this.#tested !== this && this.#commands.endsOnFailure && codeOf(result.exit) !== 0
      done(ends ? { ...result, leaves: 'script' } : result)
    }
  }

  #list([link, ...rest]: readonly Link[], last: Result, manner: RunMode, done: Done): void {
    if (!link || last.leaves) return done(last)
    const wanted = link.operator === ';' || (codeOf(last.exit) === 0) === (link.operator === '&&')
    if (!wanted) return this.#list(rest, last, manner, done)
    // a command that only `||` follows is the last one to run, unless it fails
    const isLast = rest.length === 0 ? manner : rest.every(({ operator }) => operator === '||') ? 'daemon' : 'step'
    const flow = rest[0] && rest[0].operator !== ';' ? this.#tested : this
    const goOn: Done = (result) => {
      this.#commands.assign('?', `${codeOf(result.exit)}`)
      this.#list(rest, result, manner, done)
    }
    flow.run(
      link.node,
      manner === 'step' ? 'step' : isLast,
      link.operator === ';' ? goOn : decidedBy(last, goOn, link.node),
    )
  }

  /** All run at the same time; the last one's end counts. Where nobody knows what `grep` is given, it finds its pattern. */
  #pipe(nodes: readonly Node[], manner: RunMode, done: Done): void {
    const known = this.#commands.outputOf({ kind: 'pipe', nodes })
    if (known) return done({ exit: exited(known.code) })
    if (this.#xargs(nodes, done)) return
    let alive = nodes.length
    let last = SUCCEEDED
    for (const node of nodes) {
      this.run(node, manner === 'step' ? 'step' : 'daemon', (result) => {
        if (node === nodes.at(-1)) last = { exit: result.exit }
        if (--alive === 0) done(last)
      })
    }
  }

  /** `docker ps -aq | xargs -r docker rm`. False: it is no such pipe, or what goes through it is not known. */
  #xargs(nodes: readonly Node[], done: Done): boolean {
    const last = nodes.at(-1)
    const input = this.#commands.outputOf({ kind: 'pipe', nodes: nodes.slice(0, -1) })
    const words = input && last?.kind === 'command' ? commandOfXargs(last.words, input.lines) : undefined
    if (words === undefined) return false
    this.#commands.run(words, 'step', ({ exit }) =>
      done(codeOf(exit) === 0 ? SUCCEEDED : { exit: exited(123, exit.says) }),
    )
    return true
  }

  #loop(loop: Extract<Node, { readonly kind: 'loop' }>, done: Done): void {
    const from = this.#clock.now()
    this.#tested.run(loop.condition, 'step', (condition) => {
      if (condition.leaves) return done(condition)
      if ((codeOf(condition.exit) === 0) === loop.until) return done(SUCCEEDED)
      if (condition.exit.isGuess && this.#commands.isToEnd) return done(SUCCEEDED) // what it waits for comes
      this.run(loop.body, 'step', (result) => {
        if (result.leaves === 'script') return done(result)
        if (result.leaves === 'loop') return done(SUCCEEDED)
        this.#clock.after(Math.max(0, from + PASS_MS - this.#clock.now()), () => this.#loop(loop, done))
      })
    })
  }

  #for(variable: string, [value, ...rest]: readonly string[], body: Node, done: Done, last = SUCCEEDED): void {
    if (value === undefined) return done(last)
    this.#commands.assign(variable, value)
    this.run(body, 'step', (result) => {
      if (result.leaves === 'script') done(result)
      else if (result.leaves === 'loop') done(SUCCEEDED)
      else this.#clock.after(FOR_PASS_MS, () => this.#for(variable, rest, body, done, { exit: result.exit }))
    })
  }
}

/** Where a script gives up because of a guess, that is one too: `[ -f /run/lock ] && exit 1`. What another program does there is none. */
const decidedBy = (condition: Result, done: Done, branch: Node): Done =>
  condition.exit.isGuess && givesUp(branch) ? (result) => done({ ...result, exit: guessed(codeOf(result.exit)) }) : done

function givesUp(node: Node): boolean {
  if (node.kind === 'list') return givesUp(node.rest.at(-1)?.node ?? node.first)
  if (node.kind === 'subshell') return givesUp(node.node)
  return node.kind === 'command' && /^(?:exit|(?:.*\/)?false)$/.test(node.words[0] ?? '')
}
