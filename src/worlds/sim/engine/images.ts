// The images of a machine, and how it gets those that it lacks.

import type { RandomStream } from '../../../runtime/random.ts'
import type { Clock } from '../power-timers.ts'
import type { UnitName } from '../../../fleet/unit.ts'
import { type AppSpecs, namesOfImage, specOf } from '../../../machine/app-spec.ts'

export interface ImageParts {
  readonly clock: Clock
  readonly random: RandomStream
  readonly specs: AppSpecs
  /** Whether the machine reaches a registry. */
  readonly isOnline: () => boolean
  /** How long it takes to pull an image for which the trial names no time, in milliseconds. */
  readonly pullMs: readonly [least: number, most: number]
}

export class Images {
  readonly #parts: ImageParts
  readonly #there = new Set<string>()

  constructor(parts: ImageParts) {
    this.#parts = parts
  }

  get all(): readonly string[] {
    return [...this.#there]
  }

  has(image: string): boolean {
    return this.#there.has(tagged(image))
  }

  /** It was built or loaded here. */
  add(image: string): void {
    this.#there.add(tagged(image))
  }

  /** False: it was not there. */
  remove(image: string): boolean {
    return this.#there.delete(tagged(image))
  }

  /** Fetches an image, or sees that it is up to date; tells the engine's words where it cannot. */
  pull(image: string, unit: UnitName, answer: (problem?: string) => void): void {
    const { clock, isOnline, pullMs, random, specs } = this.#parts
    const spec = specOf(specs, unit, namesOfImage(image))
    const isKnown = spec?.missing === true || this.has(image)
    const takesMs = isKnown ? Math.min(pullMs[0], LOOK_MS) : (spec?.pullMs ?? random.between(...pullMs))
    if (!isOnline()) return clock.after(ASKS_MS, () => answer(NO_NETWORK))
    clock.after(takesMs, () => {
      if (spec?.missing) return answer(noSuchImage(image))
      if (!isOnline()) return answer(NO_NETWORK)
      this.add(image)
      answer()
    })
  }
}

/** How long it takes at most to see that an image is up to date, or that there is none; and that there is no network. */
const LOOK_MS = 1_000
const ASKS_MS = 20

const NO_NETWORK =
  'Get "https://registry-1.docker.io/v2/": dial tcp: lookup registry-1.docker.io: Temporary failure in name resolution'

const noSuchImage = (image: string): string =>
  `pull access denied for ${image.replace(/[:@][^/]*$/, '')}, repository does not exist or may require 'docker login': denied: requested access to the resource is denied`

/** An image's whole name, as engines list it. */
export const tagged = (image: string): string => {
  const short = image.replace(/^(?:(?:index\.)?docker\.io\/)?(?:library\/)?/, '')
  return /[:@][^/]*$/.test(short) ? short : `${short}:latest`
}

export const imageNotThere = (image: string): string => `No such image: ${tagged(image)}`
