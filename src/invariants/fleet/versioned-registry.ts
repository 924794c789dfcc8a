// fleet's registry after each transaction, for judges; only the changes are stored.

import { type JobPart, JOBS, STATES } from '../../fleet/registry/keys.ts'
import { type KeySubject, parseKey } from '../../fleet/registry/parse-key.ts'
import type { FleetMachine, Job, Snapshot } from '../../fleet/snapshot.ts'
import type { MachineId } from '../../history/event.ts'
import { countWhere } from '../history/timeline.ts'
import { Versioned, VersionedMap } from '../history/versioned-map.ts'
import type { Write } from '../history/view.ts'
import { JudgedRegistry } from '../rules/registry.ts'

/** What a transaction did to one part of a unit's job. */
export interface JobWrite {
  readonly name: string
  readonly part: JobPart
  readonly event: Write
}

const NO_JOBS: readonly JobWrite[] = []

export class VersionedRegistry {
  readonly #writes: readonly Write[]
  /** Where the writes of each transaction end. */
  readonly #ends: Uint32Array
  /** What the keys are about, which are written again and again. */
  readonly #subjects = new Map<string, KeySubject | undefined>()
  readonly jobs = new VersionedMap<Job>()
  readonly machines = new VersionedMap<FleetMachine>()
  readonly claims = new VersionedMap<MachineId>()
  readonly leader = new Versioned<Snapshot['leader']>()
  readonly engineVersion = new Versioned<number>()
  readonly unreadable = new Versioned<Snapshot['unreadable']>()

  /** @param writes those of the registry, by revision */
  constructor(writes: readonly Write[]) {
    this.#writes = writes
    this.#ends = Uint32Array.from(endsOf(writes))
    const replay = new JudgedRegistry()
    for (let version = 0; version < this.length; version++) {
      // The states of units are no part of a snapshot.
      const events = this.eventsOf(version).filter(({ key }) => !key.startsWith(STATES))
      for (const event of events) replay.see(event)
      if (events.length > 0) this.#keep(version, replay.snapshot, events)
    }
  }

  /** How many transactions there were: their versions are counted from 0. */
  get length(): number {
    return this.#ends.length
  }

  eventsOf(version: number): readonly Write[] {
    return this.#writes.slice(this.#ends[version - 1] ?? 0, this.#ends[version])
  }

  /** What the transaction did to units. */
  jobWritesOf(version: number): readonly JobWrite[] {
    let jobs: JobWrite[] | undefined // most transactions are about the states of units
    for (let place = this.#ends[version - 1] ?? 0; place < (this.#ends[version] as number); place++) {
      const event = this.#writes[place] as Write
      const subject = event.key.startsWith(JOBS) ? this.#subjectOf(event.key) : undefined
      if (subject?.kind === 'job') (jobs ??= []).push({ name: subject.name, part: subject.part, event })
    }
    return jobs ?? NO_JOBS
  }

  /** The last write of a transaction stands for it. */
  lastEventOf(version: number): Write {
    return this.#writes[(this.#ends[version] as number) - 1] as Write
  }

  /** How many versions there are up to the first for whose last write this does not hold. */
  countWhere(holds: (last: Write) => boolean): number {
    return countWhere(this.#ends, (end) => holds(this.#writes[end - 1] as Write))
  }

  #subjectOf(key: string): KeySubject | undefined {
    const known = this.#subjects.get(key)
    if (known !== undefined) return known
    const subject = parseKey(key)
    this.#subjects.set(key, subject)
    return subject
  }

  #keep(version: number, { jobs, machines, claims, ...rest }: Snapshot, events: readonly Write[]): void {
    for (const { key } of events) {
      const subject = this.#subjectOf(key)
      if (subject?.kind === 'job') {
        this.jobs.set(version, subject.name, jobs.get(subject.name))
        this.claims.set(version, subject.name, claims.get(subject.name))
      } else if (subject !== undefined && 'machine' in subject) {
        this.machines.set(version, subject.machine, machines.get(subject.machine))
      }
    }
    this.leader.set(version, rest.leader)
    this.engineVersion.set(version, rest.engineVersion)
    this.unreadable.set(version, rest.unreadable)
  }
}

function* endsOf(writes: readonly Write[]): Generator<number> {
  for (let end = 1; end <= writes.length; end++) {
    if (writes[end]?.revision !== writes[end - 1]?.revision) yield end
  }
}
