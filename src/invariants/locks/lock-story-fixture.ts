// Builds histories of reboots under the lock by hand: see updates/update-story-fixture.ts.

import type { Event, Fact, MachineId } from '../../history/event.ts'
import {
  acquired,
  type Change,
  encode,
  FRESH,
  released,
  resized,
  type Semaphore,
  semaphoreKey,
} from '../../locksmith/semaphore.ts'
import { FACTORY_VERSION, FLEETLOCK_HOST } from '../../machine/topology.ts'
import { QUICK } from '../../machine/tuning.ts'
import { Story } from '../updates/update-story-fixture.ts'

/** Undefined: the key is deleted. */
export type Write = readonly [key: string, value: string | undefined]

export class LockStory extends Story {
  #semaphore = FRESH
  #lockRevision = 0
  readonly #grants = new Map<MachineId, number>()
  #count = 0

  readonly #strategy: 'etcd-lock' | 'fleetlock'

  /** Machines m0, m1 … that do not update themselves, and reboot under one lock, which a server may keep for them. */
  constructor(machines: number, strategy: 'etcd-lock' | 'fleetlock' = 'etcd-lock') {
    super(machines, { channel: undefined, strategy })
    this.#strategy = strategy
    this.setting = { ...this.setting, tuning: QUICK }
  }

  /** A number that nobody had before. */
  next(): number {
    return ++this.#count
  }

  /** One transaction; returns its revision. */
  txn(...writes: readonly Write[]): number {
    this.revision++
    const { revision } = this
    for (const [key, value] of writes) {
      if (value === undefined) this.say('store', { kind: 'store.deleted', key, revision })
      else this.say('store', { kind: 'store.put', key, value, revision })
    }
    return revision
  }

  acquire(machine: MachineId): this {
    return this.#grant(machine, acquired(this.#semaphore, machine))
  }

  /** Takes a slot even if none is free, which no sound lock would allow. */
  acquireOverMax(machine: MachineId): this {
    const { free, max, holders } = this.#semaphore
    return this.#grant(machine, {
      kind: 'changed',
      semaphore: { free: free - 1, max, holders: [...holders, machine] },
    })
  }

  /** It has not heard of its slot, and asks again: the document is written as it is. */
  acquireAgain(machine: MachineId): this {
    return this.#grant(machine, { kind: 'changed', semaphore: this.#semaphore })
  }

  #grant(machine: MachineId, change: Change): this {
    this.#lock(machine, { operation: 'acquire', holder: machine }, change)
    this.#grants.set(machine, this.#lockRevision)
    return this
  }

  release(machine: MachineId): this {
    return this.#lock(machine, { operation: 'release', holder: machine }, released(this.#semaphore, machine))
  }

  /** @param outcome `fail`: the store refuses the write. `unknown`: it is not made either, unless `releaseArrives` */
  releaseInVain(machine: MachineId, outcome: 'fail' | 'unknown' = 'fail'): this {
    const attempt = this.next()
    const does = { group: '', by: machine, base: this.#lockRevision, operation: 'release', holder: machine } as const
    this.tell(machine, { kind: 'lock.attempt', attempt, ...does })
    this.tell(machine, { kind: 'lock.attempt-ended', attempt, outcome })
    return this
  }

  releaseArrives(machine: MachineId): this {
    const change = released(this.#semaphore, machine)
    if (change.kind !== 'changed') throw new Error(`${machine} holds no slot`)
    this.#write(change.semaphore)
    return this
  }

  setMax(max: number): this {
    return this.#lock('operator', { operation: 'set-max', max }, resized(this.#semaphore, max))
  }

  unlock(machine: MachineId): this {
    return this.#lock('operator', { operation: 'unlock', holder: machine }, released(this.#semaphore, machine))
  }

  #lock(
    by: string,
    does:
      | { readonly operation: 'acquire' | 'release' | 'unlock'; readonly holder: MachineId }
      | { readonly operation: 'set-max'; readonly max: number },
    change: Change,
  ): this {
    if (change.kind !== 'changed') throw new Error(`${by} cannot ${does.operation}: ${change.kind}`)
    const attempt = this.next()
    const told = (fact: Fact): Event => {
      if (by === 'operator') return this.say(by, fact)
      return this.#strategy === 'fleetlock' ? this.say(`${FLEETLOCK_HOST}.1`, fact) : this.tell(by, fact)
    }
    told({ kind: 'lock.attempt', attempt, group: '', by, base: this.#lockRevision, ...does })
    this.#write(change.semaphore)
    told({ kind: 'lock.attempt-ended', attempt, outcome: 'ok', revision: this.#lockRevision })
    return this
  }

  #write(semaphore: Semaphore): void {
    this.#semaphore = semaphore
    this.#lockRevision = this.txn([semaphoreKey(''), encode(semaphore)])
  }

  /** It begins a reboot with the slot that it holds. */
  begin(machine: MachineId): this {
    const revision = this.#strategy === 'fleetlock' ? null : (this.#grants.get(machine) ?? null)
    this.tell(machine, { kind: 'reboot.asked', machine })
    this.at-- // at the same time
    this.tell(machine, { kind: 'reboot.started', machine, group: '', strategy: this.#strategy, revision })
    return this
  }

  /** Its power goes, and all that ran on it ends. */
  off(machine: MachineId, why: 'reboot' | 'power-cut' = 'reboot'): this {
    this.say('world', { kind: 'machine.off', machine, why })
    return this
  }

  back(machine: MachineId): this {
    this.say('world', { kind: 'machine.on', machine })
    return this.boot(machine, 'a', FACTORY_VERSION)
  }

  freeze(machine: MachineId): this {
    this.say('world', { kind: 'machine.frozen', machine })
    return this
  }

  thaw(machine: MachineId): this {
    this.say('world', { kind: 'machine.thawed', machine })
    return this
  }
}
