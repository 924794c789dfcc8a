// Decides, for one snapshot after another, which units to schedule and unschedule. The decision is the same as that of
// `decide` and depends on the snapshot alone; the last one is remembered only to be fast.
//
// First, units that cannot stay on their machine are unscheduled. Then every waiting unit, by name, is offered to the
// machines, the least loaded first, in rounds until one places no unit: so a unit is placed in the same pass as the peer that
// it must be with. A unit that can stay is never moved: there is no balancing.

import type { Snapshot } from '../snapshot.ts'
import type { Unit } from '../unit.ts'
import { ableToRun } from './able-to-run.ts'
import type { AgentState } from './agent-state.ts'
import type { Units } from './checks.ts'
import type { Command, Decision } from './decision.ts'
import { INACTIVE } from './desired.ts'
import { type Entry, Model } from './model.ts'
import { Shortlist } from './shortlist.ts'

/** Whether a unit is kept from a machine that could take it, by the units there. Asked only where some unit replaces others. */
export type Shuns = (unit: Unit, there: Units) => boolean

export class Planner {
  readonly #shuns: Shuns | undefined
  readonly #patience: number
  #last: { readonly snapshot: Snapshot; readonly decision: Decision } | undefined
  #model: Model | undefined

  /** @param fullChecks How many machines are asked for a unit before it is found out which cannot take it. */
  constructor(fullChecks = 32, shuns?: Shuns) {
    this.#shuns = shuns
    this.#patience = fullChecks
  }

  decide(snapshot: Snapshot): Decision {
    const last = this.#last
    if (last?.snapshot.jobs === snapshot.jobs && last.snapshot.machines === snapshot.machines) return last.decision
    if (!this.#model?.follow(snapshot)) this.#model = new Model(snapshot)
    const decision = new Pass(this.#model, this.#patience, this.#shuns).decision()
    this.#last = { snapshot, decision }
    return decision
  }

  /** Whether `decide` would find nothing to do. This one stops at the first thing to do. */
  isSettled(snapshot: Snapshot): boolean {
    if (!this.#model?.follow(snapshot)) this.#model = new Model(snapshot)
    return new Pass(this.#model, this.#patience, this.#shuns).isSettled()
  }
}

class Pass {
  readonly #shuns: Shuns | undefined
  readonly #model: Model
  readonly #shortlist: Shortlist
  /** How often a unit had to leave a machine in this pass. */
  readonly #left = new Map<Entry, number>()

  constructor(model: Model, patience: number, shuns: Shuns | undefined) {
    this.#shuns = shuns
    this.#model = model
    this.#shortlist = new Shortlist(model, patience)
  }

  decision(): Decision {
    this.#settleAll()
    this.#placeAll()
    this.#allRefused()
    const { waiting } = this.#model
    return { commands: this.#commands(), waiting: [...waiting].map(({ job }) => job.name).sort() }
  }

  isSettled(): boolean {
    const { waiting, moved, surroundings } = this.#model
    // Where units replace each other, what is done first may be undone in the same pass.
    if (surroundings.replacement.any) return this.decision().commands.length === 0
    this.#settleAll()
    if (moved.size > 0) return false
    for (const entry of waiting) if (this.#place(entry)) return false
    this.#allRefused()
    return true
  }

  /** Notes that every machine, as it is now, has refused all waiting units: only machines that change are asked again. */
  #allRefused(): void {
    const { waiting, changed } = this.#model
    for (const entry of waiting) if (entry.askedAt !== undefined) entry.askedAt = 0
    changed.length = 0
  }

  #settleAll(): void {
    const { idle, unsettled, agents, order } = this.#model
    for (const entry of idle) this.#model.leave(entry, INACTIVE)
    for (const agent of unsettled) {
      if (agent.machine !== undefined) {
        this.#settle(agent)
        continue
      }
      const names = [...agent.scheduled.keys()]
      agent.scheduled.clear()
      for (const name of names) this.#model.leave(this.#entry(name), `target Machine(${agent.id}) went away`)
      if (agent.empty) agents.delete(agent.id)
      order.remove(agent)
    }
    unsettled.clear()
  }

  #settle(agent: AgentState): void {
    const { surroundings, order, changed } = this.#model
    if (agent.machine === undefined) return
    for (const [name, why] of agent.settle(agent.machine, surroundings)) {
      const entry = this.#entry(name)
      this.#left.set(entry, (this.#left.get(entry) ?? 0) + 1)
      this.#model.leave(entry, `target Machine(${agent.id}) unable to run unit: ${why}`)
    }
    order.put(agent)
    changed.push(agent)
  }

  #placeAll(): void {
    const { waiting, changed, followers } = this.#model
    let round: Iterable<Entry> = waiting
    for (;;) {
      const before = changed.length
      const next = new Set<Entry>()
      for (const entry of [...round].sort(byName)) {
        if (!waiting.has(entry) || !this.#place(entry)) continue
        for (const follower of followers.get(entry.job.name) ?? []) next.add(follower)
      }
      if (changed.length === before && next.size === 0) return
      round = changed.length > before ? waiting : next
    }
  }

  #place(entry: Entry): boolean {
    const { agents, surroundings } = this.#model
    const unit = entry.job.unit as Unit
    // A unit that had to leave more often than there are machines is not placed again in this pass.
    if ((this.#left.get(entry) ?? 0) > agents.size + 1) return false
    let replaces = false
    const passesOver = this.#shortlist.passesOver(entry)
    const agent = this.#firstOf(entry, unit, (candidate) => {
      if (candidate.machine === undefined || passesOver(candidate.id)) return false
      const view = candidate.view(candidate.machine)
      if (surroundings.replacement.any && this.#shuns?.(unit, view.settled.units)) return false
      const ability = ableToRun(view, unit, surroundings)
      if (ability.kind === 'able') replaces = ability.replaces.length > 0
      return ability.kind === 'able'
    })
    if (agent === undefined) return false
    this.#model.come(entry, agent.id)
    if (replaces) {
      agent.scheduled.set(unit.name, unit)
      this.#settle(agent)
    } else {
      agent.take(unit)
      this.#model.order.put(agent)
    }
    return true
  }

  /** Asks only machines that can matter; the answer is the same as if every one were asked. */
  #firstOf(entry: Entry, unit: Unit, accepts: (agent: AgentState) => boolean): AgentState | undefined {
    const { order, changed, agents } = this.#model
    for (const peer of unit.requirements.peers) {
      const there = this.#model.entries.get(peer)
      if (there?.standing === 'global') continue
      const agent = there?.target === undefined ? undefined : agents.get(there.target)
      return agent && accepts(agent) ? agent : undefined
    }
    const { askedAt } = entry
    entry.askedAt = changed.length
    return askedAt === undefined ? order.find(accepts) : order.findAmong(new Set(changed.slice(askedAt)), accepts)
  }

  /** A unit that left a machine and came back gets both commands: meanwhile its peers may have been gone. */
  #commands(): Command[] {
    const { moved } = this.#model
    const leaving = [...moved].filter(({ job }) => job.target !== undefined).sort(byName)
    return [
      ...leaving.map(
        ({ job, why }) => ({ kind: 'unschedule', unit: job.name, machine: job.target as string, why }) as const,
      ),
      ...[...moved].flatMap(({ job, target }): Command[] =>
        target === undefined
          ? []
          : [
              {
                kind: 'schedule',
                unit: job.name,
                machine: target,
                why: `target state ${job.targetState} and unit not scheduled`,
              },
            ],
      ),
    ]
  }

  #entry(name: string): Entry {
    return this.#model.entries.get(name) as Entry
  }
}

const byName = (a: Entry, b: Entry): number => (a.job.name < b.job.name ? -1 : 1)
