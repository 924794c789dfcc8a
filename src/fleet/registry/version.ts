// What is known of the registry after certain events, made once for all who were told the same: see shared-snapshots.ts.

import { notes } from '../../runtime/notes.ts'
import type { KeyValue, WatchEvent } from '../../store/contract.ts'
import type { ReadUnit } from '../read-unit.ts'
import type { Snapshot } from '../snapshot.ts'
import type { Interest } from './interest.ts'
import { type Records, SnapshotBuilder } from './snapshot-builder.ts'

type Replaced = ReadonlyMap<string, KeyValue | undefined>

/** What is known at one revision. It never changes; only what comes after it is found out. */
export class Version {
  readonly revision: number
  readonly #line: Branch
  /** What led here from the version before. */
  readonly #events: readonly WatchEvent[]
  /** What stood under the keys that those events changed; undefined: nothing. */
  readonly #replaced: Replaced
  #next: Version | undefined
  #snapshot: Snapshot | undefined
  /** The topics that were touched on the way here from the version before, by the kind of interest. */
  readonly #touched = new Map<Interest['touched'], ReadonlySet<string>>()

  constructor(line: Branch, revision: number, events: readonly WatchEvent[] = [], replaced: Replaced = new Map()) {
    this.#line = line
    this.revision = revision
    this.#events = events
    this.#replaced = replaced
  }

  get snapshot(): Snapshot {
    return this.keepSnapshot()
  }

  /** Must have been called before the line goes on. */
  keepSnapshot(): Snapshot {
    this.#snapshot ??= this.#line.builder.snapshot()
    return this.#snapshot
  }

  /** The version after these events. */
  after(events: readonly WatchEvent[], revision: number): Version {
    if (this.#next?.follows(events, revision)) return this.#next
    if (this.#next !== undefined)
      return new Branch(this.#line.readUnit, this.records(), this.revision).advance(events, revision)
    // what was met is not kept here: a line that nobody goes on with would hold all that comes after it
    const met = this.#sharedVersion(events, revision)
    if (met !== undefined) return met
    this.#next = this.#line.advance(events, revision)
    return this.#next
  }

  /** The topics that the change touches which leads to the next version. */
  touched(by: Interest['touched'], next: Version): ReadonlySet<string> {
    if (this.#next !== next) return by(this.snapshot, next.snapshot)
    const known = next.#touched.get(by)
    if (known !== undefined) return known
    const topics = by(this.snapshot, next.snapshot)
    next.#touched.set(by, topics)
    return topics
  }

  /** All records that are known: to be read at once, since the line goes on. */
  records(): Records {
    return this.#withoutLater([])
  }

  follows(events: readonly WatchEvent[], revision: number): boolean {
    if (this.revision !== revision || this.#events.length !== events.length) return false
    // in a simulation nearly all are told by the very same message
    return this.#events === events || this.#events.every((event, index) => event === events[index])
  }

  /** The version of another line to which the same events lead from the same records. */
  #sharedVersion(events: readonly WatchEvent[], revision: number): Version | undefined {
    const line = events[0] && lineOf(subjectOf(events[0]), this.#line.readUnit)
    const other = line?.latestUntil(revision)
    return other?.follows(events, revision) && isSame(other.#withoutLater([other.#replaced]), this.records())
      ? other
      : undefined
  }

  /** Takes back, from the newest records of the line, what later versions changed, and then `more`. */
  #withoutLater(more: readonly Replaced[]): Records {
    const { builder, head } = this.#line
    const changes = [...more]
    let later = this === head ? undefined : this.#next
    while (later !== undefined) {
      changes.push(later.#replaced)
      later = later === head ? undefined : later.#next
    }
    if (changes.length === 0) return builder.records
    const records = new Map(builder.records)
    for (const replaced of changes.toReversed()) {
      for (const [key, kv] of replaced) {
        if (kv === undefined) records.delete(key)
        else records.set(key, kv)
      }
    }
    return records
  }
}

/**
 * How many of its versions a line keeps at hand for those who are told a little later, or read what others were told: when a
 * thousand machines start at once, there are some changes for each between a machine's read and its watch. Who is told much
 * later has a version that leads to the others.
 */
const AT_HAND = 2_000

/** Versions that follow each other. The records of the newest are at hand. */
class Branch {
  readonly readUnit: ReadUnit
  readonly builder: SnapshotBuilder
  /** The newest, oldest first. */
  readonly #latest: Version[] = []

  constructor(readUnit: ReadUnit, records: Records, revision: number) {
    this.readUnit = readUnit
    this.builder = new SnapshotBuilder(readUnit)
    this.builder.replace([...records.values()], revision)
    this.#latest.push(new Version(this, revision))
  }

  get head(): Version {
    return this.#latest.at(-1) as Version // there is one from the beginning
  }

  /** The last one that is at hand of those up to a revision. */
  latestUntil(revision: number): Version | undefined {
    let [low, high] = [0, this.#latest.length]
    while (low < high) {
      const middle = (low + high) >>> 1
      if ((this.#latest[middle] as Version).revision <= revision) low = middle + 1
      else high = middle
    }
    return this.#latest[low - 1]
  }

  advance(events: readonly WatchEvent[], revision: number): Version {
    this.head.keepSnapshot()
    const { records } = this.builder
    const replaced = new Map(events.map((event) => keyOf(event)).map((key) => [key, records.get(key)]))
    this.builder.apply(events, revision)
    for (const event of events) note(subjectOf(event), this)
    const version = new Version(this, revision, events, replaced)
    this.#latest.push(version)
    if (this.#latest.length > 2 * AT_HAND) this.#latest.splice(0, AT_HAND)
    return version
  }
}

/** The line that was first told of a record, or of a deletion. */
const lines = notes<KeyValue | WatchEvent, Branch>()

function note(subject: KeyValue | WatchEvent, line: Branch): void {
  if (lines.get(subject) === undefined) lines.set(subject, line)
}

function lineOf(subject: KeyValue | WatchEvent | undefined, readUnit: ReadUnit): Branch | undefined {
  const line = subject && lines.get(subject)
  return line?.readUnit === readUnit ? line : undefined
}

/** What a read has found: a version that is known to others, if there is one. */
export function versionOf(records: Records, revision: number, readUnit: ReadUnit): Version {
  const newest = [...records.values()].reduce<KeyValue | undefined>(newer, undefined)
  const known = lineOf(newest, readUnit)?.latestUntil(revision)
  if (known && isSame(known.records(), records)) return known
  const own = new Branch(readUnit, records, revision)
  for (const kv of records.values()) note(kv, own)
  return own.head
}

export function isSame(a: Records, b: Records): boolean {
  if (a.size !== b.size) return false
  for (const [key, { modRevision }] of a) if (b.get(key)?.modRevision !== modRevision) return false
  return true
}

const newer = (a: KeyValue | undefined, b: KeyValue): KeyValue => (a && a.modRevision >= b.modRevision ? a : b)

const subjectOf = (event: WatchEvent): KeyValue | WatchEvent => (event.kind === 'put' ? event.kv : event)

const keyOf = (event: WatchEvent): string => (event.kind === 'put' ? event.kv.key : event.key)
