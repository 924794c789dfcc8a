// Watches the store during the whole run, on connections that no fault cuts, and records every change as the source `store`.

import type { StoreFact } from '../../../history/event.ts'
import type { Recorder } from '../../../history/recorder.ts'
import { crash } from '../../../machine/supervisor.ts'
import type { Host } from '../../../runtime/host.ts'
import type { Kernel } from '../../../runtime/kernel.ts'
import { RandomStream } from '../../../runtime/random.ts'
import type { Task } from '../../../runtime/task.ts'
import { STORE_PORT } from '../../../store/contract.ts'
import { Endpoints } from '../../../store/endpoints.ts'
import { EtcdStore } from '../etcd/etcd-store.ts'
import { HealthWatch, type WatchedMember } from './health.ts'
import { statusLine } from './status-line.ts'
import { V2Watch } from './v2-watch.ts'
import { Watchers } from './watchers.ts'
import { V2_SOURCE } from './write-times.ts'

export interface ObserverOptions {
  readonly kernel: Kernel
  readonly recorder: Recorder
  readonly members: readonly (Omit<WatchedMember, 'line'> & { readonly url: string })[]
  readonly fault: (what: string, evidence: string) => void
  /** The reboot lock is in etcd's v2 store. */
  readonly lockInV2: boolean
}

const CATCH_UP_MS = 3_000
/** Never used: every call has a time-out of its own. */
const UNUSED_MS = 1_000

export class Observer implements AsyncDisposable {
  readonly #options: ObserverOptions
  readonly #host: Host
  readonly #store: EtcdStore
  readonly #watchers: Watchers
  readonly #watching: Task<void>
  readonly #health: HealthWatch
  readonly #unlisten: () => void
  /** Of the reboot lock, where it is in the v2 store. */
  readonly #lock: V2Watch | undefined

  constructor(options: ObserverOptions) {
    const { kernel, recorder, members, fault } = options
    this.#options = options
    const source = recorder.source('store')
    const urls = new Map(members.map(({ machine, url }) => [machine, url]))
    const names = members.map(({ machine }) => machine)
    this.#store = new EtcdStore({
      kernel,
      endpoints: new Endpoints(names),
      urlOf: (member) => urls.get(member) as string, // asked for the members that are listed above
      defaultWithinMs: UNUSED_MS,
    })
    this.#host = {
      name: 'observer',
      random: new RandomStream(0, 'observer'), // draws nothing
      ports: { [STORE_PORT]: this.#store.port },
      record: (fact) => source.record(fact as StoreFact), // the watchers record nothing else
      crashed: (program, error) => fault(`the observer's ${program} crashed`, JSON.stringify(crash(program, error))),
      frozen: false,
    }
    this.#watchers = new Watchers(names, (why) => fault('the observer missed changes of the store', why))
    this.#watching = kernel.start('watch the store', this.#host, this.#watchers.run())
    if (options.lockInV2) {
      const v2 = recorder.source(V2_SOURCE)
      this.#lock = new V2Watch({ urls: members.map(({ url }) => url), record: (fact) => v2.record(fact) })
    }
    const health = recorder.source('members') // a source of its own, since the times of `store` are corrected: see write-times.ts
    const watched = members.map(({ url, ...member }) => ({ ...member, line: statusLine(url) }))
    this.#health = new HealthWatch(watched, (fact) => health.record(fact))
    this.#unlisten = recorder.listen((event) => {
      const { kind } = event
      if (kind === 'boot.good') this.#health.bootIsGood(event.machine)
      if (kind === 'machine.off' || kind === 'machine.frozen' || kind === 'machine.thawed') this.#health.checkNow()
    })
  }

  /** Ends once the members have been looked at since the last good boot. */
  get looked(): Promise<void> {
    return this.#health.looked
  }

  /** Waits until every write is recorded. If that fails, it reports a harness fault. */
  async catchUp(): Promise<void> {
    const { kernel, members, fault } = this.#options
    if (members.every((member) => member.expected() !== 'runs')) return // no member runs, so nothing can be written or read
    const { promise, resolve } = Promise.withResolvers<string | undefined>()
    kernel.start('catch up', this.#host, this.#watchers.catchUp(CATCH_UP_MS), (ending) => {
      resolve(ending.kind === 'returned' ? ending.value : 'the observer crashed')
    })
    const missing = (await promise) ?? (await this.#lock?.catchUp(CATCH_UP_MS))
    if (missing !== undefined) fault('the end of the history of the store is not known to be whole', missing)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#unlisten()
    this.#lock?.[Symbol.dispose]()
    this.#options.kernel.drop(this.#watching)
    await this.#health[Symbol.asyncDispose]()
    this.#store[Symbol.dispose]()
  }
}
