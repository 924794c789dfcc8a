// The registry as one daemon knows it: a read of everything at one revision, and from then on what a watch tells, begun
// at the revision after it. A watch that ends is begun again at the revision after the last one told, so that there is
// never a gap; historically it began anew from the present, a second later, and what happened in between was missed
// (coreos/fleet #1362). What the store has forgotten by then is read afresh.
//
// A member whose disk has stalled keeps its watches open and tells them nothing. So the watch is held against a read from time
// to time, and one that is behind is begun again at the member that answered.
//
// While the watch is lost the snapshot stands, and grows old: whoever writes guards with the revisions in it.

import { type Company, Mailbox, type Outlook } from '../../runtime/mailbox.ts'
import {
  cancel,
  ok,
  type Outcome,
  type Program,
  receive,
  receiveUntil,
  send,
  spawn,
  unknown,
} from '../../runtime/operation.ts'
import {
  cancelWatch,
  nextLookAtWatch,
  range,
  watch,
  type WatchEvent,
  type WatchId,
  type WatchMessage,
} from '../../store/contract.ts'
import { BackOff } from '../session/back-off.ts'
import type { FleetTuning } from '../config.ts'
import type { ReadUnit } from '../read-unit.ts'
import type { Snapshot } from '../snapshot.ts'
import { Audience } from './audience.ts'
import type { RegistryCache } from './cache.ts'
import { ANYTHING, type Care, type Interest, isTouched } from './interest.ts'
import { LEADER_KEY, PREFIX, STATES } from './keys.ts'
import { Progress } from './progress.ts'
import { readRange } from './read-range.ts'
import { SharedSnapshots } from './shared-snapshots.ts'
import type { Version } from './version.ts'

export interface RegistryCacheConfig {
  /** How long a call to the store may take, and a fresh snapshot to arrive. */
  readonly callTimeoutMs: number
  readonly tuning?: Pick<FleetTuning, 'pageKeys'>
  /** What units are read with. */
  readonly readUnit?: ReadUnit
}

interface Subscriber {
  readonly mailbox: Mailbox<'changed'>
  readonly interest: Interest
}

/** Everything but the states of units. */
const WATCHED = { key: PREFIX, rangeEnd: STATES } as const

const LEAST_WAIT_MS = 100
const MOST_WAIT_MS = 3000
/** Where calls are given up soon, nobody expects a cache to stay behind for seconds. */
const MOST_WAIT_CALLS = 3

/** From one look at the watch to the next, in time-outs of a call. */
const CALLS_BETWEEN_LOOKS = 2

/** A cache of the registry. It knows nothing before its `run` has read it. */
export const openRegistryCache = (config: RegistryCacheConfig): RegistryCache => new WatchedCache(config)

class WatchedCache implements RegistryCache {
  readonly #config: RegistryCacheConfig
  readonly #snapshots: SharedSnapshots
  readonly #progress = new Progress()
  readonly #subscribers: Subscriber[] = []
  /** What the watch tells now arrives here. */
  #mailbox = new Mailbox<WatchMessage>()
  /** Everything has to be read: the next revision was compacted, or nothing was read yet. */
  #lost = true
  /** The watch has told something. */
  #heard = false
  /** What is known, and what will be after each message that is kept for later. */
  #ahead: Version[] = []
  readonly #outlook: Outlook<WatchMessage> = {
    begin: () => this.#lookAhead(),
    takes: (message) => this.#willNote(message),
    take: (count) => this.#takeNoted(count),
    join: (known) => this.#join(known),
    leave: () => void this.#ahead.push(...(this.#leave?.() ?? [])),
  }
  /** What those subscribers care for that have not heard yet, while it looks ahead. */
  #cares: readonly Care[] = []
  #leave: (() => readonly Version[]) | undefined

  readonly subscribe = (mailbox = new Mailbox<'changed'>(), interest = ANYTHING): Mailbox<'changed'> => {
    this.#subscribers.push({ mailbox, interest })
    return mailbox
  }

  /**
   * Gets the store's revision by a linearizable read, then waits until the watch has reached it. So a client reads its own
   * writes, through any machine (coreos/fleet #1316, #1321). Each of the two steps may take `callTimeoutMs`; `unknown`: the
   * watch has not reached the revision in time.
   */
  readonly fresh = (): Program<Outcome<Snapshot>> => this.#fresh()

  readonly run = (): Program<void> => this.#run()

  constructor(config: RegistryCacheConfig) {
    this.#config = config
    this.#snapshots = new SharedSnapshots(config.readUnit)
  }

  get snapshot(): Snapshot | undefined {
    this.#mailbox.collect?.()
    return this.#progress.told === 0 ? undefined : this.#snapshots.snapshot()
  }

  *#fresh(): Program<Outcome<Snapshot>> {
    const { callTimeoutMs } = this.#config
    const watched = this.#progress.watch
    const read = yield* range({ key: LEADER_KEY }, { withinMs: callTimeoutMs })
    if (read.kind !== 'ok') return read
    const { revision } = read.value
    if (yield* this.#progress.reach(revision, callTimeoutMs)) return ok(this.#snapshots.snapshot())
    const reason = `the watch has told revision ${this.#progress.told} of ${revision}`
    // The watched member is behind the one that was read from: end the watch, so that a new one is begun.
    if (watched !== undefined && watched === this.#progress.watch) {
      yield* send(this.#mailbox, { kind: 'broken', reason })
    }
    return unknown(reason)
  }

  *#run(): Program<void> {
    const backOff = new BackOff(LEAST_WAIT_MS, Math.min(MOST_WAIT_MS, MOST_WAIT_CALLS * this.#config.callTimeoutMs))
    for (;;) {
      const heard: boolean = (this.#lost ? yield* this.#read() : true) && (yield* this.#watch())
      if (heard) backOff.reset()
      yield* backOff.wait()
    }
  }

  /** Reads everything at one revision. False: it could not be read. */
  *#read(): Program<boolean> {
    const { callTimeoutMs, tuning } = this.#config
    const read = yield* readRange(WATCHED.key, WATCHED.rangeEnd, { withinMs: callTimeoutMs, page: tuning?.pageKeys })
    if (read.kind !== 'ok') return false
    const { kvs, revision } = read.value
    const changed = this.#snapshots.replace(kvs, revision)
    yield* this.#progress.forward(revision)
    this.#lost = false
    if (changed) yield* this.#announce()
    return true
  }

  /** Watches until the watch ends. False: it has told nothing. */
  *#watch(): Program<boolean> {
    const mailbox = new Mailbox<WatchMessage>((message) => this.#note(message), this.#outlook)
    this.#mailbox = mailbox
    const request = { ...WATCHED, fromRevision: this.#progress.told + 1, mailbox }
    const made = yield* watch(request, { withinMs: this.#config.callTimeoutMs })
    if (made.kind !== 'ok') return false
    this.#progress.watch = made.value
    const looks = yield* spawn('look at the watch', this.#lookAt(made.value))
    const heard = yield* this.#hear(mailbox)
    yield* cancel(looks)
    this.#progress.watch = undefined
    yield* cancelWatch(made.value)
    return heard
  }

  *#lookAt(watched: WatchId): Program<void> {
    for (;;) {
      const due = yield* nextLookAtWatch(watched, CALLS_BETWEEN_LOOKS * this.#config.callTimeoutMs)
      if (due.kind !== 'ok') return
      yield* receiveUntil(new Mailbox(), due.value)
      yield* this.#fresh()
    }
  }

  *#hear(mailbox: Mailbox<WatchMessage>): Program<boolean> {
    for (this.#heard = false; ; this.#heard = true) {
      const received = yield* receive(mailbox)
      if (received.kind === 'deadline') continue
      const { message } = received
      switch (message.kind) {
        case 'events':
          if (message.revision <= this.#progress.told) break
          yield* this.#apply(message.events, message.revision)
          break
        case 'progress':
          yield* this.#progress.forward(message.revision)
          break
        case 'compacted':
          this.#lost = true
          return true // the store is in reach again: no long wait before the read
        case 'broken':
          return this.#heard
      }
    }
  }

  /**
   * Applies events at once if no subscriber has to hear of them; false: it did not, and they must be received. In a cluster
   * of a thousand machines nearly every change concerns no subscriber on nearly every machine.
   */
  #note(message: WatchMessage): boolean {
    if (message.kind !== 'events' || message.revision <= this.#progress.told) return false
    const { events, revision } = message
    const before = this.#snapshots.version
    const after = before.after(events, revision)
    for (const subscriber of this.#subscribers) if (isToHear(subscriber, before, after)) return false
    if (this.#progress.isAwaited) return false
    this.#progress.pass(revision)
    this.#snapshots.apply(events, revision)
    this.#heard = true
    return true
  }

  #lookAhead(): boolean {
    this.#ahead = [this.#snapshots.version]
    const unheard = this.#subscribers.filter(({ mailbox }) => mailbox.messages.length === 0)
    this.#cares = unheard.map(({ interest: { touched, topics } }) => ({ touched, topics: topics() }))
    return !this.#progress.isAwaited
  }

  #willNote(message: WatchMessage): boolean {
    const before = this.#ahead.at(-1)
    if (before === undefined || message.kind !== 'events' || message.revision <= before.revision) return false
    const after = before.after(message.events, message.revision)
    for (const { touched, topics } of this.#cares) if (isTouched(before.touched(touched, after), topics)) return false
    this.#ahead.push(after)
    return true
  }

  #join(known: readonly Company<WatchMessage>[]): Company<WatchMessage> {
    const latest = this.#ahead.at(-1) ?? this.#snapshots.version
    const audience = known.find((one): one is Audience => one instanceof Audience && one.known === latest)
    const joined = audience ?? new Audience(latest)
    this.#leave = joined.join(this.#outlook, this.#cares)
    return joined
  }

  #takeNoted(count: number): void {
    this.#ahead = this.#ahead.slice(count)
    const [version] = this.#ahead
    if (version === undefined) return
    this.#progress.pass(version.revision)
    this.#snapshots.follow(version)
    this.#heard = true
  }

  *#apply(events: readonly WatchEvent[], revision: number): Program<void> {
    const before = this.#snapshots.version
    this.#snapshots.apply(events, revision)
    yield* this.#progress.forward(revision)
    yield* this.#announce(before)
  }

  /** @param before absent: there was a gap since */
  *#announce(before?: Version): Program<void> {
    const after = this.#snapshots.version
    for (const subscriber of this.#subscribers) {
      if (isToHear(subscriber, before, after)) yield* send(subscriber.mailbox, 'changed')
    }
  }
}

const isToHear = ({ mailbox, interest }: Subscriber, before: Version | undefined, after: Version): boolean =>
  mailbox.messages.length === 0 &&
  (before === undefined || isTouched(before.touched(interest.touched, after), interest.topics()))
