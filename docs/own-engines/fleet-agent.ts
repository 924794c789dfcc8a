// A fleet agent to begin with. Each pass looks at all units, and waits for nothing: calls to the store go on beside it.
//
//   npx seatrial hunt --platform ./fleet-agent.ts --fleet always

import { agent, Mailbox, now, receive, record, reference, send, sleep, spawn } from 'seatrial'
import type { Claim, Desired, DesiredUnit, FleetParts, ManagedUnit, Platform, Program, Snapshot, Unit } from 'seatrial'

const isUp = ({ state }: ManagedUnit): boolean => state.active === 'active' || state.active === 'activating'
const isAtRest = ({ alive, state }: ManagedUnit): boolean => !alive && ['inactive', 'failed'].includes(state.active)
const isGlobal = (here: ManagedUnit): boolean => agent.unitOf(here).requirements.global
const namesOf = (units: readonly ManagedUnit[]): Set<string> => new Set(units.map(({ name }) => name))

class Agent {
  readonly parts: FleetParts
  readonly wake = new Mailbox<'changed'>()
  readonly publish = new Mailbox<'changed'>()
  readonly claims = new Map<string, Claim>()
  /** Units about whose claim the store is being asked. */
  readonly asking = new Set<string>()
  /** They have had their turn, and are not started again when they end. */
  readonly started = new Set<string>()
  readonly notBefore = new Map<string, number>()
  hasSession = false
  /** The files that systemd has read. */
  read = ''

  constructor(parts: FleetParts) {
    this.parts = parts
  }

  *run(): Program<void> {
    const { cache, session, manager, config } = this.parts
    cache.subscribe(this.wake)
    manager.subscribe(this.wake)
    session.subscribe(this.wake, config.tuning.fenceMs)
    yield* spawn(
      'states',
      agent.publishStates(this.parts, (name) => this.started.has(name), this.publish),
    )
    for (;;) {
      yield* this.noteSession()
      const { snapshot } = cache
      const wanted = agent.wantedBy(snapshot, config.machine, session.lease)
      if (snapshot && wanted) yield* this.pass(wanted, snapshot)
      else yield* this.fence()
      yield* send(this.publish, 'changed')
      const leftMs = this.hasSession ? this.deadline() - (yield* now()) : Infinity
      yield* receive(this.wake, Math.min(config.tuning.agentIntervalMs, leftMs))
    }
  }

  /** Soon after it, other machines may get this one's claims. */
  deadline(): number {
    return this.parts.session.validUntil - this.parts.config.tuning.fenceMs
  }

  *noteSession(): Program<void> {
    const had = this.hasSession
    this.hasSession = (yield* now()) < this.deadline()
    if (!had || this.hasSession) return
    const guarded = this.parts.manager.units().filter((here) => !isGlobal(here))
    const units = [...namesOf(guarded.filter(({ alive }) => alive))]
    for (const { name } of guarded) this.started.delete(name)
    this.claims.clear()
    yield* record({ kind: 'fleet.fenced', machine: this.parts.config.machine, units })
  }

  *pass(wanted: Desired, snapshot: Snapshot): Program<void> {
    const { manager, config } = this.parts
    const launched = [...wanted.units.values()].filter(({ targetState }) => targetState === 'launched')
    // systemd starts units for others, also those that are only to be loaded or whose target state cannot be read
    const known = new Map(wanted.units)
    for (const name of wanted.unknown) {
      const job = snapshot.jobs.get(name)
      if (!job?.unit || job.target !== config.machine || !this.here(name)) continue
      // one whose peers have left gets no claim, and nothing may wait for that
      if (agent.hasItsPeers(job.unit, config.machine, snapshot))
        known.set(name, { unit: job.unit, targetState: 'loaded', job })
    }
    const along = ({ unit }: DesiredUnit): DesiredUnit[] =>
      [unit.name, ...agent.startedBy(unit, (name) => known.get(name)?.unit)].flatMap((name) => known.get(name) ?? [])
    const mayRun = new Map(launched.flatMap(along).map((each) => [each.unit.name, each]))
    manager.holdBack?.(new Set([...wanted.units.keys()].filter((name) => !mayRun.has(name))))
    yield* this.putFiles(wanted)
    yield* this.fence()
    for (const [name, { targetState }] of wanted.units) {
      const here = this.here(name)
      if (here && targetState === 'loaded' && (this.started.delete(name) || (isUp(here) && !mayRun.has(name))))
        yield* manager.stop(name)
    }
    for (const each of launched) yield* this.start(each.unit, along(each))
    yield* this.settleClaims(mayRun, wanted, snapshot)
  }

  *putFiles({ units, unknown }: Desired): Program<void> {
    const { manager } = this.parts
    for (const { name, hash } of manager.units()) {
      if (unknown.includes(name) || units.get(name)?.unit.hash === hash || manager.isLeaving?.(name)) continue
      this.started.delete(name)
      yield* manager.unload(name)
    }
    for (const [name, { unit }] of units) {
      if (this.here(name)) continue
      yield* manager.load(name, agent.textOf(unit))
      this.read = ''
    }
    const files = [...namesOf(manager.units())].join()
    if (files !== this.read) yield* manager.reload()
    this.read = files
  }

  /** The manager keeps the deadlines, since the agent may have crashed by then. Only those of the last call move on. */
  *fence(): Program<void> {
    const { manager } = this.parts
    const barred = namesOf(manager.units().filter((here) => isAtRest(here) && !this.mayStart(agent.unitOf(here))))
    const others = manager.units().filter(({ name }) => !barred.has(name))
    yield* manager.allow(barred, () => -Infinity)
    yield* manager.allow(namesOf(others.filter(isGlobal)), () => Infinity)
    if (this.hasSession) yield* manager.allow(namesOf(others.filter((here) => !isGlobal(here))), () => this.deadline())
  }

  *start(unit: Unit, along: readonly DesiredUnit[]): Program<void> {
    const { manager, config } = this.parts
    const { name } = unit
    const [here, at] = [this.here(name), yield* now()]
    if (!here || !this.mayStart(unit) || manager.isStopping?.(name)) return
    if (here.calledOff) this.started.delete(name)
    if (isUp(here)) this.started.add(name)
    if (this.started.has(name) || this.isBusy(here) || at < (this.notBefore.get(name) ?? 0)) return
    if (!along.every((each) => this.mayStart(each.unit))) return
    this.notBefore.set(name, at + config.tuning.agentIntervalMs)
    yield* this.fence()
    const outcome = yield* manager.start(name)
    if (outcome.kind === 'ok') this.started.add(name)
    else
      yield* record({
        kind: 'unit.task-failed',
        unit: name,
        machine: config.machine,
        task: 'start',
        why: outcome.reason,
      })
  }

  mayStart(unit: Unit): boolean {
    const { manager } = this.parts
    const { name, hash, requirements } = unit
    if (this.here(name)?.hash !== hash || manager.isLeaving?.(name)) return false
    if (!requirements.global && !(this.hasSession && this.claims.get(name)?.hash === hash)) return false
    return !manager.units().some((other) => this.isBusy(other) && agent.areInConflict(unit, agent.unitOf(other)))
  }

  *settleClaims(mayRun: Desired['units'], { unknown }: Desired, snapshot: Snapshot): Program<void> {
    const { config, session } = this.parts
    if (!this.hasSession || session.lease === undefined) return
    const mine = [...snapshot.claims].flatMap(([name, holder]) => (holder === config.machine ? [name] : []))
    for (const name of new Set([...mayRun.keys(), ...mine, ...this.claims.keys()])) {
      const [wanted, here] = [mayRun.get(name), this.here(name)]
      if (wanted && !wanted.unit.requirements.global) {
        const { hash } = wanted.unit
        if (here?.hash === hash && this.claims.get(name)?.hash !== hash)
          yield* this.ask(name, this.claim(session.lease, wanted, snapshot))
      } else if ((mine.includes(name) || this.claims.has(name)) && !unknown.includes(name)) {
        if (!here || !this.isBusy(here)) yield* this.ask(name, this.giveBack(session.lease, name))
      }
    }
  }

  *claim(lease: string, wanted: DesiredUnit, snapshot: Snapshot): Program<boolean> {
    const { config, session } = this.parts
    if ((snapshot.claims.get(wanted.unit.name) ?? config.machine) !== config.machine) return false
    const answer = yield* agent.claim({ machine: config.machine, lease }, wanted, snapshot)
    if (answer.kind !== 'held' || session.lease !== lease || !this.hasSession) return false
    this.claims.set(wanted.unit.name, answer.claim)
    return true
  }

  *giveBack(lease: string, name: string): Program<boolean> {
    const held = this.claims.get(name)
    this.claims.delete(name)
    yield* this.fence()
    yield* agent.unclaim({ machine: this.parts.config.machine, lease }, name, held?.hash ?? '', held)
    return false // the cache shows the claim for a while yet
  }

  /** One call at a time for each unit. @param call returns whether the next one may follow at once */
  *ask(name: string, call: Program<boolean>): Program<void> {
    if (this.asking.has(name)) return
    this.asking.add(name)
    yield* spawn('claim', this.asked(name, call))
  }

  *asked(name: string, call: Program<boolean>): Program<void> {
    if (!(yield* call)) yield* sleep(this.parts.config.tuning.agentIntervalMs)
    this.asking.delete(name)
    yield* send(this.wake, 'changed')
  }

  here(name: string): ManagedUnit | undefined {
    return this.parts.manager.units().find((unit) => unit.name === name)
  }

  isBusy(here: ManagedUnit): boolean {
    return !isAtRest(here) || this.parts.manager.isStarting?.(here.name) === true
  }
}

const platform: Platform = {
  ...reference,
  name: 'my fleet agent',
  fleet: { ...reference.fleet, agent: (parts) => new Agent(parts).run() },
}
export default platform
