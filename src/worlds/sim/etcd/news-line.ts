// What a member tells one watch, on its way to the client: in order, as on the connection that carries it.
//
// In a cluster of a thousand machines nearly every change tells nearly every program nothing that it would act on. While
// nothing runs on a client's host, such messages cost no event: they are kept, with the time at which each arrives. Only the
// first that the host has to hear of is an event, and when the host does something it is handed what has arrived by then.
// Nobody can tell the difference, since nobody on the host has looked meanwhile. Where a link is cut nothing is kept.

import type { Kernel } from '../../../runtime/kernel.ts'
import type { Mailbox, Outlook } from '../../../runtime/mailbox.ts'
import type { VirtualTimers } from '../../../runtime/virtual.ts'
import type { WatchMessage } from '../../../store/contract.ts'
import type { Link, Network } from '../network.ts'
import type { Since } from './resting-watches.ts'

/** A message, or what happens in place of one. */
type News = WatchMessage | (() => void)

/** When so many messages are kept, those are handed over that have arrived. */
const MANY = 256

export class NewsLine {
  readonly #kernel: Kernel
  readonly #timers: VirtualTimers
  readonly #network: Network
  readonly #link: Link
  readonly #mailbox: Mailbox<WatchMessage>
  /** Nothing that arrives is for anybody any more. */
  readonly #isOver: () => boolean
  /** Each arrival delivers the oldest, so that none overtakes another. */
  readonly #underWay: News[] = []
  /** When each of them arrives: pairs of a time and a place in the queue. */
  readonly #arrivals: number[] = []
  /** The client's host rests. Messages are kept. */
  #keeps = false
  /** So many of those under way the client would only take note of; it has to hear of the next. */
  #quiet = 0
  /** The place in the queue of the arrival that is an event. */
  #awaited: number | undefined
  #many = MANY
  /** Set while the watch rests with others. */
  #endRest: (() => Since) | undefined

  constructor(
    kernel: Kernel,
    timers: VirtualTimers,
    network: Network,
    link: Link,
    mailbox: Mailbox<WatchMessage>,
    isOver: () => boolean,
  ) {
    this.#kernel = kernel
    this.#timers = timers
    this.#network = network
    this.#link = link
    this.#mailbox = mailbox
    this.#isOver = isOver
  }

  /** What may have a company speak for it; undefined: not now. */
  get restsAs(): Outlook<WatchMessage> | undefined {
    if (!this.#keeps || !this.#isAllQuiet || this.#endRest !== undefined) return undefined
    // what was sent on a slow link may hold up what follows, and a company does not know of it
    return this.#lastArrival <= this.#network.latestArrival ? this.#mailbox.outlook : undefined
  }

  get #isAllQuiet(): boolean {
    return this.#quiet === this.#underWay.length
  }

  /** Nothing is sent any more, since a company takes note of it: see resting-watches.ts. */
  rest(end: () => Since): void {
    this.#endRest = end
  }

  /** Goes on as if all had been sent that was told since. */
  wake(): void {
    if (this.#endRest === undefined) return
    const { arrived, messages, arrivals } = this.#endRest()
    this.#endRest = undefined
    if (arrived > 0) this.#take(this.#underWay.length, arrived)
    this.#underWay.push(...messages)
    this.#quiet += messages.length
    for (let i = 0; i < arrivals.length; i += 2) this.#arrivesAt(arrivals[i] as number, arrivals[i + 1] as number)
  }

  /** @param way by which it leaves, at this index among others; absent: it leaves alone */
  send(news: News, way = this.#network.fanOut(1), index = 0): void {
    this.wake()
    if (!this.#keeps) this.#begin()
    if (this.#keeps && this.#isAllQuiet && this.#isQuiet(news)) this.#quiet++
    this.#underWay.push(news)
    const lateMs = typeof news === 'function' ? 0 : this.#network.newsDelayMs(this.#link)
    this.#arrivesAt(way.arrivesAt(index) + this.#network.delayMs(this.#link) + lateMs, way.placeOf(index))
    if (this.#isAllQuiet && this.#underWay.length >= this.#many) {
      this.#handOver()
      this.#many = MANY + 2 * this.#underWay.length // of thousands under way at once, not all are looked at each time
    }
    this.#await()
  }

  /**
   * Something runs on the client's host, or may: it is handed what has arrived. What is still under way may concern it from
   * then on: that is found out when the next message arrives.
   */
  readonly stir = (): void => {
    if (!this.#keeps) return
    this.#handOver()
    this.#goOn()
  }

  /** Nothing is kept until it is known again what the client would only take note of. */
  #goOn(): void {
    this.#keeps = false
    this.#quiet = 0
    this.#mailbox.collect = undefined
    this.#await()
  }

  /** Keeps messages from now on, if the client's host rests. */
  #begin(): void {
    const { outlook } = this.#mailbox
    if (outlook === undefined || !this.#network.isWhole || this.#isOver()) return
    const host = this.#kernel.receiverOf(this.#mailbox)?.host
    if (host === undefined || !outlook.begin()) return
    const heard = this.#underWay.findIndex((news) => !this.#isQuiet(news))
    this.#quiet = heard < 0 ? this.#underWay.length : heard
    this.#keeps = true
    this.#mailbox.collect = this.#handOver
    host.resting ??= []
    host.resting.push(this.stir)
  }

  #isQuiet(news: News): boolean {
    return typeof news !== 'function' && this.#mailbox.outlook?.takes(news) === true
  }

  readonly #handOver = (): void => {
    this.wake()
    const [timers, arrivals] = [this.#timers, this.#arrivals]
    let past = 0
    while (past < arrivals.length && timers.isPast(arrivals[past] as number, arrivals[past + 1] as number)) past += 2
    if (past > 0) this.#take(past / 2)
  }

  /** @param more that came after all that are under way */
  #take(count: number, more = 0): void {
    this.#quiet -= count
    this.#arrivals.splice(0, 2 * count)
    this.#underWay.splice(0, count)
    this.#mailbox.outlook?.take(count + more)
  }

  /** None overtakes those before it. */
  #arrivesAt(at: number, place: number): void {
    this.#arrivals.push(Math.max(at, this.#lastArrival), place)
  }

  get #lastArrival(): number {
    return this.#arrivals.at(-2) ?? 0
  }

  /** Where the arrival stands, among the others, that the client has to hear of. */
  get #heard(): number {
    return 2 * this.#quiet
  }

  /** Asks for an event at the arrival that the client has to hear of. */
  #await(): void {
    const place = this.#arrivals[this.#heard + 1]
    if (place === undefined || place === this.#awaited) return
    this.#awaited = place
    this.#timers.callAtPlace(this.#arrivals[this.#heard] as number, place, () => this.#arrive(place))
  }

  #arrive(place: number): void {
    if (place === this.#awaited) this.#awaited = undefined
    const isHeard = (): boolean => place === this.#arrivals[this.#heard + 1]
    if (!isHeard() || this.#isOver()) return
    if (!this.#keeps) this.#begin()
    if (isHeard()) this.#deliver()
    else this.#await()
  }

  #deliver(): void {
    this.#handOver()
    this.#arrivals.splice(0, 2)
    const news = this.#underWay.shift() as News
    this.#goOn()
    if (typeof news === 'function') news()
    else this.#kernel.deliver(this.#mailbox, news)
  }
}
