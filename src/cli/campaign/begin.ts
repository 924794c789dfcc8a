// A campaign of this name on the server: a new one, or the one that is there already, which whoever led it may have left.

import { randomUUID } from 'node:crypto'
import { BATCH } from '../../harness/draws.ts'
import { UsageError } from '../exit.ts'
import type { Campaign, Keys } from './campaign.ts'
import { difference, type Fingerprint } from './fingerprint.ts'

/** Each share leaves a result on the server. */
const MOST_SHARES = 10_000

/** A worker that dies silently is noticed after this, or half as long again. */
const SILENCE_MS = 30_000

export interface Wanted {
  readonly name: string
  readonly hunt: Campaign['hunt']
  /** Whether the seed was typed: any other one is as good. */
  readonly hasSeed: boolean
  readonly code: Fingerprint
  readonly seconds?: number
}

/** It pays to begin a thread for so many batches. */
const WORTH_A_THREAD = 64

/** The more there is to do, the larger the shares: a worker that dies loses one, and the last ones are waited for. */
export function sharesOf(maxRuns: number): number {
  const batches = Math.max(1, Math.ceil(maxRuns / BATCH))
  const each = Math.max(Math.min(WORTH_A_THREAD, Math.ceil(Math.sqrt(batches) / 2)), Math.ceil(batches / MOST_SHARES))
  return Math.ceil(batches / each)
}

/**
 * One that is there already stays as it is on the server: somebody else may still lead it.
 * @throws UsageError where another one has the name
 */
export async function begin(keys: Keys, wanted: Wanted): Promise<Campaign> {
  const { name, hunt, hasSeed, code, seconds } = wanted
  const time = seconds === undefined ? {} : { endsAt: (await keys.now()) + seconds * 1000 }
  const fresh = { id: randomUUID(), hunt, shares: sharesOf(hunt.maxRuns), code, silenceMs: SILENCE_MS, ...time }
  if (await keys.begin(fresh)) return fresh
  const there = await keys.read()
  if (!there) return begin(keys, wanted) // it has just ended
  const differs = difference(code, there.code)
  if (differs !== undefined) {
    throw new UsageError(`there is a campaign "${name}" already: ${differs}, or another --campaign`)
  }
  const others = optionsThatDiffer(hasSeed ? hunt : { ...hunt, seed: there.hunt.seed }, there.hunt)
  if (others.length > 0) {
    const listed = others.join(', ')
    throw new UsageError(
      `there is a campaign "${name}" already, with other ${listed}; expected the same, --join, or another --campaign`,
    )
  }
  const { endsAt: _, ...timeless } = there // it ends as it is told now
  return { ...timeless, ...time }
}

/** What is typed otherwise than it is called here. A cluster's file brings several. */
const TYPED: Partial<Record<string, string>> = {
  maxRuns: '--runs',
  unitFiles: '--units',
  ...Object.fromEntries(['tuning', 'startsAt', 'apps', 'limits', 'needNotRun'].map((key) => [key, '--topology'])),
}

function optionsThatDiffer(here: Campaign['hunt'], there: Campaign['hunt']): readonly string[] {
  const keys = Object.keys({ ...here, ...there })
  const text = (hunt: object, key: string) => JSON.stringify(Reflect.get(hunt, key))
  const differ = keys.filter(
    (key) => !['platform', 'caveats', 'triggered'].includes(key) && text(here, key) !== text(there, key),
  )
  return [...new Set(differ.map((key) => TYPED[key] ?? `--${key}`))]
}
