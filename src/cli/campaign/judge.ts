// Looks at one share of a campaign, in a thread of its own.

import { UsageError } from '../exit.ts'
import { HuntThreads } from '../hunting/drive.ts'
import { huntedOf } from '../hunting/hunted.ts'
import type { Campaign } from './campaign.ts'
import { difference, fingerprintOf, type Loaded } from './fingerprint.ts'
import type { Judge } from './worker.ts'

/**
 * Each share loads the code anew, which somebody may have edited meanwhile.
 * @param platform the path of its module on this machine; absent: the reference
 */
export function judgeFor(campaign: Campaign, platform: string | undefined, loaded: Loaded): Judge {
  const judge = inThread(campaign, platform)
  const refuseChanged = (): void => {
    const differs = difference(fingerprintOf(loaded), campaign.code)
    if (differs !== undefined) throw new UsageError(`the code here has changed since the campaign began: ${differs}`)
  }
  return async (...share) => {
    refuseChanged()
    return judge(...share).finally(refuseChanged)
  }
}

const inThread =
  ({ hunt, shares }: Campaign, platform: string | undefined): Judge =>
  async (share, maxMs, signal) => {
    const job = { ...hunt, maxMs, shard: { index: share, of: shares } }
    signal.throwIfAborted()
    // a signal that lives for hours would keep, and tell, all that ever listened to it
    const own = new AbortController()
    const forward = (): void => own.abort(signal.reason)
    signal.addEventListener('abort', forward)
    const interrupt = { signal: own.signal, [Symbol.dispose]: () => signal.removeEventListener('abort', forward) }
    await using threads = new HuntThreads({ ...job, platform }, { quiet: true, workers: 1, interrupt })
    const outcome = await threads.outcome
    // what is written is read where the campaign is led, and the platform may have another path there
    const about = { world: 'sim', platform: await threads.platform, platformPath: hunt.platform } as const
    return huntedOf(outcome, threads.ended, job, {
      ...about,
      code: threads.code,
      called: 'campaign',
      startedAt: new Date(),
    })
  }
