// The fleet daemon of a machine, and what outlives its crashes. One daemon is all of fleet on a machine: it keeps a session
// and a cache of the registry, runs an agent and an engine that may lead, and serves the API.

import { Mailbox } from '../runtime/mailbox.ts'
import type { FleetFact } from '../history/event.ts'
import { cancel, now, type Program, receive, record, spawn } from '../runtime/operation.ts'
import type { Task } from '../runtime/task.ts'
import { type Incoming, type Json, respond, serve } from '../runtime/wire.ts'
import { fleetAgent } from './agent/agent.ts'
import { clusterReadiness } from './agent/back-again.ts'
import { drain } from './agent/drain.ts'
import { answerApi, type ApiParts } from './api/api.ts'
import type { ApiReply, ApiRequest } from './api/message.ts'
import type { FleetConfig } from './config.ts'
import type { FleetParts } from './daemon.ts'
import { fleetEngine } from './engine/engine.ts'
import { checkedManager } from './manager/checked-manager.ts'
import { slowManager } from './manager/slow-manager.ts'
import type { OpenManager, UnitManager } from './manager/manager.ts'
import type { RegistryCache } from './registry/cache.ts'
import { openRegistryCache } from './registry/registry-cache.ts'
import { openSession } from './session/lease-session.ts'
import type { Session, SessionMemory } from './session/session.ts'

/** The name under which every machine serves fleet's API over the wire. */
export const FLEET_SERVICE = 'fleet'

/** systemd gives a start as long, unless its file says otherwise (DefaultTimeoutStartSec). */
export const ANSWERS_WITHIN_MS = 90_000

/** What a variant may replace. */
export interface FleetPieces {
  readonly openCache: (config: FleetConfig) => RegistryCache
  readonly openSession: (config: FleetConfig, memory: SessionMemory) => Session
  readonly engine: (parts: FleetParts) => Program<void>
  readonly agent: (parts: FleetParts) => Program<void>
  readonly answerApi: (request: ApiRequest, parts: ApiParts) => Program<ApiReply>
}

export const FLEET: FleetPieces = {
  openCache: openRegistryCache,
  openSession,
  engine: (parts) => fleetEngine(parts),
  agent: (parts) => fleetAgent(parts),
  answerApi: (request, parts) => answerApi(request, parts),
}

/** What one boot keeps while its daemon crashes and is started again: the unit manager, and the session's memory. */
export class FleetHandle {
  readonly manager
  readonly #handedOut: UnitManager
  readonly #config: FleetConfig
  readonly #pieces: FleetPieces
  readonly #memory: SessionMemory = { lease: undefined }
  #parts: FleetParts | undefined
  #agent: Task<void> | undefined
  #leaving = false
  /** Since when everything runs, and something does not answer yet. Undefined: that is not so. */
  #silentSince: number | undefined

  constructor(config: FleetConfig, pieces: FleetPieces, openManager: OpenManager) {
    this.#config = config
    this.#pieces = pieces
    this.manager = openManager({ stopTimeoutMs: config.tuning.stopTimeoutMs, machine: config.machine })
    const { orderMs } = config.tuning
    if (orderMs !== undefined) this.#handedOut = slowManager(checkedManager(this.manager), orderMs)
    // the compiler has checked the calls of our own agent
    else this.#handedOut = pieces.agent === FLEET.agent ? this.manager : checkedManager(this.manager)
  }

  /** Runs until it is cancelled. */
  *daemon(): Program<void> {
    const { openCache, openSession: open, engine, agent } = this.#pieces
    const config = this.#config
    const parts = { config, cache: openCache(config), session: open(config, this.#memory), manager: this.#handedOut }
    this.#parts = parts
    yield* record<FleetFact>({ kind: 'fleet.started', machine: config.machine })
    yield* spawn('registry', parts.cache.run())
    yield* spawn('session', parts.session.run())
    yield* spawn('engine', engine(parts))
    this.#agent = yield* spawn('agent', agent(parts))
    yield* this.#api(parts)
  }

  /**
   * Everything that is to run, here and elsewhere, runs and answers, or has been tried: the cluster can spare another machine.
   * @param answersWithinMs for so long it waits for answers at most, once everything runs: an app that is broken must not
   * hold up the others for ever
   */
  *isReady(answersWithinMs: number = ANSWERS_WITHIN_MS): Program<boolean> {
    // a unit that was stopped for a shutdown would look as if it had had its turn
    const readiness = this.#parts === undefined || this.#leaving ? 'away' : yield* clusterReadiness(this.#parts)
    if (readiness !== 'silent') {
      this.#silentSince = undefined
      return readiness === 'back'
    }
    const time = yield* now()
    this.#silentSince ??= time
    return time - this.#silentSince >= answersWithinMs
  }

  /** Stops all units, for `drainMs` at most, and leaves the cluster. */
  *shutDown(): Program<void> {
    this.#leaving = true
    if (this.#agent) yield* cancel(this.#agent) // it would start again what is stopped; the engine yields by itself
    if (this.#parts) yield* drain(this.#parts)
  }

  *#api(parts: FleetParts): Program<void> {
    const requests = new Mailbox<Incoming>()
    yield* serve(FLEET_SERVICE, requests)
    const serving = { ...parts, available: () => parts.session.lease !== undefined && !this.#leaving }
    for (;;) {
      const received = yield* receive(requests)
      if (received.kind === 'message') yield* spawn('api', this.#answered(received.message, serving))
    }
  }

  *#answered(incoming: Incoming, serving: ApiParts): Program<void> {
    const request = incoming.body as unknown as ApiRequest // only worlds send this
    const { status, body } = yield* this.#pieces.answerApi(request, serving)
    yield* respond(incoming, { status, ...(body !== undefined && { body }) } as Json)
  }
}
