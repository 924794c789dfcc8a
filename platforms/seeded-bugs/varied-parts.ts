// For seeded bugs that change something of fleet's cache or session, and leave the rest. These are classes, since a getter of an
// object literal would keep its trial alive: docs/ARCHITECTURE.md, Memory.

import type { RegistryCache } from '../../src/fleet/registry/cache.ts'
import type { Session } from '../../src/fleet/session/session.ts'
import type { Snapshot } from '../../src/fleet/snapshot.ts'

interface CacheChanges extends Partial<Omit<RegistryCache, 'snapshot'>> {
  /** What is shown in place of the newest snapshot. */
  readonly shown?: (snapshot: Snapshot) => Snapshot
}

export class VariedCache implements RegistryCache {
  readonly subscribe: RegistryCache['subscribe']
  readonly fresh: RegistryCache['fresh']
  readonly run: RegistryCache['run']
  readonly #cache: RegistryCache
  readonly #shown: CacheChanges['shown']

  constructor(cache: RegistryCache, { subscribe, fresh, run, shown }: CacheChanges) {
    this.subscribe = subscribe ?? cache.subscribe
    this.fresh = fresh ?? cache.fresh
    this.run = run ?? cache.run
    this.#cache = cache
    this.#shown = shown
  }

  get snapshot(): Snapshot | undefined {
    const { snapshot } = this.#cache
    return snapshot && this.#shown ? this.#shown(snapshot) : snapshot
  }
}

export class VariedSession implements Session {
  readonly subscribe: Session['subscribe']
  readonly run: Session['run']
  readonly leave: Session['leave']
  readonly #session: Session

  constructor(session: Session, { run, leave }: Partial<Pick<Session, 'run' | 'leave'>>) {
    this.subscribe = session.subscribe.bind(session)
    this.run = run ?? session.run.bind(session)
    this.leave = leave ?? session.leave.bind(session)
    this.#session = session
  }

  get lease(): Session['lease'] {
    return this.#session.lease
  }

  get validUntil(): number {
    return this.#session.validUntil
  }
}
