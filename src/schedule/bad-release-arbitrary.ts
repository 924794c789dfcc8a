// What comes after a bad release (see late-changes-arbitrary.ts). Machines then run code that no sound release reaches: they report a
// failure, and install into a slot that one has left behind. Faults that are drawn by themselves hit the first update, not this.

import { endOf } from '../actions/publish.ts'
import { nextVersion } from '../actions/versions.ts'
import { membersOf, updatersOf } from '../machine/topology.ts'
import { numbersFrom } from './chance.ts'
import { FEW_MACHINES } from './few-machines.ts'
import type { Schedule, Step, When } from './schedule.ts'

type Publish = Extract<Step, { readonly do: 'publish' }>

const SERVER_FAULTS = ['down', 'hung', 'cut-off', 'unanswered', 'full'] as const
const WRITES = ['slot.writing', 'slot.written', 'update.installed'] as const

/**
 * The update server or its store fails just as the first machine has to report the release. Or a sound one follows on the same way,
 * and machines lose their engine or their power while they install that.
 * @param chance where the choices come from: the same number gives the same steps
 */
export function afterBadRelease({ topology, tuning, steps }: Schedule, chance: number): readonly Step[] {
  const below = numbersFrom(chance)
  const published = steps.filter((step): step is Publish => step.do === 'publish')
  const { version: bad, behaviour = 'boots' } = published[0] ?? {}
  if (behaviour === 'boots' || membersOf(topology).length === 0) return []
  const { callTimeoutMs } = tuning
  const ended = (plusMs: number): When => ({ on: endOf(behaviour), plusMs })
  if (endOf(behaviour) !== 'update.rolled-back' || below(4) === 0) {
    const how = SERVER_FAULTS[below(SERVER_FAULTS.length)] ?? 'down'
    const lasting = { when: ended(0), forMs: 1 + below(3 * callTimeoutMs) }
    return [how === 'full' ? { ...lasting, do: 'fill-store' } : { ...lasting, do: 'impair-updates', how }]
  }
  const version = nextVersion(published.map((step) => step.version))
  if (version === undefined) return []
  const way = steps
    .filter((step) => step.do === 'publish' || step.do === 'promote')
    .filter((step) => step.version === bad)
  const mended = way.map(({ do: does, channel }, index): Step => ({
    when: ended(index * callTimeoutMs),
    do: does,
    version,
    channel,
  }))
  const hits = updatersOf(topology)
    .slice(0, FEW_MACHINES)
    .map((machine): Step => {
      const when = { on: WRITES[below(WRITES.length)] ?? 'slot.written', machine, nth: 2, plusMs: below(10) }
      const forMs = 1 + below(callTimeoutMs)
      if (below(2) === 0) return { when, do: 'power-cut', machine, forMs }
      return { when, do: 'crash-daemon', machine, daemon: 'update engine', forMs }
    })
  return [...mended, ...hits]
}
