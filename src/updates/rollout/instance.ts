// What the update server knows of one machine: its version, where its update stands, and since when. A value; `checkedIn`
// refreshes it with what the machine says of itself, `instance-event.ts` with what it reports of its update.
//
// The statuses are nebraska's (backend/pkg/api/instances.go). Times are whole milliseconds since the epoch.

import type { MachineId } from '../../history/event.ts'
import { isNewer, isVersion } from '../version.ts'

/** The number that nebraska stores and shows for each status. */
export const STATUS_NUMBERS = {
  Undefined: 1,
  UpdateGranted: 2,
  Error: 3,
  Complete: 4,
  Installed: 5,
  Downloaded: 6,
  Downloading: 7,
  OnHold: 8,
} as const

export type Status = keyof typeof STATUS_NUMBERS

export interface StatusEntry {
  readonly status: Status
  readonly at: number
  readonly version: string
}

/** What a machine says of itself that decides nothing, for operators to see. As long as it does not say, the old is kept. */
export interface Traits {
  readonly machineAlias?: string
  /** The vendor or cloud that its image was made for, and the version of what that brought. */
  readonly oem?: string
  readonly oemVersion?: string
  /** The version that was installed first. */
  readonly alephVersion?: string
}

export interface Instance extends Traits {
  readonly machine: MachineId
  readonly track: string
  /** What it runs, as it said last or as its update completed. */
  readonly version: string
  readonly status: Status
  /** A grant is open: it holds a slot until its time is up. */
  readonly updateInProgress: boolean
  readonly grantedAt?: number
  /** The boot in which it was last given the granted package, or said that it had installed it; missing when the machine did not name its boot. */
  readonly grantedBoot?: string
  /** The version of its last grant. */
  readonly lastUpdateVersion?: string
  /** It installed this version and fell back from it: it is not offered it again (flatcar #130, #1924). */
  readonly fellBackFrom?: string
  readonly lastCheckAt: number
  /** Newest first. */
  readonly history: readonly StatusEntry[]
}

/** What a machine says of itself when it pings or asks for an update. */
export interface Check {
  readonly machine: MachineId
  readonly track: string
  readonly version: string
  /** Names the boot; the field `bootid` of an Omaha request. */
  readonly boot?: string
  readonly traits?: Traits
  readonly at: number
}

/** What operators want to be told, and what may end a rollout. `rolled-back`: it boots its old version after installing. */
export type Activity =
  | { readonly kind: 'update-succeeded'; readonly version: string }
  | { readonly kind: 'update-failed'; readonly version: string | null; readonly why: 'error' | 'rolled-back' }

export type CheckedIn =
  | { readonly kind: 'registered'; readonly instance: Instance; readonly activity?: Activity }
  | { readonly kind: 'refused'; readonly why: string }

/**
 * Registers a machine, or refreshes what is known of it. The same value comes back when nothing is worth keeping: the
 * time of the check moves only every five minutes, as upstream, to spare the store, and with a new version, which is written
 * anyway. `refused`: its version is none.
 *
 * A machine that installed an update and boots without it has rolled back; upstream goes on waiting for it, and the
 * rollout counts as fine (coreos/bugs #327). Whoever does not name its boot is judged by `decide`, once its time is up.
 */
export function checkedIn(known: Instance | undefined, check: Check): CheckedIn {
  const { machine, track, version, boot, traits = {}, at } = check
  if (!isVersion(version)) return { kind: 'refused', why: `'${version.slice(0, 100)}' is not a semantic version.` }
  if (known === undefined) {
    const history = [{ status: 'Undefined', at, version }] as const
    const status = { status: 'Undefined', updateInProgress: false } as const
    const first: Instance = { machine, track, version, ...status, lastCheckAt: at, history }
    return { kind: 'registered', instance: withTraits(first, traits) }
  }
  const described = withTraits(known, traits)
  const isSame = known.track === track && known.version === version
  const refreshed = isSame ? described : { ...described, track, version, lastCheckAt: at }
  const stale = at - known.lastCheckAt >= CHECK_RESOLUTION_MS
  const instance = stale ? { ...refreshed, lastCheckAt: at } : refreshed
  if (known.status !== 'Installed' || !isLaterBoot(known, boot) || runsGranted(instance)) {
    return { kind: 'registered', instance }
  }
  return {
    kind: 'registered',
    instance: fallenBack(instance, at),
    activity: { kind: 'update-failed', version: known.lastUpdateVersion ?? null, why: 'rolled-back' },
  }
}

/** An empty text takes a trait back. */
function withTraits(instance: Instance, traits: Traits): Instance {
  let described = instance
  for (const field of Object.keys(traits) as (keyof Traits)[]) {
    const text = traits[field] ?? ''
    if (text === (described[field] ?? '')) continue
    const { [field]: _, ...others } = described
    described = text === '' ? others : { ...others, [field]: text }
  }
  return described
}

const CHECK_RESOLUTION_MS = 5 * 60_000

/** Whether the boot is known to be another one than that of the grant. */
export const isLaterBoot = ({ grantedBoot }: Instance, boot: string | undefined): boolean =>
  boot !== undefined && grantedBoot !== undefined && boot !== grantedBoot

/** The instance of a machine that is at its update in this boot, if it names one. */
export const inBoot = (instance: Instance, boot: string | undefined): Instance =>
  boot === undefined || boot === instance.grantedBoot ? instance : { ...instance, grantedBoot: boot }

/** Whether it runs what it was granted last, or something newer. */
export const runsGranted = ({ version, lastUpdateVersion }: Instance): boolean =>
  lastUpdateVersion !== undefined && !isNewer(lastUpdateVersion, version)

/** The instance of a machine that runs its old release after installing the granted one. */
export function fallenBack(instance: Instance, at: number): Instance {
  const { lastUpdateVersion: fellBackFrom } = instance
  return moved(fellBackFrom === undefined ? instance : { ...instance, fellBackFrom }, 'Error', at)
}

/**
 * The instance of a machine that took the place of another one of its id. What that was granted still counts in its rollout; that
 * it was at an update, or fell back from one, says nothing of the new one.
 *
 * An open grant of the very `boot` that says so is the new machine's own: its word was sent twice, or came late. That grant
 * stands, and the next check is given the package again.
 */
export function replaced(instance: Instance, boot: string | undefined, at: number): Instance {
  const { fellBackFrom, ...others } = instance
  const isOwnGrant = instance.updateInProgress && boot !== undefined && boot === instance.grantedBoot
  return moved(fellBackFrom === undefined ? instance : others, isOwnGrant ? 'UpdateGranted' : 'Undefined', at)
}

const OPEN: ReadonlySet<Status> = new Set(['UpdateGranted', 'Downloading', 'Downloaded', 'Installed'])

/** The instance with another status, and with the slot that goes with it. The same status again is not recorded. */
export function moved(instance: Instance, status: Status, at: number): Instance {
  if (instance.status === status) return instance
  const entry = { status, at, version: instance.version }
  const history = [entry, ...instance.history.slice(0, HISTORY_MAX - 1)]
  return { ...instance, status, updateInProgress: OPEN.has(status), history }
}

const HISTORY_MAX = 20
