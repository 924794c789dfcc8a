// Are updates at rest? A machine is, once a check that began after the last change of what is offered told it that there is
// nothing for it to do, and nothing is under way on it.

import type { Event, EventOf, MachineId } from '../history/event.ts'
import { catalogueIn } from '../invariants/updates/releases.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { VainTries } from './vain-tries.ts'
import { ToldReleases } from './told-releases.ts'
import { channelOf, type Group } from '../updates/rollout/catalogue.ts'
import { decodeInstance, InstanceCorrupt } from '../updates/server/instance-codec.ts'
import { CATALOGUE_KEY, INSTANCES_PREFIX } from '../updates/server/keys.ts'

const DISABLED = 'error-updatesDisabled'
const IN_PROGRESS = 'error-updateInProgressOnInstance'

/** Denials that last until an operator acts; the others are "not yet". */
const FINAL: ReadonlySet<string | undefined> = new Set([
  'error-noPackageFound',
  DISABLED,
  'error-unknownApplicationOrGroup',
])

const AT_REST: ReadonlySet<string> = new Set(['UPDATE_STATUS_IDLE', 'UPDATE_STATUS_UPDATED_NEED_REBOOT'])
const COMPLETE = 'Complete'
const CHECKING = 'UPDATE_STATUS_CHECKING_FOR_UPDATE'

export class UpdateQuiescence {
  /** Machines with something to do, or of which that is not known. */
  readonly pending = new Set<MachineId>()
  readonly #machines: ReadonlySet<MachineId>
  /** Counts the changes of what is offered. */
  #offers = 0
  /** By machine: the value of `#offers` when its current check began or, between two checks, when the last one ended. */
  readonly #asked = new Map<MachineId, number>()
  /** Machines whose grant has ended at this check, though they lack what is offered: at the next they may be given that. */
  readonly #ended = new Set<MachineId>()
  /** The keys of the records that say `Complete`. */
  readonly #complete = new Set<string>()
  readonly #done = new Map<MachineId, Set<string>>()
  readonly #told = new ToldReleases()
  /** The versions that some machine was given. */
  readonly #given = new Set<string | undefined>()
  readonly #tries: VainTries
  /** Machines that are given a release that they will never have. */
  readonly #inVain = new Set<MachineId>()
  /** The version that each track is given, to whoever has his turn. */
  #offered: ReadonlyMap<string, string | undefined> = new Map()
  /** What they deny outside of office hours they may grant later, without an operator. */
  #tracksWithHours: ReadonlySet<string> = new Set()
  /** Machines that do not reboot by themselves. */
  readonly #stayUp: Set<MachineId>
  /** No grant of theirs runs out of time while a trial lasts. */
  #patientTracks: ReadonlySet<string> = new Set()
  readonly #trialMs: number

  constructor({ topology: { machines }, tuning, steps }: Pick<Schedule, 'topology' | 'tuning' | 'steps'>) {
    this.#tries = new VainTries(tuning.updates?.payloadBackoffMs ?? 0, steps)
    this.#machines = new Set(machines.flatMap(({ id, channel }) => (channel === undefined ? [] : [id])))
    for (const id of this.#machines) this.pending.add(id)
    this.#stayUp = new Set(machines.flatMap(({ id, strategy }) => (strategy === 'off' ? [id] : [])))
    this.#trialMs = tuning.stormMs + tuning.settleMs
  }

  see(event: Event): void {
    switch (event.kind) {
      case 'store.put':
        if (event.key === CATALOGUE_KEY) this.#seeCatalogue(event)
        else this.#seeInstance(event)
        break
      case 'updates.told':
        this.#told.told(event)
        this.changed()
        break
      case 'boot.slot':
        this.#told.runs(event)
        break
      case 'machine.on':
        if (event.disk === 'new') this.#done.delete(event.machine)
        break
      case 'boot.started':
        this.#dirty(event.machine)
        this.#asked.delete(event.machine)
        break
      case 'machine.configured':
        if (event.strategy === 'off') this.#stayUp.add(event.machine)
        else this.#stayUp.delete(event.machine)
        if (event.channel === null) this.pending.delete(event.machine)
        else this.#dirty(event.machine)
        break
      case 'update.installed':
      case 'update.rolled-back':
        this.#doneOf(event.machine).add(event.version)
        break
      case 'update.status':
        if (event.status === CHECKING) this.#asked.set(event.machine, this.#offers)
        else if (!AT_REST.has(event.status) && !this.#inVain.has(event.machine)) {
          this.#dirty(event.machine)
        }
        break
      case 'update.refused':
      case 'update.failed':
        this.#tries.add(event)
        break
      case 'phase':
        this.#tries.forget()
        for (const machine of this.#inVain) this.#dirty(machine)
        this.#inVain.clear()
        break
      case 'update.checked':
        if (event.result === 'update') this.#given.add(event.version)
        if (this.#isHopeless(event)) this.#inVain.add(event.machine)
        else this.#inVain.delete(event.machine)
        // Of the next check it is known that it begins after this one.
        if (this.#asked.get(event.machine) === this.#offers && this.#hasNothingToDo(event)) {
          this.pending.delete(event.machine)
        }
        if (this.#ended.delete(event.machine)) this.#dirty(event.machine)
        this.#asked.set(event.machine, this.#offers)
        break
      default:
    }
  }

  /** What is offered changes, or is about to. */
  changed(): void {
    if (this.#machines.size === 0) return
    this.#offers++
    this.#inVain.clear()
    for (const id of this.#machines) this.pending.add(id)
  }

  #seeCatalogue({ value }: EventOf<'store.put'>): void {
    const catalogue = catalogueIn(value)
    // an operator's own edit says nothing
    if (catalogue) {
      const versionFor = ({ channel }: Group) => channelOf(catalogue, channel)?.version ?? undefined
      this.#offered = new Map(catalogue.groups.map((group) => [group.track, versionFor(group)]))
      const open = catalogue.groups.filter(({ policy }) => policy.updatesEnabled && policy.officeHours)
      this.#tracksWithHours = new Set(open.map(({ track }) => track))
      const patient = catalogue.groups.filter(({ policy }) => policy.updateTimeoutMs > this.#trialMs)
      this.#patientTracks = new Set(patient.map(({ track }) => track))
    }
    this.changed()
  }

  #seeInstance({ key, value }: EventOf<'store.put'>): void {
    if (!key.startsWith(INSTANCES_PREFIX) || !value.includes(COMPLETE)) return
    try {
      const { machine, track, status, version, lastUpdateVersion } = decodeInstance(key, value)
      const wasComplete = this.#complete.delete(key)
      if (status !== COMPLETE) return
      this.#complete.add(key)
      if (wasComplete) return // a later check has stored its time
      if (lastUpdateVersion !== version || this.#offered.get(track) !== version) this.#ended.add(machine)
    } catch (error) {
      if (!(error instanceof InstanceCorrupt)) throw error // an operator's own edit says nothing
    }
  }

  #dirty(machine: MachineId): void {
    if (this.#machines.has(machine)) this.pending.add(machine)
  }

  #hasNothingToDo({ machine, track, result, version, why }: EventOf<'update.checked'>): boolean {
    if (this.#inVain.has(machine)) return true
    switch (result) {
      case 'no-update': {
        const due = this.#told.dueTo(machine, track)
        return due === undefined || this.#doneOf(machine).has(due)
      }
      case 'denied': {
        // somebody else's server may stop a rollout that goes wrong, but none that has not begun
        const due = this.#told.dueTo(machine, track)
        if (due !== undefined && !this.#given.has(due)) return false
        if (why === IN_PROGRESS) return this.#waitsForOperator(machine, track)
        return FINAL.has(why) && !(why === DISABLED && this.#tracksWithHours.has(track))
      }
      case 'update':
        return version !== undefined && this.#doneOf(machine).has(version) // installed already, or never again
      case 'invalid':
      case 'no-answer':
        return false
    }
  }

  /** It has installed what its track is given, and the server hears no more of that until somebody reboots it. */
  #waitsForOperator(machine: MachineId, track: string): boolean {
    const due = this.#offered.get(track)
    return (
      this.#stayUp.has(machine) && this.#patientTracks.has(track) && due !== undefined && this.#doneOf(machine).has(due)
    )
  }

  /** Its track is given a release that nobody can have, and the machine has tried it, too, or has to wait for its turn. */
  #isHopeless({ machine, track, result, version }: EventOf<'update.checked'>): boolean {
    const due = this.#offered.get(track)
    if (due === undefined || !this.#tries.isHopeless(due)) return false
    return result === 'denied' || (version === due && this.#tries.hasTried(machine, due))
  }

  #doneOf(machine: MachineId): Set<string> {
    const known = this.#done.get(machine)
    if (known) return known
    const none = new Set<string>()
    this.#done.set(machine, none)
    return none
  }
}
