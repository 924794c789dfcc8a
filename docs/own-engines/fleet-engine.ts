// A fleet engine to begin with. It leads on the lease of its machine's session, and fences its own late writes with a token.
//
//   npx seatrial hunt --platform ./fleet-engine.ts --fleet always

import { FLEET_ENGINE_RULES, now, range, receive, record, reference, registry, sleep, txn } from 'seatrial'
import type { Compare, FleetParts, Placement, Platform, Program, Snapshot, Txn } from 'seatrial'

const { encodeLeader, ENGINE_VERSION, jobKey, lastPresenceKey, LEADER_KEY, presenceKey } = registry
const TOKEN_KEY = '/my-engine/token'

/** Revision 0: there is no such key. */
const writtenAt = (key: string, operand: number): Compare => ({ key, target: 'mod-revision', relation: '=', operand })
const holds = (key: string, operand: string): Compare => ({ key, target: 'value', relation: '=', operand })

/** Those whose session has ended, and those that have left a claim behind. */
const lostIn = ({ machines, claims }: Snapshot): readonly string[] =>
  [...new Set([...machines.keys(), ...claims.values()])].filter((id) => !machines.has(id) || machines.get(id)?.lost)

class Engine {
  readonly parts: FleetParts
  readonly planner = FLEET_ENGINE_RULES.planner()
  /** Since when a machine is known to be lost, and the revision of its last word: another one means that it was back. */
  readonly lost = new Map<string, { readonly since: number; readonly said: number }>()
  /** The revision of this engine's last write. Undefined: an earlier one may still be on its way. */
  token: number | undefined

  constructor(parts: FleetParts) {
    this.parts = parts
  }

  *run(): Program<void> {
    const { config, cache, session } = this.parts
    if (!config.engine) return yield* sleep(Infinity)
    const changed = cache.subscribe()
    for (;;) {
      yield* receive(changed, config.tuning.engineIntervalMs)
      const { snapshot } = cache
      if (snapshot === undefined || session.lease === undefined) continue
      if (snapshot.leader === undefined) yield* this.campaign(session.lease)
      else if (snapshot.leader.machine === config.machine) yield* this.lead(snapshot, snapshot.leader.createRevision)
    }
  }

  *campaign(lease: string): Program<void> {
    const { machine } = this.parts.config
    const value = encodeLeader({ machine, version: ENGINE_VERSION })
    const won = yield* txn({
      compares: [writtenAt(LEADER_KEY, 0)],
      then: [{ kind: 'put', key: LEADER_KEY, value, lease }],
      otherwise: [],
    })
    if (won.kind !== 'ok' || !won.value.succeeded) return
    yield* record({ kind: 'engine.leads', machine, revision: won.value.revision })
  }

  /** @param term the revision at which it took the lead */
  *lead(cached: Snapshot, term: number): Program<void> {
    if (this.token === undefined && !(yield* this.write(term, [], []))) return
    if (lostIn(cached).length === 0 && this.planner.decide(cached).commands.length === 0) return
    // the cache may lack even this engine's own writes
    const fresh = yield* this.parts.cache.fresh()
    if (fresh.kind !== 'ok') return
    for (const command of this.planner.decide(fresh.value).commands) {
      if (!(yield* this.carryOut(term, command, fresh.value))) return
    }
    for (const machine of lostIn(fresh.value)) if (!(yield* this.giveUp(term, machine, fresh.value))) return
  }

  *carryOut(term: number, command: Placement['commands'][number], { jobs, machines }: Snapshot): Program<boolean> {
    const { kind, unit, machine, why } = command
    const { revision, targetState } = jobs.get(unit)!
    const stillSo = [
      writtenAt(jobKey(unit, 'object'), revision),
      ...(targetState === undefined ? [] : [holds(jobKey(unit, 'target-state'), targetState)]),
      ...(machines.has(machine) ? [] : [writtenAt(lastPresenceKey(machine), 0)]),
    ]
    const key = jobKey(unit, 'target')
    const change: Txn['then'][number] =
      kind === 'schedule' ? { kind: 'put', key, value: machine } : { kind: 'delete', key }
    if (!(yield* this.write(term, stillSo, [change]))) return false
    yield* record({
      kind: kind === 'schedule' ? 'unit.placed' : 'unit.displaced',
      unit,
      machine,
      why,
      revision: this.token,
    })
    return true
  }

  /** After the lifetime of a session a lost machine has killed its units, and others may have its claims. False: a call went wrong. */
  *giveUp(term: number, machine: string, { claims }: Snapshot): Program<boolean> {
    const last = lastPresenceKey(machine)
    const read = yield* range({ key: last })
    const session = yield* range({ key: presenceKey(machine) })
    if (read.kind !== 'ok' || session.kind !== 'ok') return false
    if (session.value.kvs.length > 0) return true
    const [said, at] = [read.value.kvs[0]?.modRevision ?? 0, yield* now()]
    if (this.lost.get(machine)?.said !== said) this.lost.set(machine, { since: at, said })
    if (at < this.lost.get(machine)!.since + 1000 * this.parts.config.tuning.ttlSeconds) return true
    const held = [...claims].flatMap(([unit, holder]) => (holder === machine ? [jobKey(unit, 'job-state')] : []))
    return yield* this.write(
      term,
      [writtenAt(presenceKey(machine), 0), writtenAt(last, said), ...held.map((key) => holds(key, machine))],
      [...held, last].map((key) => ({ kind: 'delete', key })),
    )
  }

  /** Each write makes all earlier ones void that have not arrived yet. */
  *write(term: number, guards: readonly Compare[], changes: Txn['then']): Program<boolean> {
    const inTurn = this.token === undefined ? [] : [writtenAt(TOKEN_KEY, this.token)]
    const written = yield* txn({
      compares: [writtenAt(LEADER_KEY, term), ...inTurn, ...guards],
      then: [{ kind: 'put', key: TOKEN_KEY, value: '' }, ...changes],
      otherwise: [],
    })
    this.token = written.kind === 'ok' && written.value.succeeded ? written.value.revision : undefined
    return this.token !== undefined
  }
}

const platform: Platform = {
  ...reference,
  name: 'my fleet engine',
  fleet: { ...reference.fleet, engine: (parts) => new Engine(parts).run() },
}
export default platform
