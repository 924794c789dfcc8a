// What is to be done to which units when one is started or stopped: systemd's transaction. It first gathers all jobs that the order
// leads to, and then leaves out those that do nothing, wait in a circle or contradict each other, as far as the order can do without.
//
// Source: src/core/transaction.c, transaction_add_job_and_dependencies and transaction_activate.

import { fail, ok, type Outcome } from '../../../runtime/operation.ts'
import type { UnitName } from '../../unit.ts'
import { circleAmong } from '../read/circle.ts'
import { contradict, type JobKind, merged, waitsFor } from './job-kinds.ts'
import type { Link, Links } from './links.ts'
import { isUp, type State } from './state.ts'

export type Plan = ReadonlyMap<UnitName, JobKind>

export interface Order {
  readonly unit: UnitName
  readonly kind: JobKind
  /** It is refused where it would call off a job, and stops nothing that it need not: systemd's job mode `fail`. */
  readonly yields?: boolean
}

/** What a transaction has to know of the machine's units. */
export interface Units {
  /** Why one cannot be started; undefined: it can. */
  readonly problem: (unit: UnitName) => string | undefined
  readonly state: (unit: UnitName) => State
  /** The job that it has already. */
  readonly job: (unit: UnitName) => JobKind | undefined
}

/** `fail`: with systemd's reason. */
export const planOf = (order: Order, links: Links, units: Units): Outcome<Plan> =>
  new Transaction(links, units).plan(order)

/** By such a link a job brings one of this kind for the other unit, and cannot do without it or can. */
type Bringing = readonly [Link, JobKind, 'needs' | 'wishes']

const OF_A_START: readonly Bringing[] = [
  ['requires', 'start', 'needs'],
  ['wants', 'start', 'wishes'],
  ['requisite', 'verify', 'needs'],
  ['conflicts', 'stop', 'needs'],
  ['conflictedBy', 'stop', 'wishes'],
]

const BRINGS: Readonly<Record<JobKind, readonly Bringing[]>> = {
  start: OF_A_START,
  restart: [...OF_A_START, ['restartsWith', 'restart', 'needs']],
  stop: [['stopsWith', 'stop', 'needs']],
  verify: [],
}

interface Job {
  readonly unit: UnitName
  readonly kind: JobKind
  readonly broughtBy: { readonly job: Job; readonly how: Bringing }[]
}

class Transaction {
  readonly #links: Links
  readonly #units: Units
  /** The first is that of the order. A unit may have several until the end. */
  #jobs: Job[] = []
  /** The order cannot do without these. */
  #needed: ReadonlySet<Job> = new Set()

  constructor(links: Links, units: Units) {
    this.#links = links
    this.#units = units
  }

  plan({ unit, kind, yields = false }: Order): Outcome<Plan> {
    const problem = this.#add(unit, kind)
    if (problem !== undefined) return fail(problem)
    this.#needed = this.#neededByOrder()
    if (yields) for (const job of this.#jobs) if (!this.#needed.has(job) && this.#disturbs(job)) this.#drop(job)
    this.#dropIdle()
    this.#dropOrphans()
    // systemd refuses a stop in a circle too. Here it is taken, or fleet could never get rid of such units
    const refusal = (kind === 'stop' ? undefined : this.#breakCircles()) ?? this.#settleContradictions()
    if (refusal !== undefined) return fail(refusal)
    this.#dropIdle()
    if (yields && this.#jobs.some((job) => this.#callsOff(job))) return fail(`Transaction for ${unit} is destructive.`)
    const plan = new Map<UnitName, JobKind>()
    for (const job of this.#jobs) plan.set(job.unit, merged(plan.get(job.unit), job.kind))
    return ok(plan)
  }

  /**
   * Adds a job, and those that it brings. What was added before a failure stays: systemd 252 starts a unit that is only wanted even
   * though one that it requires is missing.
   * @returns why it cannot be done
   */
  #add(unit: UnitName, kind: JobKind, by?: Job['broughtBy'][number]): string | undefined {
    const problem = kind === 'stop' ? undefined : this.#units.problem(unit)
    if (problem !== undefined) return problem
    const known = this.#jobs.find((job) => job.unit === unit && job.kind === kind)
    const job = known ?? { unit, kind, broughtBy: [] }
    if (by) job.broughtBy.push(by)
    if (known) return undefined
    this.#jobs.push(job)
    for (const how of BRINGS[kind]) {
      const [link, brought, need] = how
      for (const other of this.#links.of(link, unit)) {
        if (brought === 'restart' && !this.#isUp(other)) continue
        const reason = this.#add(other, brought, { job, how })
        if (reason !== undefined && need === 'needs') return reason
      }
    }
    return undefined
  }

  #neededByOrder(): ReadonlySet<Job> {
    const needed = new Set(this.#jobs.slice(0, 1))
    for (const each of needed) for (const job of this.#jobs) if (neededBy(job).includes(each)) needed.add(job)
    return needed
  }

  #isUp(unit: UnitName): boolean {
    return isUp(this.#units.state(unit))
  }

  #callsOff({ unit, kind }: Job): boolean {
    const old = this.#units.job(unit)
    return old !== undefined && contradict(old, kind)
  }

  #disturbs(job: Job): boolean {
    return this.#callsOff(job) || (job.kind === 'stop' && this.#isUp(job.unit))
  }

  /** Drops a job, and those that cannot do without it. */
  #drop(job: Job): void {
    if (!this.#jobs.includes(job)) return
    this.#jobs = this.#jobs.filter((each) => each !== job)
    for (const other of neededBy(job)) this.#drop(other)
  }

  /** Drops the jobs of units that are as all of these would have them. */
  #dropIdle(): void {
    const isDone = ({ unit, kind }: Job): boolean =>
      kind !== 'restart' && this.#units.state(unit) === (kind === 'stop' ? 'down' : 'active')
    const busy = this.#jobs.filter((job, at) => at === 0 || !isDone(job) || this.#callsOff(job))
    this.#jobs = this.#jobs.filter((job) => busy.some(({ unit }) => unit === job.unit))
  }

  /** Drops the jobs that only dropped ones have brought. */
  #dropOrphans(): void {
    const isOrphan = ({ broughtBy }: Job, at: number): boolean =>
      at > 0 && !broughtBy.some(({ job }) => this.#jobs.includes(job))
    for (let orphan; (orphan = this.#jobs.find(isOrphan));) this.#drop(orphan)
  }

  /** Of jobs that would wait for each other one is left out; systemd takes any. @returns why none can be */
  #breakCircles(): string | undefined {
    const kindOf = (unit: UnitName): JobKind | undefined =>
      this.#jobs.findLast((job) => job.unit === unit)?.kind ?? this.#units.job(unit)
    for (;;) {
      const units = this.#jobs.map(({ unit }) => unit)
      const circle = circleAmong(units, (unit) => waitsFor(unit, this.#links, kindOf))
      if (circle === undefined) return undefined
      const isNeeded = (unit: UnitName): boolean => this.#jobs.some((job) => job.unit === unit && this.#needed.has(job))
      const spare = circle.findLast((unit) => units.includes(unit) && !isNeeded(unit))
      if (spare === undefined) return `Transaction order is cyclic: ${[...circle, circle[0]].join(' waits for ')}.`
      for (const job of this.#jobs) if (job.unit === spare) this.#drop(job)
      this.#dropOrphans()
    }
  }

  /** Where a unit would be both up and down, one of the two jobs is left out. @returns why none can be */
  #settleContradictions(): string | undefined {
    const against = (stop: Job): Job | undefined =>
      this.#jobs.find(({ unit, kind }) => unit === stop.unit && kind !== 'stop')
    for (let stop; (stop = this.#jobs.find((job) => job.kind === 'stop' && against(job)));) {
      const start = against(stop) as Job // it was just found
      const isAskedFor = stop.broughtBy.some(({ job, how }) => how[0] === 'conflicts' && this.#jobs.includes(job))
      const spare = (isAskedFor ? [start, stop] : [stop, start]).find((job) => !this.#needed.has(job))
      if (!spare) return `Transaction contains conflicting jobs 'stop' and '${start.kind}' for ${stop.unit}.`
      this.#drop(spare)
      this.#dropOrphans()
    }
    return undefined
  }
}

const neededBy = ({ broughtBy }: Job): readonly Job[] =>
  broughtBy.flatMap(({ job, how }) => (how[2] === 'needs' ? job : []))
