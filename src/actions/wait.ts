// Nobody does anything. A storm ends with its last step, and a run as soon as the cluster is at rest: what a timer would do to it later
// is seen only if a step is still to come.

import { z } from 'zod'
import type { Action } from './action.ts'

export interface Wait {
  readonly do: 'wait'
}

export const waitAction: Action<Wait> = {
  do: 'wait',
  schema: z
    .strictObject({ do: z.literal('wait') })
    .describe('Does nothing: the run lasts at least until then, though the cluster may be at rest long before'),
  arbitrary: () => undefined, // each step that is drawn does as much for those before it
  words: () => 'wait until then',
  rare: true, // it stands in for another step only at another time: see `onlyWaits`
  // oxlint-disable-next-line require-yield
  *apply() {
    return { outcome: 'ok', detail: 'nothing is done' }
  },
}
