// What is wrong with steps that give machines a file of zincati, and shows only beside the cluster or beside each other.

import { isOfZincati } from '../machine/conf/kind.ts'
import { isFault } from '../machine/conf/checked.ts'
import { readZincati } from '../machine/conf/zincati.ts'
import { fixedId, ONE_SLOT, zincatiDoubts } from '../machine/conf/zincati-doubts.ts'
import { configuredByZincati } from '../machine/conf/zincati-machine.ts'
import { servedGroups } from '../machine/fleetlock.ts'
import { hasFleetLock, machineOf } from '../machine/topology.ts'
import type { Schedule } from './schedule.ts'

type Written = Pick<Schedule, 'topology' | 'steps'>

/** Each with what its machine goes by from then on. */
const givenBy = ({ topology, steps }: Written) =>
  steps.flatMap((step, index) => {
    if (step.do !== 'configure' || step.text === undefined || !isOfZincati(step.text)) return []
    const [before, files] = [machineOf(topology, step.machine), [{ name: '', text: step.text }]]
    if (before === undefined) return []
    return { at: `steps[${index}].text`, spec: configuredByZincati(before, files).spec, conf: readZincati(files) }
  })

/** Such a machine would be turned away for ever, and the platform be blamed for it. */
export function unservedGroups(written: Written): readonly string[] {
  if (!hasFleetLock(written.topology)) return [] // the run says that there is no server
  const served = servedGroups(written.topology)
  return givenBy(written).flatMap(({ at, spec: { strategy, group } }) =>
    strategy === 'fleetlock' && !served.includes(group)
      ? `${at}: the FleetLock server of a trial does not serve the group "${group}", only ${served.join(', ')}: call a group of the cluster so`
      : [],
  )
}

/** What would go wrong on real machines, and does not in a trial. A text that many machines get is spoken of once. */
export function doubtsOfZincati(written: Written): readonly string[] {
  const given = givenBy(written)
  const lines = given.flatMap(({ at, conf }) =>
    zincatiDoubts(conf)
      .filter(isFault)
      .map(({ line, says }) => ({ at, says: `line ${line} ${says}` })),
  )
  const ids = given.flatMap(({ at, conf, spec }) => {
    const id = spec.strategy === 'fleetlock' ? fixedId(conf)?.text.replaceAll('-', '').toLowerCase() : undefined
    return id === undefined ? [] : { at, machine: spec.id, slot: `${id} ${spec.group}` }
  })
  return [
    ...[...Map.groupBy(lines, ({ says }) => says)].map(([says, [first]]) => `${first?.at}: ${says}`),
    ...[...Map.groupBy(ids, ({ slot }) => slot).values()].flatMap((alike) => {
      const [first] = alike
      const other = alike.find(({ machine }) => machine !== first?.machine)
      if (other === undefined) return []
      return `${other.at}: ${other.machine} gets the identity.node_uuid of ${first?.machine}: ${ONE_SLOT}. This run does not show it: here each asks under its own name`
    }),
  ]
}
