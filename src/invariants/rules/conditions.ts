// systemd passes over the start of a unit whose condition is not met, and shows it as it was before: no history tells that from a start
// that nobody asked for. So it does where a unit refuses starts.
// Source: systemd.unit(5), "Conditions and Asserts"; systemd.service(5), ExecCondition=.

import type { Unit } from '../../fleet/unit.ts'

const CONDITION = /^(?:(?:Condition|Assert)[A-Z]\w+|ExecCondition|RefuseManualStart)$/

/** The first of them as it is written, such as `ConditionPathExists=!/opt/done`; undefined: it has none. */
export function conditionOf({ options }: Unit): string | undefined {
  const found = options.find(
    ({ section, name, value }) => section !== 'X-Fleet' && value !== '' && CONDITION.test(name),
  )
  return found && `${found.name}=${found.value}`
}
