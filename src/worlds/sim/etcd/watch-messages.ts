// The messages by which watches are told of one revision. A thousand machines watch the same keys, so each is made once for all
// of them.

import { notes } from '../../../runtime/notes.ts'
import type { Watch, WatchEvent, WatchMessage } from '../../../store/contract.ts'
import { inRange } from '../../../store/keys.ts'
import type { Mvcc } from '../../../store/mvcc.ts'

interface CachedMessage {
  readonly key: string
  readonly rangeEnd: string | undefined
  readonly message: WatchMessage | undefined
}

export class RevisionNews {
  readonly revision: number
  readonly #events: readonly WatchEvent[]
  /** Those made so far, one for each range of keys that is watched. */
  readonly #messages: CachedMessage[] = []

  constructor(events: readonly WatchEvent[], revision: number) {
    this.revision = revision
    this.#events = events
  }

  /** Undefined: nothing has happened to the keys that are watched. */
  for({ key, rangeEnd }: Watch): WatchMessage | undefined {
    for (const known of this.#messages) if (known.key === key && known.rangeEnd === rangeEnd) return known.message
    const events = this.#events.filter((event) =>
      inRange(event.kind === 'put' ? event.kv.key : event.key, key, rangeEnd),
    )
    const message: WatchMessage | undefined =
      events.length === 0 ? undefined : { kind: 'events', revision: this.revision, events }
    this.#messages.push({ key, rangeEnd, message })
    return message
  }
}

/** By store and revision. */
const known = notes<Mvcc, Map<number, RevisionNews>>()

export function newsOf(mvcc: Mvcc, revision: number): RevisionNews {
  let all = known.get(mvcc)
  if (all === undefined) known.set(mvcc, (all = new Map()))
  let news = all.get(revision)
  if (news === undefined) all.set(revision, (news = new RevisionNews(mvcc.eventsAt(revision), revision)))
  return news
}
