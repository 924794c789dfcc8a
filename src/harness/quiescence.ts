// Is the cluster quiescent, or is work pending? A fold over the events of a run, kept while it runs: which machines have yet
// to boot well, which were asked to reboot and have not, which healthy machine still holds a slot, which has an update to
// come, which unit is not where it is to be.

import { actionOf } from '../actions/index.ts'
import type { Event, MachineId } from '../history/event.ts'
import { GoingDown } from '../history/going-down.ts'
import { arrivesAfterMs } from '../history/late-call.ts'
import { decodeIfSound, groupOfKey } from '../locksmith/semaphore.ts'
import type { Setting } from '../machine/setting.ts'
import { isFault } from '../schedule/kinds.ts'
import type { Schedule, Step } from '../schedule/schedule.ts'
import { FleetQuiescence } from './fleet-quiescence.ts'
import { LaterStarts } from './later-starts.ts'
import { OrderedStops } from './ordered-stops.ts'
import { OwnEnds } from './own-ends.ts'
import { UpdateQuiescence } from './update-quiescence.ts'

const STAYS_OFF: ReadonlySet<string> = new Set(['lost', 'shutdown'])

export class Quiescence {
  readonly #bootNotGood = new Set<MachineId>()
  /** Those that have yet to begin their first boot. */
  readonly #neverBooted = new Set<MachineId>()
  readonly #goingDown = new GoingDown()
  readonly #wanted = new Set<MachineId>()
  readonly #lost = new Set<MachineId>()
  readonly #holders = new Map<string, readonly MachineId[]>()
  /** The reboot groups of machines whose own configuration differs from the topology. */
  readonly #groups = new Map<MachineId, string>()
  #healedAt = 0

  readonly #updates: UpdateQuiescence
  readonly #fleet: FleetQuiescence
  readonly #stops: OrderedStops
  readonly #ends: OwnEnds
  readonly #starts: LaterStarts
  readonly #schedule: Schedule

  constructor(schedule: Schedule) {
    this.#schedule = schedule
    this.#updates = new UpdateQuiescence(schedule)
    this.#fleet = new FleetQuiescence(schedule.topology)
    this.#stops = new OrderedStops(schedule.tuning)
    this.#ends = new OwnEnds(schedule)
    this.#starts = new LaterStarts(schedule)
    for (const { id, spare } of schedule.topology.machines) {
      this.#bootNotGood.add(id)
      this.#neverBooted.add(id)
      if (spare === true) this.lose(id)
    }
  }

  see(event: Event): void {
    this.#updates.see(event)
    this.#fleet.see(event)
    this.#stops.see(event)
    this.#ends.see(event)
    this.#starts.see(event)
    this.#goingDown.see(event)
    switch (event.kind) {
      case 'answer.lost':
        this.#healedAt = Math.max(this.#healedAt, event.at + arrivesAfterMs(event))
        break
      case 'machine.on':
        this.#lost.delete(event.machine)
        break
      case 'boot.started':
        this.#neverBooted.delete(event.machine)
        this.#bootNotGood.add(event.machine)
        this.#wanted.delete(event.machine) // a reboot of any kind is what was asked for
        break
      case 'boot.good':
        if (!this.#goingDown.has(event.machine)) this.#bootNotGood.delete(event.machine)
        break
      case 'reboot.asked':
        this.#wanted.add(event.machine)
        break
      case 'reboot.started':
      case 'machine.off':
        this.#bootNotGood.add(event.machine)
        if (event.kind === 'machine.off' && STAYS_OFF.has(event.why)) this.lose(event.machine)
        break
      case 'machine.configured':
        if (event.group === undefined) this.#groups.delete(event.machine)
        else this.#groups.set(event.machine, event.group)
        break
      case 'operator.answered': {
        // What a machine says of itself arrives over its log, and so later than its answer to the operator.
        const step = this.#schedule.steps[event.step - 1]
        if (step !== undefined && event.outcome === 'ok') this.#expect(step)
        this.#updates.changed()
        break
      }
      case 'store.put': {
        const group = groupOfKey(event.key)
        if (group !== undefined) this.#holders.set(group, decodeIfSound(event.value)?.holders ?? [])
        break
      }
      default:
    }
  }

  /** The schedule has grown by this step: a trial by hand begins with none. */
  ordered(step: Step): void {
    this.#ends.add(step)
  }

  /** The schedule's setting, with each machine in the reboot group that its own configuration says: operators know that. */
  get setting(): Setting {
    if (this.#groups.size === 0) return this.#schedule
    const machines = this.#schedule.topology.machines.map((spec) => ({
      ...spec,
      group: this.#groups.get(spec.id) ?? spec.group,
    }))
    return { ...this.#schedule, topology: { machines } }
  }

  /** The machine does not come back by itself: it is not waited for. */
  lose(machine: MachineId): void {
    this.#lost.add(machine)
  }

  /** Every machine that is not lost has begun a boot. */
  get begun(): boolean {
    return this.#none(this.#neverBooted)
  }

  /** Every machine that is not lost has booted well. */
  get well(): boolean {
    return this.#none(this.#bootNotGood)
  }

  /** Nothing is under way, and nothing more will happen by itself. */
  get quiet(): boolean {
    if (!this.well || !this.#none(this.#wanted) || !this.#none(this.#updates.pending)) return false
    for (const holders of this.#holders.values()) if (!this.#none(holders)) return false
    return this.#fleet.isQuiet(this.#lost)
  }

  /** Until this time a call that a fault held up is still on its way. */
  get healedAt(): number {
    return this.#healedAt
  }

  /** Before this time it cannot be told from a quiet cluster that it has ignored an order. */
  get judgeableAt(): number {
    return this.#stops.lastDueAt
  }

  /** Tells until when a run has to go on, to see those programs end that run now and may end by themselves by then. */
  endsAwaited(by: number): () => number {
    return this.#ends.awaited(by)
  }

  /** Before this time it cannot be told whether the units that were started again have come back. */
  get provenAt(): number {
    return this.#starts.provenAt
  }

  #expect(step: Step): void {
    if (isFault(step)) return
    const aftermath = actionOf(step).aftermath?.(step, this.#schedule.topology)
    if (aftermath?.will === 'come up') this.#lost.delete(aftermath.machine)
    if (aftermath?.will === 'go down') this.#wanted.add(aftermath.machine)
  }

  #none(machines: Iterable<MachineId>): boolean {
    for (const machine of machines) if (!this.#lost.has(machine)) return false
    return true
  }
}
