// What a rollout came to, machine by machine, as its history tells it.

import type { Event, MachineId } from '../history/event.ts'
import { startOf, windowOf } from '../machine/window.ts'
import { openAround } from '../locksmith/window.ts'
import type { Schedule, Step } from '../schedule/schedule.ts'
import type { PolicyDenial } from '../updates/rollout/rollout.ts'
import { PUBLISHED_AT_MS } from './rollout.ts'

/** One rollout, as its machines saw it. */
export interface Rollout {
  readonly arrivals: readonly Arrival[]
  /** The promises that it broke, but for what only did not happen while a machine was gone: the policy is not safe. */
  readonly broken: readonly string[]
  /** Those that wait for something that is gone. */
  readonly stuck: readonly MachineId[]
  /** The tracks whose updates the server switched off, since too many ran out of time. */
  readonly stopped: readonly string[]
  /** It was given up so long after the publication, while more time might have brought more; undefined: it came to its end. */
  readonly cutMs: number | undefined
  /** How long its machines took to start: the release is published so much later. */
  readonly startMs: number
  /** The first step of the cluster's policy that was not carried out. */
  readonly refusal: Refusal | undefined
}

export interface Refusal {
  readonly step: Step
  readonly why: string
}

export interface Arrival {
  readonly machine: MachineId
  readonly group: string
  /** From the release's publication until the machine had booted well on it, in milliseconds. Absent: it never did. */
  readonly afterMs: number | undefined
  /** From publication until it began to reboot. Absent: it never did. */
  readonly rebootsMs: number | undefined
  /** How long it was ready to reboot and another one had the lock. Infinity: it still waited at the end. */
  readonly waitedMs: number
  readonly hasWindow: boolean
  /** The first window that was open after the publication was over, and the machine had not begun to reboot. */
  readonly missedWindow: boolean
}

export const publishedAt = (events: readonly Event[]): number =>
  (events.find((event) => event.kind === 'phase' && event.phase === 'storm')?.at ?? 0) + PUBLISHED_AT_MS

const STOPS: PolicyDenial = 'error-maxTimedOutUpdatesLimitReached'

export const stoppedIn = (events: readonly Event[]): readonly string[] => [
  ...new Set(events.flatMap((event) => (event.kind === 'update.checked' && event.why === STOPS ? [event.track] : []))),
]

export function refusalIn({ steps }: Schedule, events: readonly Event[]): Refusal | undefined {
  for (const event of events) {
    if (event.kind !== 'step.skipped' && (event.kind !== 'operator.answered' || event.outcome !== 'fail')) continue
    const step = steps[event.step - 1]
    if (step?.do === 'set-policy' || step?.do === 'set-max')
      return { step, why: event.kind === 'step.skipped' ? event.why : event.detail }
  }
  return undefined
}

export function arrivalsIn({ topology, startsAt }: Schedule, events: readonly Event[]): readonly Arrival[] {
  const published = publishedAt(events)
  const seen = new Map(topology.machines.map(({ id }) => [id, new Way()]))
  for (const event of events) if (event.at >= published) wayOf(event, seen)?.see(event)
  return topology.machines
    .filter(({ spare }) => !spare)
    .map((spec) => {
      const { rebooted, good, waitedMs, waits } = seen.get(spec.id) ?? new Way()
      const window = windowOf(spec)
      const wall = startOf(startsAt) + published
      const closesMs = window ? openAround(window, wall).to - wall : Infinity
      return {
        ...{ machine: spec.id, group: spec.group, waitedMs: waits ? Infinity : waitedMs },
        afterMs: good && good - published,
        rebootsMs: rebooted && rebooted - published,
        hasWindow: window !== undefined,
        missedWindow: window !== undefined && (rebooted === undefined || rebooted - published > closesMs),
      }
    })
}

const wayOf = (event: Event, ways: ReadonlyMap<MachineId, Way>): Way | undefined =>
  ways.get(
    'machine' in event
      ? event.machine
      : event.kind === 'lock.busy'
        ? event.by
        : event.kind === 'lock.granted'
          ? event.holder
          : '',
  )

/** The way of one machine to its next good boot. */
class Way {
  rebooted: number | undefined
  good: number | undefined
  waitedMs = 0
  #busySince: number | undefined

  get waits(): boolean {
    return this.#busySince !== undefined && this.rebooted === undefined
  }

  see({ kind, at }: Event): void {
    switch (kind) {
      case 'lock.busy':
        this.#busySince ??= at
        break
      case 'lock.granted':
      case 'reboot.started': // which is all that shows a FleetLock server's grant
        if (this.#busySince !== undefined) this.waitedMs += at - this.#busySince
        this.#busySince = undefined
        if (kind === 'reboot.started') this.rebooted ??= at
        break
      case 'boot.good':
        if (this.rebooted !== undefined) this.good ??= at
        break
      default:
    }
  }
}
