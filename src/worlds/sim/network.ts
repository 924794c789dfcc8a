// The simulated network: directed links between named nodes, each message with a latency of its own, any link cut in
// one direction. A message is lost if its link is cut when it is sent or when it would arrive.

import type { RandomStream } from '../../runtime/random.ts'
import type { VirtualTimers } from '../../runtime/virtual.ts'
import type { Slowness } from '../world.ts'
import { FanOut } from './fan-out.ts'

/** A node: a machine's operating system, its etcd member, or whoever operates the cluster. */
export type Node = `os:${string}` | `etcd:${string}` | 'operator'

export interface Latency {
  readonly leastMs: number
  readonly mostMs: number
}

/** One direction between two nodes. */
export interface Link {
  readonly from: Node
  readonly to: Node
}

export class Network {
  readonly #timers: VirtualTimers
  readonly #random: RandomStream
  readonly #latency: Latency
  /** How many cuts lie on each directed link. */
  readonly #cuts = new Map<Node, Map<Node, number>>()
  #cutsInAll = 0
  readonly #slow = new Set<{ readonly from: Node; readonly to: Node; readonly how: Slowness }>()
  /** By how many milliseconds the watches of a node hear late. */
  readonly #lateNews = new Map<Node, number>()

  constructor(timers: VirtualTimers, random: RandomStream, latency: Latency) {
    this.#timers = timers
    this.#random = random
    this.#latency = latency
  }

  /** Cuts one direction; returns what mends it. Cuts on one link add up: it carries again when the last is mended. */
  cut(from: Node, to: Node): () => void {
    this.#count(from, to, 1)
    let mended = false
    return () => {
      if (mended) return
      mended = true
      this.#count(from, to, -1)
    }
  }

  /** Makes one direction slow; returns what mends it. What is slow twice takes both times. */
  slow(from: Node, to: Node, how: Slowness): () => void {
    const slow = { from, to, how }
    this.#slow.add(slow)
    return () => void this.#slow.delete(slow)
  }

  get isSlow(): boolean {
    return this.#slow.size > 0
  }

  /** What the node's watches are told from now on takes so much longer than other messages. */
  delayNews(to: Node, ms: number): void {
    if (ms === 0) this.#lateNews.delete(to)
    else this.#lateNews.set(to, ms)
  }

  newsDelayMs({ to }: Link): number {
    return this.#lateNews.size === 0 ? 0 : (this.#lateNews.get(to) ?? 0)
  }

  /** No link is cut, and nothing is slow. */
  get isWhole(): boolean {
    return this.#cutsInAll === 0 && !this.isSlow && this.#lateNews.size === 0
  }

  carries(from: Node, to: Node): boolean {
    if (this.#cutsInAll === 0) return true
    const cuts = this.#cuts.get(from)?.get(to)
    return cuts === undefined || cuts === 0
  }

  /**
   * Delivers after one latency, or never. A message to oneself takes no time and no link.
   * @param legs how many messages it stands for: it takes as long as all of them, and the nodes between forward it with `pass`
   */
  send(from: Node, to: Node, deliver: () => void, legs = 1): void {
    this.#send(from, to, () => this.pass(from, to, deliver), legs)
  }

  /** A message that is sent now, to so many other nodes. */
  fanOut(count: number): FanOut {
    return new FanOut(this.#timers.now(), this.#latency, this.#random.next(), this.#timers.takePlaces(count))
  }

  /** How much longer a message takes that is sent now, since its link is slow. */
  delayMs({ from, to }: Link): number {
    return this.isSlow ? this.#delay(from, to) : 0
  }

  /** When a message that is sent now arrives at the latest, on a link that is not slow. */
  get latestArrival(): number {
    return this.#timers.now() + this.#latency.mostMs
  }

  /** Whether such a message has arrived everywhere, however long it took. */
  hasArrived({ sentAt }: FanOut): boolean {
    return sentAt + this.#latency.mostMs < this.#timers.now()
  }

  #send(from: Node, to: Node, arrive: () => void, legs: number): void {
    if (from === to) {
      this.#timers.callAt(this.#timers.now(), arrive)
      return
    }
    const { leastMs, mostMs } = this.#latency
    let latencyMs = this.isSlow ? this.#delay(from, to) : 0
    for (let leg = 0; leg < legs; leg++) latencyMs += this.#random.between(leastMs, mostMs)
    if (this.carries(from, to)) this.#timers.callAt(this.#timers.now() + latencyMs, arrive)
  }

  #delay(from: Node, to: Node): number {
    let ms = 0
    for (const slow of this.#slow) {
      if (slow.from === from && slow.to === to) ms += slow.how.delayMs + this.#random.between(0, slow.how.jitterMs)
    }
    return ms
  }

  /** How much longer a message there and its answer may take than on a link that is not slow, in milliseconds. */
  mostDelayMs(a: Node, b: Node): number {
    let ms = 0
    for (const { from, to, how } of this.#slow) {
      if ((from === a && to === b) || (from === b && to === a)) ms += how.delayMs + how.jitterMs
    }
    return ms
  }

  /** Delivers at once, or never: the time of this leg has gone by. */
  pass(from: Node, to: Node, deliver: () => void): void {
    if (from === to || this.carries(from, to)) deliver()
  }

  /**
   * Calls back when `needed` of the exchanges with `others` are over, each there and back. No node takes part: the caller has
   * to check whether they could have answered.
   */
  exchange(from: Node, others: readonly Node[], needed: number, done: () => void): void {
    const { leastMs, mostMs } = this.#latency
    const trips = others.map((to) => {
      const ms = this.#random.between(leastMs, mostMs) + this.#random.between(leastMs, mostMs)
      return this.isSlow ? ms + this.#delay(from, to) + this.#delay(to, from) : ms
    })
    // one other is the majority of three members: an idle cluster's daemons ask for little else, so nothing is sorted for it
    const lasts = needed === 1 ? Math.min(...trips) : (trips.sort((a, b) => a - b)[needed - 1] ?? Infinity)
    this.#timers.callAt(this.#timers.now() + lasts, done)
  }

  #count(from: Node, to: Node, by: number): void {
    this.#cutsInAll += by
    const links = this.#cuts.get(from) ?? new Map<Node, number>()
    links.set(to, (links.get(to) ?? 0) + by)
    this.#cuts.set(from, links)
  }
}
