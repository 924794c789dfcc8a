// Carries out what was decided: each command a guarded write, several of them in one transaction where that goes. A
// transaction that is refused as a whole is tried again command by command, to find out which of them it was. Only the units
// that leave one machine stay together: one may have to leave for no other reason than that its peer does.
//
// A refused command is dropped, and with it all that follow for its machine: they were decided on in the belief that it
// would succeed. The next snapshot tells what to do instead.
//
// A write whose outcome is unknown may still be applied seconds later, beside others that were decided on without it. So the
// term ends there: writes are guarded by it, and a late one is refused.

import type { FleetFact, MachineId } from '../../history/event.ts'
import { type Program, record } from '../../runtime/operation.ts'
import { type Compare, type Delete, type Put, txn } from '../../store/contract.ts'
import type { Command } from '../placement/decision.ts'
import { jobKey, lastPresenceKey, presenceKey } from '../registry/keys.ts'
import type { Job, Snapshot } from '../snapshot.ts'
import type { UnitName } from '../unit.ts'
import type { EngineRules } from './rules.ts'
import { isValid, LAPSED, type Term } from './term.ts'

export interface Execution {
  /** Everything was done. */
  readonly whole: boolean
  /** Of the last write; 0: none. */
  readonly revision: number
  /** Why the term is over; absent: it is not. */
  readonly over?: string | undefined
}

/** The most compares, and the most operations, that etcd takes in one transaction. */
const MOST = 128

interface Write {
  readonly command: Command
  readonly compares: readonly Compare[]
}

export function* execute(
  commands: readonly Command[],
  snapshot: Snapshot,
  term: Term,
  rules: EngineRules,
): Program<Execution> {
  const refused = new Set<MachineId>()
  let revision = 0
  for (const batch of batches(commands.flatMap((command) => writeOf(command, snapshot, term, rules)))) {
    const writes = batch.filter(({ command }) => !refused.has(command.machine))
    let ended = yield* attempt(writes, term)
    if (ended.kind === 'done') revision = ended.revision
    if (ended.kind === 'refused') {
      const parts = partsOf(writes)
      for (const part of parts) {
        const [{ command }] = part as [Write] // no part is empty
        if (refused.has(command.machine)) continue
        ended = parts.length === 1 ? ended : yield* attempt(part, term)
        if (ended.kind === 'over') break
        if (ended.kind === 'done') revision = ended.revision
        else refused.add(command.machine)
      }
    }
    if (ended.kind === 'over') return { whole: false, revision, over: ended.why }
  }
  return { whole: refused.size === 0, revision }
}

function writeOf(command: Command, snapshot: Snapshot, term: Term, rules: EngineRules): Write[] {
  const job = snapshot.jobs.get(command.unit)
  return job === undefined
    ? []
    : [{ command, compares: [...rules.guarded(command, job, term), ...stillSo(command, job, snapshot)] }]
}

/**
 * An engine whose member was held up may have heard that a machine left or that a unit is not to run, and not yet that it is
 * back (and perhaps lost again), or is to run again. A unit is taken from its machine only if that is so now.
 */
function stillSo({ kind, unit, machine }: Command, { targetState }: Job, snapshot: Snapshot): readonly Compare[] {
  if (kind !== 'unschedule') return []
  if (!snapshot.machines.has(machine)) {
    const isReadable = (key: string): boolean => snapshot.unreadable.every((each) => each.key !== key)
    return [presenceKey(machine), ...[lastPresenceKey(machine)].filter(isReadable)].map(isAbsent)
  }
  if (targetState !== 'inactive') return []
  return [{ target: 'value', key: jobKey(unit, 'target-state'), relation: '=', operand: targetState }]
}

const isAbsent = (key: string): Compare => ({ target: 'mod-revision', key, relation: '=', operand: 0 })

/** Fills transactions up to etcd's limits. Two writes of one unit go into two of them: they change the same key. */
function* batches(writes: readonly Write[]): Generator<readonly Write[]> {
  let batch: Write[] = []
  let units = new Set<UnitName>()
  let compares = 0
  for (const write of writes) {
    compares += write.compares.length
    if (compares > MOST || batch.length === MOST || units.has(write.command.unit)) {
      yield batch
      batch = []
      units = new Set()
      compares = write.compares.length
    }
    batch.push(write)
    units.add(write.command.unit)
  }
  if (batch.length > 0) yield batch
}

/** What is tried again apart from the rest: all that leave one machine, and each placement. */
const partsOf = (writes: readonly Write[]): readonly (readonly Write[])[] => [
  ...Map.groupBy(writes, ({ command }) => (command.kind === 'unschedule' ? command.machine : command)).values(),
]

type Attempt =
  | { readonly kind: 'done'; readonly revision: number }
  | { readonly kind: 'refused' }
  /** The pass is over, and for this reason the term; undefined: the store could not do it now. */
  | { readonly kind: 'over'; readonly why: string | undefined }

function* attempt(writes: readonly Write[], term: Term): Program<Attempt> {
  if (writes.length === 0) return { kind: 'refused' }
  if (!(yield* isValid(term))) return { kind: 'over', why: LAPSED }
  const written = yield* txn({
    compares: writes.flatMap(({ compares }) => compares),
    then: writes.map(({ command }) => operation(command)),
    otherwise: [],
  })
  if (written.kind === 'fail') return { kind: 'over', why: undefined }
  if (written.kind === 'unknown') return { kind: 'over', why: `a write may still be made: ${written.reason}` }
  if (!written.value.succeeded) return { kind: 'refused' }
  const { revision } = written.value
  for (const { command } of writes) {
    const { unit, machine, why } = command
    const kind = command.kind === 'schedule' ? 'unit.placed' : 'unit.displaced'
    yield* record<FleetFact>({ kind, unit, machine, why, revision })
  }
  return { kind: 'done', revision }
}

function operation({ kind, unit, machine }: Command): Put | Delete {
  const key = jobKey(unit, 'target')
  return kind === 'schedule' ? { kind: 'put', key, value: machine } : { kind: 'delete', key }
}
