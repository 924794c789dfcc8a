// The find of a hunt whose platform has ended the thread that it worked in: out of memory, or by an error that nobody waits for.
// The schedule that was under way is all that is left of it.

import type { Caught, HuntOutcome } from '../../harness/hunt.ts'
import type { HuntTally } from '../../harness/hunt-tally.ts'
import { judge } from '../../harness/judge.ts'
import { noCrash } from '../../invariants/no-crash.ts'
import { processCrashed } from '../process-crashed.ts'
import type { Died } from './hand.ts'

export const diedIn = (died: Died, tally: HuntTally): HuntOutcome => ({ kind: 'found', tally, ...deathOf(died) })

export function deathOf({ schedule, died, run }: Died): Caught {
  const recording = { events: [processCrashed(died, 0)], endedAt: 0, details: { store: 'simulated etcd' } }
  return {
    invariant: noCrash.id,
    run,
    original: schedule,
    minimal: { schedule, recording, judgement: judge(schedule, recording.events), wallMs: 0 },
    shrink: { runs: 0, ms: 0 },
  }
}
