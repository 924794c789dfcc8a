// Which step made which write of a machine's metadata. A step makes one at most. A part of metadata-kept.ts.

import { NOT_MADE } from '../../fleet/api/refused.ts'
import { metadataKey } from '../../fleet/registry/keys.ts'
import { parseKey } from '../../fleet/registry/parse-key.ts'
import type { EventOf } from '../../history/event.ts'
import { answersOf, appliedOf } from '../history/applied.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS, heardBy } from '../history/clock-slack.ts'
import type { SetKey } from '../history/expected.ts'
import type { View, Write } from '../history/view.ts'
import { type Counted, held, violated } from '../invariant.ts'
import { fleetIdOf } from './registry-history.ts'

interface Asked extends SetKey {
  /** The key in the store. */
  readonly stored: string
  readonly at: number
  readonly answered: EventOf<'operator.answered'> | undefined
}

/** What no operator asked for may fill a key in, but not change what one has set, nor be what one was told is not made. */
export function writesAskedFor(view: View): Counted {
  for (const [stored, asked] of Map.groupBy(askedIn(view), (each) => each.stored)) {
    const open = new Set(asked.filter(({ answered }) => !isRefusal(answered)))
    let set: string | undefined
    for (const write of view.writes) {
      if (write.kind !== 'store.put' || write.key !== stored) continue
      const fitting = asked.filter(({ at, value }) => at <= write.at + CLOCK_SLACK_MS && (value ?? '') === write.value)
      const [maker] = fitting
        .filter((each) => open.has(each) && write.at <= madeBy(view, each))
        .toSorted((one, other) => madeBy(view, one) - madeBy(view, other))
      if (maker || isOneOfMany(view, write)) {
        if (maker) open.delete(maker)
        set = write.value
        continue
      }
      const refusal = fitting.find(({ answered }) => isRefusal(answered))?.answered
      if (set === write.value || (set === undefined && refusal === undefined)) continue
      const what = `The metadata ${asked[0]?.key} of ${asked[0]?.machine}`
      const but = refusal
        ? `whoever had asked for that was told at ${clock(refusal.at)} that it was not`
        : `an operator had set it to ${wordsOf(set)}, and no request for another was open`
      const says = `${what} was set to ${wordsOf(write.value)} at ${clock(write.at)}, though ${but}.`
      return violated({ says, at: write.at, events: [write.id, ...(refusal ? [refusal.id] : [])] })
    }
  }
  return held(0)
}

/** `seatrial up` hands on a request that changes several keys, of which it can make no step. */
function isOneOfMany({ writes }: View, { revision }: Write): boolean {
  const together = writes.filter((write) => write.revision === revision)
  return together.length > 1 && together.every(({ key }) => parseKey(key)?.kind === 'metadata')
}

const wordsOf = (value: string | undefined): string => (value ? `"${value}"` : 'none')

const isRefusal = (answered: Asked['answered']): boolean => answered?.detail.includes(NOT_MADE) === true

/** What was answered as done is not on its way any more. */
const madeBy = (view: View, { answered }: Asked): number =>
  answered?.outcome === 'ok' ? heardBy(view, answered.at) : Number.MAX_SAFE_INTEGER

function askedIn(view: View): readonly Asked[] {
  return [...view.expected.metadata].flatMap(([step, set]) => {
    const [id, at] = [fleetIdOf(view, set.machine), appliedOf(view).get(step)?.at]
    const answered = answersOf(view).get(step)
    return id === undefined || at === undefined ? [] : { ...set, stored: metadataKey(id, set.key), at, answered }
  })
}
