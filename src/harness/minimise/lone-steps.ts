// The plainest stories of all: one thing is done to a cluster that has come to rest. Which machine it is done to is up to the cluster.

import { membersOf } from '../../machine/topology.ts'
import { isFault, notApplicable, rareSteps } from '../../schedule/kinds.ts'
import type { Operation, Schedule, When } from '../../schedule/schedule.ts'
import { FEW_MACHINES } from './cluster.ts'
import type { Search } from './search.ts'
import { anyOperation, mostRuns, onSmallClusters, settingOf } from './stories.ts'

const AT_REST: When = { at: 2_000 }

/** Longer than a promise gives a cluster to get over a fault, at the quick pace. */
const LASTING_MS = 60_000

/** Of the usual kinds. True: the search goes on from one of them. */
export const loneSteps = (search: Search): boolean => startOver(search, (setting) => alone(setting, onFirst(setting)))

/** Those that cost more, or seldom show a bug: a rare kind, or a fault that lasts. */
export const oddLoneSteps = (search: Search): boolean => startOver(search, rare) || startOver(search, lasting)

function startOver(search: Search, storiesIn: (setting: Schedule) => readonly Schedule[]): boolean {
  const setting = settingOf(search.best)
  return search.startOver(onSmallClusters({ ...setting, steps: [] }).flatMap(storiesIn), mostRuns(setting))
}

/** On clusters whose machines are all alike. */
function rare(setting: Schedule): readonly Schedule[] {
  const { topology, tuning } = setting
  if (membersOf(topology).length < topology.machines.length) return []
  const operations = rareSteps(firstOf(setting), 10 * tuning.callTimeoutMs).filter(
    (each) => notApplicable(each, topology) === undefined,
  )
  return alone(setting, operations)
}

/** On a cluster that can do without one machine. */
function lasting(setting: Schedule): readonly Schedule[] {
  if (membersOf(setting.topology).length < FEW_MACHINES) return []
  const faults = onFirst(setting)
    .flatMap((each): readonly Operation[] => (each.do === 'cut' ? [each, { ...each, direction: 'answers' }] : [each]))
    .flatMap((each) => (isFault(each) && 'forMs' in each ? { ...each, forMs: LASTING_MS } : []))
  return alone({ ...setting, tuning: { ...setting.tuning, stormMs: LASTING_MS } }, faults)
}

const alone = (setting: Schedule, operations: readonly Operation[]): readonly Schedule[] =>
  operations.map((operation) => ({ ...setting, steps: [{ when: AT_REST, ...operation }] }))

const onFirst = (setting: Schedule): readonly Operation[] =>
  anyOperation(setting).filter((operation) => 'machine' in operation && operation.machine === firstOf(setting))

const firstOf = ({ topology }: Schedule): string => topology.machines[0]?.id ?? ''
