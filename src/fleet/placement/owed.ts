// What any engine has to do about a snapshot, and not only ours: whoever judges an engine or waits for one asks here.

import type { Snapshot } from '../snapshot.ts'
import { isReplacedBy } from '../x-fleet/replaces.ts'
import { conflicts } from './checks.ts'
import { decidingBy } from './decide.ts'
import type { Decision } from './decision.ts'
import { Planner, type Shuns } from './planner.ts'

/**
 * Our engine takes two kinds of place that another may rightly pass over: that of a rival which the unit replaces, where fleet
 * looks at `Conflicts=` first (agent/state.go); and one beside the unit's own replacer, where the two are part of a longer circle.
 */
const isDisputed: Shuns = (unit, there) =>
  [...there].some(
    ([name, other]) =>
      conflicts(unit, name, other) || (other && isReplacedBy(unit, other) && !isReplacedBy(other, unit)),
  )

export const plannerOfOwed = (): Planner => new Planner(undefined, isDisputed)

/** Where there are commands an engine has something to do, though it may choose other machines. */
export const owed: (snapshot: Snapshot) => Decision = decidingBy(plannerOfOwed)
