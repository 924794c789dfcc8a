// The harness's handle on the run's update server: it uploads payloads, impairs the connection of machines, and probes the server
// as a machine would.

import { packageName } from '../../../updates/server/manifest.ts'
import type { Behaviour, CutId, DeclaredRelease, Impairment, UpdatesProbe } from '../../world.ts'
import { onceItListens } from '../http/once-it-listens.ts'
import { UPDATES_DIRECT_PORT, UPDATES_PROXY_PORT } from '../in-container/config.ts'
import type { Telling } from '../in-container/updates-witness.ts'
import type { ServerProcess } from '../theirs/server-process.ts'
import { Impairments } from './impairments.ts'
import { CANARY, CANARY_NAME, probeUpdates } from './probe.ts'
import type { Releases } from './releases.ts'
import type { TheirUpdates } from './theirs.ts'
import type { Toxics } from '../machines/toxics.ts'

export interface UpdateServerHandleOptions {
  /** Where a port of its pod is published on the host. */
  readonly url: (port: number) => string
  readonly proxy: Toxics
  readonly releases: Pick<Releases, 'build'>
  /** Somebody else's server; absent: it is the platform's own. */
  readonly theirs?: { readonly program: TheirUpdates } | undefined
  readonly process: Pick<ServerProcess, 'runs' | 'closed' | 'kill' | 'hang'>
  /** A number that no other cut has. */
  readonly newId: () => CutId
}

const READY_WITHIN_MS = 20_000

export class UpdateServerHandle {
  readonly #options: UpdateServerHandleOptions
  readonly #impairments: Impairments
  /** What lets it go on, by the fault that makes it hang. */
  readonly #hangs = new Map<CutId, () => Promise<void>>()

  constructor(options: UpdateServerHandleOptions) {
    this.#options = options
    const { proxy, process, theirs, newId } = options
    const corrupt = (wrong: boolean): Promise<void> => this.#put(wrong ? 'corrupted' : 'whole')
    this.#impairments = new Impairments({ proxy, corrupt, kill: theirs && (() => process.kill()), newId })
  }

  /** Its URL for operators, which no impairment affects. */
  get direct(): string {
    return this.#options.url(UPDATES_DIRECT_PORT)
  }

  /** Where its links to the store are, and whether anything uses them. */
  get pod(): Pick<UpdateServerHandleOptions, 'url'> {
    return this.#options
  }
  get machine(): { readonly running: boolean } {
    return { running: this.#options.process.runs }
  }

  /** Aborts when the trial is over. */
  get over(): AbortSignal {
    return this.#options.process.closed
  }

  /** Undefined: it is the platform's own. */
  get program(): TheirUpdates | undefined {
    return this.#options.theirs?.program
  }

  /** Resolves once it serves. @throws the last failure when it does not in time */
  ready(): Promise<void> {
    return onceItListens(READY_WITHIN_MS, () => this.#put(`payloads/${CANARY_NAME}`, CANARY))
  }

  /** Serves the release in place of an earlier one of the same version. */
  async build(version: string, behaviour: Behaviour): Promise<DeclaredRelease> {
    const { declared, served } = await this.#options.releases.build(version, behaviour)
    if (served) await this.#put(`payloads/${encodeURIComponent(packageName({ version }))}`, served)
    return declared
  }

  impair(how: Impairment): Promise<CutId> {
    return this.#impairments.impair(how)
  }

  /** Our own takes no payload meanwhile, so a release that is published waits for it. */
  async hang(): Promise<CutId> {
    const id = this.#options.newId()
    this.#hangs.set(id, await this.#options.process.hang())
    return id
  }

  async mend(id: CutId): Promise<void> {
    const goOn = this.#hangs.get(id)
    this.#hangs.delete(id)
    await (goOn ? goOn() : this.#impairments.mend(id))
  }

  probe(): Promise<UpdatesProbe> {
    return probeUpdates(this.#options.url(UPDATES_PROXY_PORT), this.program !== undefined)
  }

  /** Has the witness of somebody else's server know what that is about to be told. */
  telling(what: Telling): Promise<void> {
    return this.#put('seatrial/telling', Buffer.from(JSON.stringify(what)))
  }

  told(done: boolean): Promise<void> {
    return this.#put(done ? 'seatrial/told' : 'seatrial/not-told')
  }

  async #put(path: string, body?: Buffer): Promise<void> {
    const init = { method: 'PUT', headers: { connection: 'close' }, body: body ? new Uint8Array(body) : null }
    const answered = await fetch(`${this.direct}/${path}`, init)
    if (!answered.ok) throw new Error(`the update server answered ${answered.status} to PUT /${path}`)
  }
}
