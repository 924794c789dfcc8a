// Checks whether the apps of units answer, from the start of a unit's main process to its end. Until the first answer it checks
// often, since the history shows how long the start took; after that less often.

import { setTimeout as pause } from 'node:timers/promises'
import type { MachineId, ServiceFact } from '../../../../history/event.ts'
import type { Answers } from '../../../../fleet/manager/manager.ts'
import type { UnitName } from '../../../../fleet/unit.ts'
import { type Answering, checkApp, type AppCheckResult, type AppCheckOptions } from './app-check.ts'

export interface AppMonitorOptions extends Pick<AppCheckOptions, 'apps' | 'check'> {
  readonly machine: MachineId
  readonly say: (fact: ServiceFact) => void
  /** Called when a unit begins or ceases to answer; undefined: it is not known. */
  readonly answers: (unit: UnitName, answers: Answers | undefined) => void
  /** Called whenever a container is seen to run that the unit has started, and is attached to. */
  readonly started?: (unit: UnitName, container: string) => void
}

/** A main process, and the state of its unit at the time of a check. */
export interface App extends Pick<AppCheckOptions, 'group' | 'startedAt' | 'notified'> {
  readonly process: string
  /** Of a oneshot. It is to end, and would never take back that it is silent, as while its image is pulled. */
  readonly isJob?: boolean
}

const SOON_MS = 20
const LATE_MS = 250
const ANSWERS_MS = 500

export class AppMonitor {
  readonly #options: AppMonitorOptions
  readonly #watched = new Map<UnitName, { readonly process: string; container?: string | undefined }>()

  constructor(options: AppMonitorOptions) {
    this.#options = options
  }

  /** @param app undefined: its main process has ended */
  async watch(unit: UnitName, app: () => App | undefined): Promise<void> {
    const process = app()?.process
    if (process === undefined || this.#watched.get(unit)?.process === process) return
    const watched: { readonly process: string; container?: string | undefined } = { process }
    this.#watched.set(unit, watched)
    let last: Answering
    let hasAnswered = false
    let told: Answers | undefined = 'not-seen'
    this.#options.answers(unit, told)
    for (let waitMs = SOON_MS; ; await pause(waitMs)) {
      const now = app()
      if (now?.process !== process) break
      const checked = await this.#check(unit, now)
      if (app()?.process !== process) break
      if (checked === undefined) continue
      const { answering, container, hasStarted, reached } = checked
      if (container) watched.container = container.id
      if (container && hasStarted) this.#options.started?.(unit, container.id)
      // an app that has answered before, and now has no port to answer on, is silent
      const said: Answering = answering ?? (hasAnswered ? { silent: 'it listens on no port any more' } : undefined)
      hasAnswered ||= isAnswer(said)
      if (said && isAnswer(said) !== isAnswer(last)) this.#say(unit, process, said, reached())
      const answers = now.isJob && !hasAnswered ? undefined : said && isAnswer(said)
      if (answers !== told) this.#options.answers(unit, (told = answers))
      last = said
      waitMs = isAnswer(last) ? ANSWERS_MS : Math.min(LATE_MS, waitMs * 1.1)
    }
    if (this.#watched.get(unit) === watched) this.#options.answers(unit, undefined)
  }

  /** The container that a unit's last main process ran. It may still run after that process has ended. */
  containerOf(unit: UnitName): string | undefined {
    return this.#watched.get(unit)?.container
  }

  /** Undefined: the engine does not answer. If it has failed, its own unit is reported. */
  async #check(unit: UnitName, app: App): Promise<AppCheckResult | undefined> {
    const { apps, check } = this.#options
    try {
      return await checkApp({ ...app, unit, apps, check })
    } catch {
      return undefined
    }
  }

  #say(unit: UnitName, process: string, answering: NonNullable<Answering>, ports: readonly number[]): void {
    const { machine, say } = this.#options
    if ('by' in answering) say({ kind: 'unit.answers', machine, unit, process, by: answering.by, ports })
    else say({ kind: 'unit.silent', machine, unit, process, why: answering.silent })
  }
}

const isAnswer = (answering: Answering): boolean => answering !== undefined && 'by' in answering
