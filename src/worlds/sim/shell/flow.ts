// The control flow of a script: which command follows which. The shell runs the commands: shell.ts.

import type { Exit } from '../../../fleet/manager/processes.ts'
import type { Clock } from '../power-timers.ts'
import { codeOf, exited, guessed, type Output } from '../programs/running.ts'
import { isUnknown } from '../programs/unknown.ts'
import { fits } from './conditions.ts'
import { givesUp, hopedFor, onlyClearsUp } from './intent.ts'
import type { Scope } from './scope.ts'
import type { Link, Node } from './syntax.ts'
import { commandOfXargs } from './xargs.ts'

/**
 * How a command is run. `last`: in place of the shell, which has nothing left to do. `daemon`: it may run until it is stopped.
 * `step`: it is expected to end, since others follow.
 */
export type RunMode = 'last' | 'daemon' | 'step'

export interface Result {
  readonly exit: Exit
  /** What follows is not to be run: of the script, of the function, or of the innermost loop. */
  readonly leaves?: 'script' | 'function' | 'loop' | 'pass'
  /** See Watcher. */
  readonly printed?: string | undefined
}

export type Done = (result: Result) => void

export const SUCCEEDED: Result = { exit: exited(0) }

/** The least time that a pass of a loop takes, in milliseconds: a loop that never waits would stop the simulated clock. */
const PASS_MS = 100
/** The same of a loop that comes to its end by itself. */
const FOR_PASS_MS = 1

/** What a script needs of its shell. */
export interface Commands {
  readonly scope: Scope
  /** Runs a command, whose words are as they were written. @param flow runs the body, where it is a function */
  run(words: readonly string[], manner: RunMode, flow: Flow, done: Done): void
  subshell(): Commands
  inBackground(run: (shell: Commands, done: Done) => void): void
  isIdleLoop(node: Node): boolean
  /** Undefined: it is not known. */
  outputOf(node: Node): Output | undefined
  /** Its unit expects the script to do its work and end. */
  readonly isToEnd: boolean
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
    this.#run(node, manner, (result) => {
      this.#commands.scope.status = codeOf(result.exit)
      done(result)
    })
  }

  /** In a subshell, which is all that an `exit` there ends. */
  apart(subshell: Commands, node: Node, manner: RunMode, done: Done): void {
    const flow = new Flow(subshell, this.#clock, this.#tested === this)
    flow.run(node, manner === 'last' ? 'daemon' : manner, ({ exit, printed }) =>
      flow.leave(exit, (after) => done({ exit: after, printed })),
    )
  }

  /** The shell ends: its trap for that is run, and may give it another exit code. */
  leave(exit: Exit, done: (exit: Exit) => void): void {
    const { scope } = this.#commands
    const trap = scope.traps.get('EXIT')
    if (!trap) return done(exit)
    scope.status = codeOf(exit)
    this.run(trap, 'step', (result) => done(result.leaves === 'script' ? result.exit : exit))
  }

  #run(node: Node, manner: RunMode, done: Done): void {
    switch (node.kind) {
      case 'command':
        return this.#commands.run(node.words, manner, this, this.#checked(done))
      case 'list':
        return this.#list([{ operator: ';', node: node.first }, ...node.rest], SUCCEEDED, manner, done)
      case 'pipe':
        return this.#pipe(node.nodes, manner, this.#checked(done))
      case 'subshell':
        return this.apart(this.#commands.subshell(), node.node, manner, this.#checked(done))
      case 'not':
        return this.#tested.run(node.node, 'step', (result) => {
          const code = codeOf(result.exit) === 0 ? 1 : 0
          done(result.leaves ? result : { exit: result.exit.isGuess ? guessed(code) : exited(code) })
        })
      case 'background':
        this.#commands.inBackground((shell, ended) => this.apart(shell, node.node, 'daemon', ended))
        return done(SUCCEEDED)
      case 'loop':
        if (this.#commands.isIdleLoop(node)) return this.#commands.run(['sleep', 'infinity'], 'step', this, done)
        return this.#loop(node, manner, done)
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
          else if (codeOf(result.exit) === 0) this.run(node.then, manner, this.#decidedBy(result, done, node.then))
          else if (node.otherwise) this.run(node.otherwise, manner, this.#decidedBy(result, done, node.otherwise))
          else done(SUCCEEDED)
        })
      case 'case':
        return this.#case(node, manner, done)
      case 'function':
        this.#commands.scope.functions.set(node.name, node.body)
        return done(SUCCEEDED)
    }
  }

  #checked(done: Done): Done {
    return (result) => {
      const ends = this.#tested !== this && this.#commands.scope.options.get('e') && codeOf(result.exit) !== 0
      done(ends ? { ...result, leaves: 'script' } : result)
    }
  }

  #list([link, ...rest]: readonly Link[], last: Result, manner: RunMode, done: Done): void {
    if (!link || last.leaves) return done(last)
    const wanted = link.operator === ';' || (codeOf(last.exit) === 0) === (link.operator === '&&')
    if (!wanted) return this.#list(rest, last, manner, done)
    // the app is the last command but for those that stand in for it, or clear up behind it
    const isAfterwards = ({ operator, node }: Link) =>
      operator === '||' || onlyClearsUp(node, this.#commands.scope.functions)
    const own = manner === 'step' || rest.length === 0 ? manner : rest.every(isAfterwards) ? 'daemon' : 'step'
    const flow = rest[0] && rest[0].operator !== ';' ? this.#tested : this
    const goOn: Done = (result) => this.#list(rest, result, manner, done)
    flow.run(link.node, own, link.operator === ';' ? goOn : this.#decidedBy(last, goOn, link.node))
  }

  /** All run at the same time; the last one's end counts. Where nobody knows what `grep` is given, it finds its pattern. */
  #pipe(nodes: readonly Node[], manner: RunMode, done: Done): void {
    const known = this.#commands.outputOf({ kind: 'pipe', nodes })
    if (known) return done({ exit: exited(known.code) })
    const input = this.#commands.outputOf({ kind: 'pipe', nodes: nodes.slice(0, -1) })
    const exits: Exit[] = input ? [exited(input.code)] : []
    const running = input ? nodes.slice(-1) : nodes
    const first = exits.length
    let alive = running.length
    for (const [index, node] of running.entries()) {
      const shell = this.#commands.subshell()
      shell.scope.isPiped ||= first + index > 0
      this.#fed(shell, node, input?.lines, manner === 'step' ? 'step' : 'daemon', ({ exit }) => {
        exits[first + index] = exit
        if (--alive > 0) return
        const failure = this.#commands.scope.options.get('pipefail') && exits.findLast((each) => codeOf(each) !== 0)
        done({ exit: failure || (exits.at(-1) as Exit) })
      })
    }
  }

  /** A command of a pipe: `xargs -r docker rm`, `while read id`. @param input undefined: it is not known */
  #fed(shell: Commands, node: Node, input: readonly string[] | undefined, manner: RunMode, done: Done): void {
    shell.scope.input = input && [...input]
    const words = input && node.kind === 'command' ? commandOfXargs(node.words, input) : undefined
    if (!words) return this.apart(shell, node, manner, done)
    this.apart(shell, { kind: 'command', words }, 'step', ({ exit }) =>
      done(codeOf(exit) === 0 ? SUCCEEDED : { exit: { ...exit, ...exited(123) } }),
    )
  }

  #case({ branches, word }: Extract<Node, { readonly kind: 'case' }>, manner: RunMode, done: Done): void {
    const expanded = (each: string): string => this.#commands.expanded(each).join(' ')
    const value = expanded(word)
    const body = isUnknown(value)
      ? hopedFor(
          branches.map((branch) => branch.body),
          this.#commands.scope.functions,
          this.#commands.isToEnd,
        )
      : branches.find(({ patterns }) => patterns.some((each) => fits(value, each, expanded)))?.body
    if (body) this.run(body, manner, done)
    else done(SUCCEEDED)
  }

  /** Where a script gives up because of a guess, that is one too: `[ -f /run/lock ] && exit 1`. What another program does there is none. */
  #decidedBy(condition: Result, done: Done, branch: Node): Done {
    if (!condition.exit.isGuess || !givesUp(branch, this.#commands.scope.functions)) return done
    return (result) => done({ ...result, exit: guessed(codeOf(result.exit)) })
  }

  #loop(loop: Extract<Node, { readonly kind: 'loop' }>, manner: RunMode, done: Done, last = SUCCEEDED): void {
    const from = this.#clock.now()
    this.#tested.run(loop.condition, 'step', (condition) => {
      if (condition.leaves) return done(condition)
      if ((codeOf(condition.exit) === 0) === loop.until) return done(last)
      // what it waits for comes, and what it reads has an end
      const isToEnd = manner === 'step' || this.#commands.isToEnd || reads(loop.condition)
      if (condition.exit.isGuess && isToEnd) return done(SUCCEEDED)
      this.run(loop.body, 'step', (result) => {
        if (result.leaves === 'loop') return done(SUCCEEDED)
        if (result.leaves && result.leaves !== 'pass') return done(result)
        const waitMs = Math.max(0, from + PASS_MS - this.#clock.now())
        this.#clock.after(waitMs, () => this.#loop(loop, manner, done, { exit: result.exit }))
      })
    })
  }

  #for(variable: string, [value, ...rest]: readonly string[], body: Node, done: Done, last = SUCCEEDED): void {
    if (value === undefined) return done(last)
    this.#commands.scope.variables.set(variable, value)
    this.run(body, 'step', (result) => {
      if (result.leaves === 'loop') done(SUCCEEDED)
      else if (result.leaves && result.leaves !== 'pass') done(result)
      else this.#clock.after(FOR_PASS_MS, () => this.#for(variable, rest, body, done, { exit: result.exit }))
    })
  }
}

const reads = (node: Node): boolean => node.kind === 'command' && node.words.includes('read')
