// What somebody else's update server is to offer. Operators change it by the rules of our own server, and then the server is
// told, in whatever way it wants to be.

import { CODEBASE } from '../../../machine/updates.ts'
import type { Host, Port } from '../../../runtime/host.ts'
import type { Kernel } from '../../../runtime/kernel.ts'
import { fail } from '../../../runtime/operation.ts'
import { RandomStream } from '../../../runtime/random.ts'
import type { Json } from '../../../runtime/wire.ts'
import { STORE_PORT, type StoreEnvelope } from '../../../store/contract.ts'
import { Mvcc } from '../../../store/mvcc.ts'
import { type Catalogue, channelOf, isOfferable, packageOf } from '../../../updates/rollout/catalogue.ts'
import { decodeCatalogue } from '../../../updates/rollout/catalogue-codec.ts'
import type { AdminAnswer } from '../../../updates/server/admin.ts'
import { handleAdmin } from '../../../updates/server/admin-request.ts'
import { CATALOGUE_KEY } from '../../../updates/server/keys.ts'
import { packageName } from '../../../updates/server/manifest.ts'
import type { Telling } from '../in-container/updates-witness.ts'
import { Queue } from '../machines/queue.ts'

export interface TheirCatalogueOptions {
  readonly kernel: Kernel
  /** The witness hears of each change before the server does, and how that ended. */
  readonly telling: (what: Telling) => Promise<void>
  readonly told: (done: boolean) => Promise<void>
  /** Tells the server. @returns why that failed; undefined: it did not */
  readonly tell: (change: Json) => Promise<string | undefined>
}

/** What only the server itself could answer. */
const NOT_OURS: ReadonlySet<string> = new Set(['instances', 'activity'])

/** What schedules call the steps that ask for these; the others have the name of their request. */
const STEPS: Readonly<Record<string, string>> = {
  policy: 'set-policy',
  floor: 'mark-floor',
  channel: 'add-channel',
  group: 'add-channel',
}

export class TheirCatalogue {
  readonly #options: TheirCatalogueOptions
  readonly #store = new Mvcc()
  readonly #queue = new Queue()
  readonly #host: Host

  constructor(options: TheirCatalogueOptions) {
    this.#options = options
    const store: Port = (envelope, reply) => {
      const { request } = envelope as StoreEnvelope // called through store/contract.ts alone
      if (request.kind === 'range') reply.answer(this.#store.range(request))
      else reply.answer(request.kind === 'txn' ? this.#store.apply(request) : fail('there is nothing but a catalogue'))
    }
    this.#host = {
      ...{ name: 'operator', random: new RandomStream(0, 'operator'), ports: { [STORE_PORT]: store } },
      ...{ record: () => {}, crashed: () => {}, frozen: false },
    }
  }

  /** Does what an operator asks of the server; `what` and `body` as in `updates/server/admin-request.ts`. */
  ask(what: string, body: Json): Promise<AdminAnswer> {
    return this.#queue.run(async () => {
      if (NOT_OURS.has(what))
        return { status: 404, body: "The update server is somebody else's, and is not asked that." }
      const before = this.#store.get(CATALOGUE_KEY)
      const answer = await this.#decided(what, body)
      const now = this.#store.get(CATALOGUE_KEY)
      if (now === undefined || now.modRevision === before?.modRevision) return answer
      const { telling, told, tell } = this.#options
      await telling({ revision: now.modRevision, catalogue: now.value })
      const asked = Object.fromEntries(Object.entries(body ?? {})) as Readonly<Record<string, Json>> // a sound request is an object
      const failed = await tell({
        do: what,
        step: STEPS[what] ?? what,
        ...asked,
        groups: groupsOf(decodeCatalogue(now.value)),
      })
      await told(failed === undefined)
      if (failed === undefined) return answer
      this.#store.apply(
        before ? { kind: 'put', key: CATALOGUE_KEY, value: before.value } : { kind: 'delete', key: CATALOGUE_KEY },
      )
      return { status: 409, body: `The update server could not be told: ${failed}` }
    })
  }

  #decided(what: string, body: Json): Promise<AdminAnswer> {
    const { promise, resolve, reject } = Promise.withResolvers<AdminAnswer>()
    this.#options.kernel.start('operator', this.#host, handleAdmin(what, body), (ending) => {
      if (ending.kind === 'returned') resolve(ending.value)
      else reject(ending.kind === 'threw' ? ending.error : new Error('the trial is over'))
    })
    return promise
  }
}

/** What each group of machines is to get, as the command is told. */
function groupsOf(catalogue: Catalogue): Json {
  return catalogue.groups.map(({ track, channel, policy }) => {
    const found = packageOf(catalogue, channelOf(catalogue, channel)?.version ?? '')
    const release = found && isOfferable(found, channel) ? found : undefined
    return {
      ...{ track, channel, policy: { ...policy } },
      release: release
        ? {
            version: release.version,
            url: CODEBASE,
            name: packageName(release),
            size: release.size,
            sha256: release.sha256,
          }
        : null,
    }
  })
}
