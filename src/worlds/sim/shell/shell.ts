// The commands of a script, one by one: their words are expanded, and what they name is a function, built in, or a program.
//
// Source: POSIX.1-2017, XCU 2.9.1, "Simple Commands".

import type { Exit } from '../../../fleet/manager/processes.ts'
import type { Clock } from '../power-timers.ts'
import { isOfUnit, killOrderOf } from '../programs/kill.ts'
import { exited, guessed, type Output } from '../programs/running.ts'
import { isUnknown } from '../programs/unknown.ts'
import { BUILT_INS } from './built-ins.ts'
import { type Commands, type Done, Flow, type Result, type RunMode, SUCCEEDED } from './flow.ts'
import { isIdle, isIdleLoop } from './idle-loop.ts'
import { type Job, SHELL_ID } from './jobs.ts'
import { outputOf } from './output.ts'
import { copyOf, type Scope, variablesOf } from './scope.ts'
import { ASSIGNMENT, type Node, parseScript, withoutAssignments } from './syntax.ts'
import { expanded, substitutionsIn } from './words.ts'

/** A program that a script runs. */
export interface Launch {
  readonly argv: readonly string[]
  readonly environment: Readonly<Record<string, string>>
  readonly manner: RunMode
  readonly job: Job | undefined
  readonly isPiped: boolean
}

/** What a shell and its subshells have in common: shell-run.ts. */
export interface ShellProcess {
  readonly clock: Clock
  readonly isToEnd: boolean
  /** Of functions, that have not returned. */
  readonly calls: { open: number }
  /** What a command line of `docker` prints; undefined: that is not known. */
  readonly asked: (argv: readonly string[]) => Output | undefined
  readonly launch: (what: Launch, done: Done) => void
  /** Runs the traps of the signals that have come, which may end the script or its loop. */
  readonly afterTraps: (result: Result, done: Done) => void
  /** The script signals its own shell, and all that this runs. */
  readonly kill: (signal: string) => void
  readonly goesOn: () => boolean
}

const DECLARES = /^(?:declare|export|local|readonly|typeset)$/

/** Built into bash, and programs of which nothing is known here. */
const SETS_VARIABLES = /^(?:getopts |mapfile |readarray |printf -v$)/

/** So many functions may call each other, as in dash. */
const MOST_CALLS = 1_000
const CALL_MS = 1

export class Shell implements Commands {
  readonly scope: Scope
  readonly #process: ShellProcess
  /** Undefined: it is the shell itself. */
  readonly #within: { readonly job: Job | undefined } | undefined
  /** What the commands in the words of the current one have printed, by their script. */
  readonly #printed = new Map<string, readonly string[]>()
  /** The variables that the current command cannot do without, and that are not set. */
  readonly #lacking = new Set<string>()

  constructor(scope: Scope, process: ShellProcess, within?: { readonly job: Job | undefined }) {
    this.scope = scope
    this.#process = process
    this.#within = within
  }

  get isToEnd(): boolean {
    return this.#process.isToEnd
  }

  goesOn(): boolean {
    return this.#process.goesOn() && !this.#within?.job?.isKilled
  }

  subshell(job = this.#within?.job): Shell {
    return new Shell(copyOf(this.scope), this.#process, { job })
  }

  inBackground(run: (shell: Commands, done: Done) => void): void {
    const job = this.scope.jobs.add()
    run(this.subshell(job), ({ exit }) => job.ended(exit))
    this.scope.lastJob = job.id
  }

  /** A trap is run between two commands, so they have to be there. */
  isIdleLoop(node: Node): boolean {
    return [...this.scope.traps.keys()].every((name) => name === 'EXIT') && isIdleLoop(node, this.scope.functions)
  }

  expanded(word: string): readonly string[] {
    if (/^"\$(?:@|\{@\})"$/.test(word)) return this.scope.args.slice(1)
    return expanded(word, {
      ...variablesOf(this.scope),
      missed: (name, isDemanded) => {
        if (isDemanded || this.scope.options.get('u')) this.#lacking.add(name)
      },
      outputOf: (script) => {
        const node = parseScript(script)
        return this.#printed.get(script) ?? (node && this.outputOf(node)?.lines)
      },
    })
  }

  outputOf(node: Node): Output | undefined {
    const pipefail = this.scope.options.get('pipefail') === true
    return outputOf(node, { expanded: (word) => this.expanded(word), asked: this.#process.asked, pipefail })
  }

  run(words: readonly string[], manner: RunMode, flow: Flow, done: Done): void {
    this.#afterTraps(SUCCEEDED, (trapped) => {
      if (trapped.leaves) return done(trapped)
      this.#substitute(words.flatMap(substitutionsIn), exited(0), (exit) => {
        this.#lacking.clear()
        const what = this.#launchOf(words, manner)
        this.#printed.clear()
        const [lacking] = this.#lacking
        if (lacking !== undefined) done({ exit: exited(127, `${lacking}: unbound variable`), leaves: 'script' })
        else if (what) this.#command(what, flow, done)
        else done(withoutAssignments(words).length === 0 ? { exit } : SUCCEEDED)
      })
    })
  }

  /** Undefined: the words only set variables, which is done. */
  #launchOf(words: readonly string[], manner: RunMode): Launch | undefined {
    const own = withoutAssignments(words)
    if (own.length === 0 || DECLARES.test(own[0] as string)) {
      for (const word of words) this.#assign(word, this.scope.variables)
      // `export $(cat /etc/app.env)`
      this.scope.hasOthers ||= own.some((word) => !ASSIGNMENT.test(word) && isUnknown(word))
      return undefined
    }
    const argv = own.flatMap((word) => this.expanded(word))
    const environment = new Map(this.scope.variables)
    for (const word of words.slice(0, -own.length)) this.#assign(word, environment)
    return argv.length === 0
      ? undefined
      : {
          argv,
          environment: Object.fromEntries(environment),
          manner,
          job: this.#within?.job,
          isPiped: this.scope.isPiped,
        }
  }

  #command(what: Launch, flow: Flow, done: Done): void {
    const [name = '', ...args] = what.argv
    const body = this.scope.functions.get(name)
    if (body) return this.#call(body, args, what.manner, flow, done)
    const builtIn = Object.hasOwn(BUILT_INS, name) ? BUILT_INS[name] : undefined
    if (builtIn) return done(builtIn(this.scope, args) ?? SUCCEEDED)
    this.scope.hasOthers ||= SETS_VARIABLES.test(`${name} ${args[0]}`)
    const ended: Done = (result) => this.#afterTraps(result, done)
    switch (name) {
      case 'command':
        if (!args[0] || args[0].startsWith('-')) return done({ exit: guessed(0) }) // asks whether there is one
        return this.#process.launch({ ...what, argv: args }, ended)
      case 'exec':
        if (args.length === 0) return done(SUCCEEDED)
        this.scope.traps.clear()
        return this.#process.launch({ ...what, argv: args, manner: this.#within ? what.manner : 'last' }, (result) =>
          done({ ...result, leaves: 'script' }),
        )
      case 'eval': {
        this.scope.hasOthers = true
        const script = parseScript(args.join(' '))
        return script ? this.#deeper(script, what.manner, flow, done) : done(SUCCEEDED)
      }
      case 'wait':
        return this.scope.jobs.wait(args, (exit) => ended({ exit }))
      case 'kill': {
        const meansOthers = args.some(isOfUnit) || (args.some(isUnknown) && this.scope.jobs.running.length === 0)
        return meansOthers ? this.#process.launch(what, ended) : ended({ exit: this.#kill(args) })
      }
      default:
        return this.#process.launch(what, ended)
    }
  }

  /** Runs the commands that stand in words, where they do more than print. @param then gets how the last has ended */
  #substitute([script, ...rest]: readonly string[], last: Exit, then: (exit: Exit) => void): void {
    if (script === undefined) return then(last)
    const node = parseScript(script)
    const known = node && this.subshell().outputOf(node)
    if (known) {
      this.#printed.set(script, known.lines)
      return this.#substitute(rest, exited(known.code), then)
    }
    if (!node || isIdle(node, this.scope.functions)) return this.#substitute(rest, guessed(0), then)
    new Flow(this, this.#process.clock).apart(this.subshell(), node, 'step', ({ exit, printed }) => {
      if (printed !== undefined) this.#printed.set(script, [printed])
      if (this.goesOn()) this.#substitute(rest, exit, then)
    })
  }

  #call(body: Node, args: readonly string[], manner: RunMode, flow: Flow, done: Done): void {
    const before = this.scope.args
    this.scope.args = [...before.slice(0, 1), ...args]
    this.#deeper(body, manner, flow, (result) => {
      this.scope.args = before
      done(result.leaves === 'function' ? { exit: result.exit } : result)
    })
  }

  /** By way of the clock, there and back, so that a script that calls itself does not fill our own stack. */
  #deeper(node: Node, manner: RunMode, flow: Flow, done: Done): void {
    const { calls, clock } = this.#process
    if (calls.open === MOST_CALLS)
      return done({ exit: exited(2, 'functions call each other without end'), leaves: 'script' })
    calls.open++
    clock.after(CALL_MS, () =>
      flow.run(node, manner, (result) => {
        calls.open--
        clock.after(0, () => done(result))
      }),
    )
  }

  #kill(args: readonly string[]): Exit {
    const { signal, ids } = killOrderOf(args)
    if (ids.length === 0) return exited(2, 'kill names no process')
    if (signal === '0' || !ids.some((id) => [0, SHELL_ID].includes(Math.abs(Number(id || NaN))))) {
      return this.scope.jobs.kill(ids, signal)
    }
    this.#process.kill(signal)
    return exited(0)
  }

  #assign(word: string, into: Map<string, string>): void {
    const [, name, adds, value = ''] = ASSIGNMENT.exec(word) ?? []
    if (name !== undefined) into.set(name, ((adds && into.get(name)) || '') + this.expanded(value).join(' '))
  }

  #afterTraps(result: Result, done: Done): void {
    if (this.#within?.job) done(result)
    else this.#process.afterTraps(result, done)
  }
}
