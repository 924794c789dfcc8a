// Does things to containers from outside, whatever is in them and whoever has started them. Start here. Each kind of fault has a file:
// hands-power.ts kills, stops and pauses; hands-links.ts is about networks; hands-disk.ts takes the room of a disk.

import { randomBytes } from 'node:crypto'
import {
  CannotDo,
  type ContainerFault,
  type ContainerHands,
  type InForce,
  type Target,
} from '../../../containers/contract.ts'
import type { Labels } from '../cleanup/run-labels.ts'
import { oneLine } from '../engine/errors.ts'
import type { Engine } from '../engine/find-engine.ts'
import { ensureHandsImage } from '../images/ensure-images.ts'
import type { Report } from '../images/recipe.ts'
import { fillDisk } from './hands-disk.ts'
import type { Making } from './hands-helper.ts'
import { Links } from './hands-links.ts'
import { Power } from './hands-power.ts'
import { Turns } from './hands-turns.ts'

export interface HandsOptions {
  /** Of the run, for the containers that the hands make. */
  readonly labels: Labels
  /** Told what is done about the image that they need. */
  readonly onProgress?: Report
}

/** Something is not as it was. The message is one line. */
class NotMended extends AggregateError {
  override readonly name = 'NotMended'
}

/** @throws ImageMissing */
export async function containerHands(
  engine: Engine,
  targets: readonly Target[],
  { labels, onProgress }: HandsOptions,
): Promise<ContainerHands> {
  const image = await ensureHandsImage(engine, onProgress)
  return new Hands({ docker: engine.docker, image, labels }, targets)
}

export class Hands implements ContainerHands {
  readonly #making: Making
  readonly #targets: ReadonlyMap<string, Target>
  readonly #links: Links
  readonly #power: Power
  readonly #turns = new Turns()
  readonly #inForce = new Set<InForce>()
  /** Those that are only beginning. */
  readonly #begun = new Set<Promise<InForce>>()
  #closed = false

  constructor(making: Making, targets: readonly Target[]) {
    this.#making = making
    this.#targets = new Map(targets.map((target) => [target.service, target]))
    this.#links = new Links(making, `seatrial_${randomBytes(4).toString('hex')}`)
    this.#power = new Power(making, this.#links)
  }

  async begin(fault: ContainerFault): Promise<InForce> {
    if (this.#closed) throw new Error('these hands have been disposed of')
    const beginning = this.#turns.take(fault, () => this.#begin(fault))
    this.#begun.add(beginning)
    try {
      return this.#kept(await beginning)
    } finally {
      this.#begun.delete(beginning)
    }
  }

  /** @throws NotMended once all has been tried, again where it had failed */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#closed = true
    await Promise.allSettled(this.#begun)
    const mended = await Promise.allSettled([...this.#inForce].map((fault) => fault.mend()))
    const closed = await Promise.allSettled([this.#links[Symbol.asyncDispose]()])
    const failed = [...mended, ...closed].flatMap((each) =>
      each.status === 'rejected' ? [each.reason as unknown] : [],
    )
    if (failed.length === 0) return
    const why = failed.map(oneLine).join('; ')
    throw new NotMended(
      failed,
      `not everything could be mended: ${why} (remedy: once the cause is gone, seatrial sweep)`,
    )
  }

  #begin(fault: ContainerFault): Promise<InForce> {
    const target = this.#find(fault.service)
    switch (fault.do) {
      case 'kill':
      case 'restart':
      case 'hang':
        return this.#power.begin(fault, target)
      case 'fill-disk':
        return fillDisk(this.#making, fault, target)
      case 'cut':
        return this.#links.begin(fault, target, fault.peer === undefined ? undefined : this.#find(fault.peer))
      case 'lose-packets':
      case 'slow':
      case 'narrow':
        return this.#links.begin(fault, target, undefined)
    }
  }

  #find(service: string): Target {
    const target = this.#targets.get(service)
    if (!target) throw new CannotDo(`there is no ${service} here: there are ${[...this.#targets.keys()].join(', ')}`)
    return target
  }

  /** Mended once, whoever asks for it first; but what has failed may be tried again. */
  #kept(begun: InForce): InForce {
    let mended: Promise<string> | undefined
    const mend = async (): Promise<string> => {
      try {
        const told = await begun.mend()
        this.#inForce.delete(kept)
        return told
      } catch (error) {
        mended = undefined
        throw error
      }
    }
    const kept: InForce = { ...begun, mend: () => (mended ??= mend()) }
    this.#inForce.add(kept)
    return kept
  }
}
