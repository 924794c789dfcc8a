// The watches of one member, in the order in which they were made, and which of them rest.

import type { Outlook } from '../../../runtime/mailbox.ts'
import type { Watch, WatchMessage } from '../../../store/contract.ts'
import type { Network } from '../network.ts'
import { RestingWatches } from './resting-watches.ts'
import type { RevisionNews } from './watch-messages.ts'
import type { WatchStream } from './watches.ts'

export class WatchList {
  readonly #network: Network
  /** Undefined: it is gone. */
  #streams: (WatchStream | undefined)[] = []
  #gone = 0
  /** With whom each of them rests. */
  #resting: (RestingWatches | undefined)[] = []
  #together: RestingWatches[] = []

  constructor(network: Network) {
    this.#network = network
  }

  get isEmpty(): boolean {
    return this.#streams.length === this.#gone
  }

  [Symbol.iterator](): IterableIterator<WatchStream> {
    return this.#streams.filter((stream) => stream !== undefined).values()
  }

  add(stream: WatchStream): void {
    this.#streams.push(stream)
    this.#resting.push(undefined)
  }

  has(stream: WatchStream): boolean {
    return this.#streams.includes(stream)
  }

  remove(stream: WatchStream): void {
    const place = this.#streams.indexOf(stream)
    if (place < 0) return
    stream.wake()
    this.#streams[place] = undefined
    if (++this.#gone > this.#streams.length / 2) this.#closeRanks()
  }

  /** All of them; the list has none any more. */
  takeAll(): readonly WatchStream[] {
    this.#closeRanks()
    const all = [...this]
    this.#streams = []
    this.#resting = []
    return all
  }

  /** The member has applied a revision. */
  tell(news: RevisionNews): void {
    const way = this.#network.fanOut(this.#streams.length)
    for (const resting of this.#together) resting.tell(news, way)
    this.#together = this.#together.filter(({ isEmpty }) => !isEmpty)
    for (
      let place = this.#resting.indexOf(undefined);
      place >= 0;
      place = this.#resting.indexOf(undefined, place + 1)
    ) {
      const stream = this.#streams[place]
      stream?.tell(news, way, place)
      const outlook = stream?.restsAs
      if (stream !== undefined && outlook !== undefined) this.#rest(stream, place, outlook)
    }
  }

  #rest(stream: WatchStream, place: number, outlook: Outlook<WatchMessage>): void {
    if (outlook.join === undefined) return
    const known = this.#together.filter(({ watch }) => isSameRange(watch, stream.watch))
    const company = outlook.join(known.map((resting) => resting.company))
    let resting = known.find((one) => one.company === company)
    if (resting === undefined) {
      resting = new RestingWatches(company, stream.watch, this.#network)
      this.#together.push(resting)
    }
    this.#resting[place] = resting
    const end = resting.join(outlook, place, () => stream.wake())
    stream.rest(() => {
      this.#resting[place] = undefined
      return end()
    })
  }

  #closeRanks(): void {
    for (const resting of this.#together) resting.end()
    this.#together = []
    this.#streams = this.#streams.filter((stream) => stream !== undefined)
    this.#resting = this.#streams.map(() => undefined)
    this.#gone = 0
  }
}

const isSameRange = (a: Watch, b: Watch): boolean => a.key === b.key && a.rangeEnd === b.rangeEnd
