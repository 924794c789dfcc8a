// Lost machines: their session has ended, though they did not leave. Such a machine may be dead or cut off. Or it is well,
// and etcd ended a lease that was being kept alive: an etcd leader can do so that stalled and has not noticed that it was
// replaced. Nobody can tell which. So the machine keeps its units and claims for a lease's lifetime: by then it has killed
// its units (agent/fence.ts), or has registered again and carries on. Only after that does the engine delete its claims,
// and other machines may run its units.

import type { MachineId } from '../../history/event.ts'
import type { Mailbox } from '../../runtime/mailbox.ts'
import { now, type Program, receive, sleepUntil } from '../../runtime/operation.ts'
import { type Compare, type LeaseId, txn } from '../../store/contract.ts'
import { claimsOf } from '../placement/claims-of.ts'
import { interestIn } from '../registry/interest.ts'
import { jobKey, lastPresenceKey, LEADER_KEY, presenceKey } from '../registry/keys.ts'
import { readKeys } from '../registry/read-keys.ts'
import type { Snapshot } from '../snapshot.ts'
import type { EngineParts } from './leadership.ts'
import type { EngineRules } from './rules.ts'
import type { Term } from './term.ts'

/** A lost machine, as this engine saw it first. */
interface Absence {
  /** The mod revision of the machine's key `last`: a higher one means that it was back. 0: there is no such key. */
  readonly said: number
  /** When it is given up, in milliseconds since the run began. */
  readonly until: number
  /** Its last session, as the cache showed it then. None: it had signed off. */
  readonly session: LeaseId | undefined
}

/** The most claims that are freed at once: each takes a compare and an operation, and etcd allows 128. */
const MOST_CLAIMS = 120

export const MACHINES = interestIn((before, after) => before.machines !== after.machines)

/** Machines that are lost, and machines that are not registered at all but still hold a claim. */
function lostIn({ machines, claims }: Snapshot): readonly MachineId[] {
  const lost = [...machines.values()].flatMap(({ id, lost }) => (lost ? [id] : []))
  const strays = [...new Set(claims.values())].filter((id) => !machines.has(id))
  return [...lost, ...strays].toSorted()
}

/** Gives up machines whose time is over, for as long as the engine leads. It never returns. */
export function* giveUpLost(
  { cache, config }: EngineParts,
  rules: EngineRules,
  changed: Mailbox<'changed'>,
  term: Pick<Term, 'createRevision' | 'worksFrom'>,
): Program<never> {
  const { engineIntervalMs } = config.tuning
  const absences = new Map<MachineId, Absence>()
  yield* sleepUntil(term.worksFrom)
  for (;;) {
    const { snapshot } = cache
    const lost = snapshot === undefined ? [] : lostIn(snapshot)
    for (const id of absences.keys()) if (!lost.includes(id)) absences.delete(id)
    let waitMs = Infinity
    for (const id of lost) {
      let absence = absences.get(id)
      if (snapshot && absence && absence.until <= (yield* now()) && (yield* giveUp(id, absence, snapshot, term)))
        continue
      // if it signed off or was back, its time begins anew at once, and not when the old one is over
      const session = snapshot?.machines.get(id)?.session
      if (absence === undefined || absence.session !== session || absence.until <= (yield* now())) {
        const found = yield* absenceOf(id, rules.keepsForMs(config))
        absence = found && { ...(found.said === absence?.said ? absence : found), session }
        if (absence === undefined) absences.delete(id)
        else absences.set(id, absence)
      }
      const leftMs = (absence?.until ?? 0) - (yield* now())
      waitMs = Math.min(waitMs, leftMs > 0 ? leftMs : engineIntervalMs)
    }
    yield* receive(changed, waitMs)
  }
}

/** Undefined: the machine is present, or the store did not answer. */
function* absenceOf(machine: MachineId, keepsForMs: number): Program<Omit<Absence, 'session'> | undefined> {
  const read = yield* readKeys(presenceKey(machine), lastPresenceKey(machine))
  if (read.kind !== 'ok') return undefined
  const [there, last] = read.value
  if (there !== undefined) return undefined
  return { said: last?.modRevision ?? 0, until: (yield* now()) + keepsForMs }
}

/** Deletes the machine's claims, and at last its key `last`. False: not everything was done. */
function* giveUp(
  machine: MachineId,
  { said }: Absence,
  snapshot: Snapshot,
  term: Pick<Term, 'createRevision'>,
): Program<boolean> {
  const key = lastPresenceKey(machine)
  const guards: readonly Compare[] = [
    { key: LEADER_KEY, target: 'create-revision', relation: '=', operand: term.createRevision },
    { key: presenceKey(machine), target: 'create-revision', relation: '=', operand: 0 },
    { key, target: 'mod-revision', relation: '=', operand: said },
  ]
  const claims = claimsOf(snapshot, machine).map((name) => jobKey(name, 'job-state'))
  for (let at = 0; at === 0 || at < claims.length; at += MOST_CLAIMS) {
    const some = claims.slice(at, at + MOST_CLAIMS)
    const isLast = at + MOST_CLAIMS >= claims.length
    const freed = yield* txn({
      compares: [
        ...guards,
        ...some.map((claim): Compare => ({ key: claim, target: 'value', relation: '=', operand: machine })),
      ],
      then: [...some, ...(isLast ? [key] : [])].map((each) => ({ kind: 'delete', key: each })),
      otherwise: [],
    })
    if (freed.kind !== 'ok' || !freed.value.succeeded) return false
  }
  return true
}
