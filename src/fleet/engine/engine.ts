// The engine: start here. One of the cluster's engines leads and places the units on machines. It decides on one snapshot
// of the registry (placement/), and every write of it holds only while it leads.
//
//   leadership.ts  becomes leader, leads, yields       execute.ts     what was decided, as guarded writes
//   campaign.ts    one attempt to become leader        complaints.ts  units that no machine can take
//   term.ts        one time as leader                  lost-machines.ts  who is gone for good, and when
//   rules.ts       what a variant may decide in another way

import { Mailbox } from '../../runtime/mailbox.ts'
import { firstOf, type Program, receive, sleepUntil } from '../../runtime/operation.ts'
import type { Planner } from '../placement/planner.ts'
import { interestIn } from '../registry/interest.ts'
import type { Snapshot } from '../snapshot.ts'
import { UnplaceableUnits } from './complaints.ts'
import { execute } from './execute.ts'
import { giveUpLost, MACHINES } from './lost-machines.ts'
import { awaitLead, type EngineParts, lead, type Notifications } from './leadership.ts'
import { ENGINE_RULES, type EngineRules } from './rules.ts'
import { withoutUnreadableMachines } from './unknown-machines.ts'
import { type Term, whyOver } from './term.ts'

/** What an engine remembers from one term to the next. */
interface EngineMemory {
  readonly planner: Pick<Planner, 'decide'>
  readonly complaints: UnplaceableUnits
}

/** A machine's engine. It never returns, not even where it may not lead. */
export function* fleetEngine(parts: EngineParts, rules: EngineRules = ENGINE_RULES): Program<void> {
  if (!parts.config.engine) {
    yield* receive(new Mailbox<never>())
    return
  }
  const notifications: Notifications = {
    any: parts.cache.subscribe(),
    lead: parts.cache.subscribe(new Mailbox(), LEAD),
  }
  parts.session.subscribe(notifications.lead)
  const machines = parts.cache.subscribe(new Mailbox(), MACHINES)
  const memory: EngineMemory = { planner: rules.planner(), complaints: new UnplaceableUnits() }
  for (;;) {
    const term = yield* awaitLead(parts, rules, notifications)
    yield* lead(parts, notifications, term, () =>
      whicheverEnds(work(parts, rules, notifications.any, term, memory), giveUpLost(parts, rules, machines, term)),
    )
  }
}

function* whicheverEnds(over: Program<string>, lost: Program<string>): Program<string> {
  return (yield* firstOf({ over, lost })).value
}

const LEAD = interestIn(
  (before, after) => before.leader !== after.leader || before.engineVersion !== after.engineVersion,
)

/**
 * Makes a pass whenever the registry has changed; returns why the term is over. The first pass of a term, and the one
 * after a pass that did not come through, go by a fresh snapshot: not by one of before the term, in which writes of the
 * last leader may be missing.
 */
function* work(
  { cache, config }: EngineParts,
  rules: EngineRules,
  changed: Mailbox<'changed'>,
  term: Term,
  { planner, complaints }: EngineMemory,
): Program<string> {
  yield* sleepUntil(term.worksFrom)
  let settled: Snapshot | undefined // the last one that left nothing to do
  let written = 0
  for (;;) {
    const snapshot: Snapshot | undefined = settled === undefined ? yield* fresh(cache) : cache.snapshot
    if (snapshot !== undefined && snapshot !== settled && snapshot.revision >= written) {
      const why = whyOver(snapshot, term)
      if (why !== undefined) return why
      const decision = planner.decide(snapshot)
      const commands = withoutUnreadableMachines(decision.commands, snapshot)
      const { whole, revision, over } = yield* execute(commands, snapshot, term, rules)
      if (over !== undefined) return over
      if (whole) yield* complaints.update(decision, snapshot, rules)
      settled = whole ? snapshot : undefined
      written = revision
    }
    yield* receive(changed, settled === undefined ? config.tuning.engineIntervalMs : Infinity)
  }
}

function* fresh(cache: EngineParts['cache']): Program<Snapshot | undefined> {
  const read = yield* cache.fresh()
  return read.kind === 'ok' ? read.value : undefined
}
