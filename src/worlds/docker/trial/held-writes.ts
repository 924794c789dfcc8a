// Holds up the writes of the platform's own servers, by asking them: see `in-container/server-store.ts`.

import type { WritesProbe } from '../../../machine/late-writes.ts'
import type { CutId, ServerHost } from '../../world.ts'
import { onceItListens } from '../http/once-it-listens.ts'
import { WRITES_PORT } from '../in-container/config.ts'

/** What is needed of a server's pod. */
interface ServerPod {
  readonly url: (port: number) => string
  readonly theirs: object | undefined
}

type ServerPods = Readonly<Record<ServerHost, ServerPod | undefined>>

/** Machines may boot, and so a step may come, before the server has started. */
const LISTENS_WITHIN_MS = 20_000

export class HeldWrites {
  readonly #pods: ServerPods
  readonly #newId: () => CutId
  readonly #held = new Map<CutId, ServerHost>()

  /** @param newId a number that no other cut has */
  constructor(pods: ServerPods, newId: () => CutId) {
    this.#pods = pods
    this.#newId = newId
  }

  /** A text says why it cannot be done. */
  async hold(host: ServerHost): Promise<CutId | string> {
    if (this.#pods[host]?.theirs)
      return "somebody else's server has a client of its own, whose writes cannot be held up"
    await this.#ask(host, 'PUT')
    const id = this.#newId()
    this.#held.set(id, host)
    return id
  }

  /** Does nothing if that has ended already, or is no fault of this kind. */
  async mend(id: CutId): Promise<void> {
    const host = this.#held.get(id)
    this.#held.delete(id)
    if (host !== undefined) await this.#ask(host, 'DELETE')
  }

  probe(host: ServerHost): Promise<WritesProbe> {
    return this.#ask(host, 'GET')
  }

  async #ask(host: ServerHost, method: string): Promise<WritesProbe> {
    const url = this.#pods[host]?.url(WRITES_PORT)
    if (url === undefined) throw new Error(`there is no server "${host}" in this topology`)
    const init = { method, headers: { connection: 'close' } }
    const answer = await onceItListens(LISTENS_WITHIN_MS, () => fetch(url, init))
    return (await answer.json()) as WritesProbe // only our own program listens there
  }
}
