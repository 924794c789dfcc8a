import { jobKey, LEADER_KEY } from '../../fleet/registry/keys.ts'
import { machineOf } from '../../machine/topology.ts'
import { countWhere } from '../history/timeline.ts'
import { each, type Invariant, violated } from '../invariant.ts'
import { eventsOf } from '../history/kinds.ts'
import { toldBy } from '../history/told-by.ts'
import { clock } from '../history/clock.ts'
import { fleetIdOf, registryAt, registryOf } from './registry-history.ts'
import type { Violation } from '../verdict.ts'
import type { View } from '../history/view.ts'

/**
 * An engine may write only at revisions at which it leads: the write of a leader that was replaced must fail (coreos/fleet
 * #639, #924). If the answer to a write was lost, its author is unknown, but some engine must have led. That there is a
 * leader in the end is part of fleet-settles.
 */
export const oneLeader: Invariant = {
  id: 'one-leader',
  promise: 'At every revision one engine leads at most, and only the one that leads places units.',
  nature: 'safety',
  cases: 'placement',
  judge(view) {
    const said = [...eventsOf(view, 'unit.placed'), ...eventsOf(view, 'unit.displaced')]
    const verdict = each(said, ({ kind, source, unit, revision, at, id }) => {
      const leader = registryAt(view, revision)?.leader?.machine
      const engine = toldBy({ source })
      if (leader !== undefined && leader === fleetIdOf(view, engine)) return undefined
      const [did, led] = [DID[kind], leader === undefined ? 'nobody' : `that of ${leader}`]
      return { says: `The engine of ${engine} ${did} ${unit} at ${clock(at)}, while ${led} led.`, at, events: [id] }
    })
    const wrong =
      verdict.kind === 'holds'
        ? (ledThoughDisabled(view) ?? namedThoughDisabled(view) ?? writtenUnled(view) ?? notWritten(view))
        : undefined
    return wrong ? violated(wrong) : verdict
  },
}

const DID = { 'unit.placed': 'placed', 'unit.displaced': 'displaced' } as const

function ledThoughDisabled(view: View): Violation | undefined {
  const led = eventsOf(view, 'engine.leads').find(
    (event) => machineOf(view.topology, toldBy(event))?.fleet?.engine === false,
  )
  return led && tookLead(toldBy(led), led.at, led.id)
}

/** An engine need not tell that it leads. The leader's key names an id, which hosts may share: one with an engine is enough. */
function namedThoughDisabled(view: View): Violation | undefined {
  for (const { key, revision, at, id } of view.writes) {
    const leader = key === LEADER_KEY ? registryAt(view, revision)?.leader?.machine : undefined
    if (leader === undefined) continue
    const hosts = view.topology.machines.filter((host) => fleetIdOf(view, host.id) === leader)
    if (hosts.length > 0 && hosts.every(({ fleet }) => fleet?.engine === false)) return tookLead(leader, at, id)
  }
  return undefined
}

const tookLead = (machine: string, at: number, event: string): Violation => ({
  says: `${machine} took the lead at ${clock(at)}, though its engine is disabled.`,
  at,
  events: [event],
})

/** An engine that takes a refused write for done goes on from a placement that the store does not have. */
function notWritten(view: View): Violation | undefined {
  for (const { unit, machine, revision, at, id } of eventsOf(view, 'unit.placed')) {
    const first = countWhere(view.writes, (write) => write.revision < revision)
    if (first === view.writes.length) continue // in containers the history may end before the write is seen
    const made = view.writes.slice(
      first,
      countWhere(view.writes, (write) => write.revision <= revision),
    )
    if (made.some(({ key }) => key === jobKey(unit, 'target'))) continue
    const says = `An engine said at ${clock(at)} that it had placed ${unit} on ${machine}, and the store has no such write at revision ${revision}.`
    return { says, at, events: [id] }
  }
  return undefined
}

/** If a unit's target changes without a submission, an engine wrote it: so one must lead. */
function writtenUnled(view: View): Violation | undefined {
  for (const { jobs, snapshot, revision, at } of registryOf(view)) {
    if (snapshot.leader !== undefined) continue
    const submitted = jobs.flatMap(({ name, part }) => (part === 'object' ? [name] : []))
    const written = jobs.find(({ name, part }) => part === 'target' && !submitted.includes(name))
    if (written === undefined) continue
    return {
      says: `${written.name} was placed or displaced at ${clock(at)} (revision ${revision}), while no engine led.`,
      at,
      events: [written.event.id],
    }
  }
  return undefined
}
