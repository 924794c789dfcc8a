// The update server: answers machines that report and ask. Start here. Its state is in the store and only cached here, so
// any number of servers may answer the same machines, and one that was killed is continued by the next.
//
// Requests that arrive together are one transaction (`group-commit.ts`, `batch.ts`): "if nothing changed since I counted, store this;
// else tell me what there is". So two servers never hand out the same slot, and no answer rests on a stale cache. Counting and
// granting are two steps in nebraska, which can grant too many (backend/pkg/api/updates.go).

import type { RolloutFact } from '../../history/event.ts'
import { now, type Outcome, type Program, random, record, sleep } from '../../runtime/operation.ts'
import { type TxnAnswer, txn } from '../../store/contract.ts'
import { groupOf } from '../rollout/catalogue.ts'
import { Batch, type Decided, type Renamed } from './batch.ts'
import type { CheckInRequest } from './evaluation.ts'
import { encodeInstance } from './instance-codec.ts'
import { isName, type Keys, keysOf } from './keys.ts'
import { GroupCommit } from './group-commit.ts'
import type { Reply } from './reply.ts'
import { SERVER_RULES, type ServerRules } from './rules.ts'
import { isCurrent, loaded, readsOf, type TrackState } from './state.ts'

export class UpdateServer {
  readonly #startsAt: number
  readonly #rules: ServerRules
  /** Both by the key of the track's rollout, as each architecture has a track of the same name. */
  readonly #commits = new Map<string, GroupCommit<CheckInRequest, Reply | Renamed>>()
  /** Cached states. A track is not in it while it is being written, since the outcome is not known. */
  readonly #tracks = new Map<string, TrackState>()
  /** What is stored of a request is not stored again: another one may have taken it over from a leader that was only slow. */
  readonly #stored = new WeakMap<CheckInRequest, Decided>()
  /** Nor does such a leader decide on one that the other has turned away: its machine may have said newer things since. */
  readonly #turnedAway = new WeakMap<CheckInRequest, Decided>()

  /** `startsAt`: the time at which the runner's clock stood at 0, in ms since the epoch. */
  constructor(startsAt: number, rules: ServerRules = SERVER_RULES) {
    this.#startsAt = startsAt
    this.#rules = rules
  }

  /** Takes in what a machine reports, then decides what it gets. `update` is answered only once the grant is stored. */
  *checkIn(request: CheckInRequest): Program<Reply> {
    const { machine, track, architecture } = request
    if (!isName(machine)) return { kind: 'denied', reason: 'error-instanceRegistrationFailed' }
    if (!isName(track)) return { kind: 'denied', reason: 'error-unknownApplicationOrGroup' }
    this.#turnedAway.delete(request)
    const reply = yield* this.#commitOf(keysOf(architecture), track).submit(request)
    if (reply.kind === 'unavailable') this.#turnedAway.set(request, { request, reply })
    return reply.kind === 'renamed' ? yield* this.checkIn({ ...request, track: reply.track }) : reply
  }

  #commitOf(keys: Keys, track: string): GroupCommit<CheckInRequest, Reply | Renamed> {
    const name = keys.rollout(track)
    const known = this.#commits.get(name)
    if (known) return known
    if (this.#commits.size >= MAX_COMMITS) {
      this.#commits.clear() // requests that wait in one of them are still answered
      this.#tracks.clear()
    }
    const commit = new GroupCommit<CheckInRequest, Reply | Renamed>({
      answerAll: (requests) => this.#answerAll(keys, track, requests),
      keyOf: ({ machine }) => machine,
      // reports come first: a failure may stop the rollout, and then no request of the same batch may be granted an update
      priorityOf: ({ wantsUpdate }) => (wantsUpdate ? 1 : 0),
      maxBatch: MAX_BATCH,
    })
    this.#commits.set(name, commit)
    return commit
  }

  *#answerAll(keys: Keys, track: string, requests: readonly CheckInRequest[]): Program<readonly (Reply | Renamed)[]> {
    const name = keys.rollout(track)
    const unavailable = (why: string): readonly Reply[] => requests.map(() => ({ kind: 'unavailable', why }))
    /** Decisions of transactions whose outcome is unknown. */
    const lost: Decided[] = []
    let why = 'the group changed meanwhile'
    for (let tries = 1; tries <= TRIES; tries++) {
      const at = this.#startsAt + (yield* now())
      const state = this.#tracks.get(name)
      if (state === undefined) {
        const problem = yield* this.#load(keys, track, at)
        if (problem !== undefined) return unavailable(problem)
        continue
      }
      this.#tracks.delete(name)
      const batch = new Batch(state, at, this.#rules)
      const before = requests.map((request) => this.#stored.get(request) ?? storedBefore(state, request, lost))
      const decided = requests.map(
        (request, index) => before[index] ?? this.#turnedAway.get(request) ?? batch.decide(request),
      )
      const outcome: Outcome<TxnAnswer> = yield* txn({
        compares: isCurrent(track, state),
        then: batch.writes,
        otherwise: readsOf(keys, track),
      })
      if (outcome.kind === 'fail' && lost.length === 0) return unavailable(outcome.reason)
      if (outcome.kind !== 'ok') {
        why = outcome.reason
        if (outcome.kind === 'unknown') lost.push(...decided.filter(({ document }) => document !== undefined))
      } else if (!outcome.value.succeeded) {
        const problem = this.#keep(keys, track, outcome.value, at)
        if (problem !== undefined) return unavailable(problem)
      } else {
        const { revision } = outcome.value
        this.#tracks.set(name, batch.stored(revision))
        for (const [index, each] of decided.entries()) {
          if (this.#stored.has(each.request) || each === this.#turnedAway.get(each.request)) continue
          this.#stored.set(each.request, each)
          yield* this.#tell(each, before[index] === undefined ? revision : state.rolloutRevision)
        }
        return decided.map(({ reply }) => reply)
      }
      yield* sleep(yield* random(PAUSE_MS * tries))
    }
    return unavailable(why)
  }

  *#load(keys: Keys, track: string, at: number): Program<string | undefined> {
    const read = yield* txn({ compares: [], then: readsOf(keys, track), otherwise: [] })
    return read.kind === 'ok' ? this.#keep(keys, track, read.value, at) : read.reason
  }

  /** Keeps what was read. Answers with what is wrong with it. */
  #keep(keys: Keys, track: string, read: TxnAnswer, at: number): string | undefined {
    const result = loaded(keys, track, read, at)
    if (result.kind === 'corrupt') return result.why
    this.#tracks.set(keys.rollout(track), result.state)
    return undefined
  }

  *#tell({ request: { machine, track }, evaluation }: Decided, revision: number): Program<void> {
    for (const fact of evaluation?.facts ?? []) yield* record<RolloutFact>(fact)
    const decision = evaluation?.decision
    if (decision?.kind !== 'grant') return
    const { version } = decision.package
    yield* record<RolloutFact>({ kind: 'rollout.granted', machine, track, version, revision })
  }
}

const TRIES = 12
const PAUSE_MS = 10

/** etcd takes 128 operations in a transaction (--max-txn-ops), and a machine's update is four of them at most. */
const MAX_BATCH = 24

/** Bounded, since a client can name any track, whether it exists or not. */
const MAX_COMMITS = 1_000

/** The answer to a request whose transaction was stored after all, though its answer got lost. */
function storedBefore(
  { keys, instances, catalogue }: TrackState,
  request: CheckInRequest,
  lost: readonly Decided[],
): Decided | undefined {
  if (lost.length === 0) return undefined
  const known = instances.get(keys.instance(request.track, request.machine))
  if (known === undefined) return undefined
  const document = encodeInstance(known)
  const isStopped = groupOf(catalogue, request.track)?.policy.updatesEnabled === false
  // A check that only stops the group leaves the machine's document as it was, stored or not.
  return lost.find((each) => each.request === request && each.document === document && (isStopped || !stops(each)))
}

function stops({ evaluation }: Decided): boolean {
  return evaluation?.facts.some(({ kind }) => kind === 'rollout.stopped') ?? false
}
