// An app that runs, by what is known of it: when it listens, how it ends, what a signal does to it.

import type { Behaviour } from '../../../machine/app.ts'
import type { Answering, Exit } from '../../../fleet/manager/processes.ts'
import { isFatal } from '../../../fleet/manager/signals.ts'
import type { Clock } from '../power-timers.ts'
import type { Ports } from './ports.ts'
import { exited, guessed, type Place, type Running, type Watcher } from './running.ts'

export interface App extends Omit<Behaviour, 'serves'> {
  /** `port`: undefined for whichever port it is asked on. */
  readonly serves?: { readonly port: number | undefined; readonly startMs: number }
  /** The check that shows whether it answers, where that is not its port. */
  readonly passes?: { readonly check: string; readonly afterMs: number }
  /** It handles INT, QUIT and `stopSignal` like TERM, and ignores other signals, such as HUP. */
  readonly isServer?: boolean
  readonly stopSignal?: string | undefined
  /** Nobody knows that it ends as `ends` says. */
  readonly isGuess?: boolean
}

/** How a server exits whose port is taken. */
const PORT_TAKEN = exited(1)

/** How a program exits that has waited for a server, once it answers; and how often it looks, in milliseconds. */
const IS_SERVED = exited(0)
const LOOK_AGAIN_MS = 20

const ENDING: ReadonlySet<string> = new Set(['TERM', 'INT', 'QUIT'])

export class AppRun implements Running {
  readonly #app: App
  readonly #clock: Clock
  readonly #ports: Ports
  readonly #place: Place
  readonly #watcher: Watcher
  #listens = false
  #over = false

  constructor(app: App, machine: { readonly clock: Clock; readonly ports: Ports }, place: Place, watcher: Watcher) {
    this.#app = app
    this.#clock = machine.clock
    this.#ports = machine.ports
    this.#place = place
    this.#watcher = watcher
  }

  begin(): void {
    const { awaits, ends, isGuess, passes, serves } = this.#app
    if (passes || (serves && this.#place.hears(serves.port))) this.#watcher.answers('silent')
    if (awaits) this.#await(awaits.port)
    if (passes) this.#after(passes.afterMs, () => this.#watcher.answers({ by: passes.check }))
    if (serves) this.#after(serves.startMs, () => this.#serve(serves.port))
    if (ends) this.#after(ends.afterMs, () => this.#end((isGuess ? guessed : exited)(ends.code)))
  }

  signal(name: string): void {
    const { isServer = false, onTerm, stopSignal } = this.#app
    const ends = isServer ? ENDING.has(name) || (name === stopSignal && name !== 'KILL') : name === 'TERM'
    if (this.#over || !(ends || isFatal(name))) return
    if (name !== 'KILL' && (isServer || this.#place.isInit) && !(ends && onTerm.kind !== 'dies')) return
    if (!ends || onTerm.kind === 'dies') return this.#end({ kind: 'killed', signal: name })
    if (onTerm.kind === 'exits') this.#after(onTerm.afterMs, () => this.#end(exited(0)))
  }

  #after(ms: number, then: () => void): void {
    this.#clock.after(ms, () => {
      if (!this.#over) then()
    })
  }

  #serve(port: number | undefined): void {
    const answers: Answering | undefined = this.#place.listen(port)
    if (answers === undefined) return this.#end(PORT_TAKEN)
    this.#listens = true
    if (!this.#app.passes) this.#watcher.answers(answers)
  }

  /** It sees a server at its next look, if that is still there then. */
  #await(port: number): void {
    this.#ports.whenServed(port, () => {
      this.#after(LOOK_AGAIN_MS, () => {
        if (this.#ports.serving(port) === undefined) this.#await(port)
        else this.#end(IS_SERVED)
      })
    })
  }

  #end(exit: Exit): void {
    if (this.#over) return
    this.#over = true
    if (this.#listens) this.#place.leave()
    this.#watcher.ended(exit)
  }
}
