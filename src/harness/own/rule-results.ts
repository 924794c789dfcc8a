// Rules of one's own, held to what their callers need of them. Otherwise these would stumble in our source, or go on and record what
// is not so.

import type { EngineRules as FleetEngineRules } from '../../fleet/engine/rules.ts'
import type { Planner } from '../../fleet/placement/planner.ts'
import {
  fieldOf,
  fields,
  is,
  listOf,
  isProgram,
  oneOf,
  type Shape,
  tagOf,
  TEXT,
  wrong,
  wrongAmong,
} from '../../runtime/shapes.ts'
import { COMPARES } from '../../store/checked-calls.ts'
import type { EngineRules } from '../../updates/engine/config.ts'
import type { ServerRules } from '../../updates/server/rules.ts'
import { returned } from './failures.ts'

/** Where any value means something. A generator's body would never run. */
const called = (expected: string): Shape =>
  is(`${expected}: a rule is written without a star`, (value) => !isProgram(value))

const YES_OR_NO = called('true or false')

const REFUSAL = fields(
  { says: TEXT, code: is('an error code, such as 10', (code) => Number.isSafeInteger(code) && Number(code) >= 0) },
  "{ kind: 'ok' } or { kind: 'refused', code, says }",
)

const INSTANCE = fields({ machine: TEXT, track: TEXT, version: TEXT, status: TEXT }, 'what is known of the machine')
const ACTIVITY = fields({ kind: TEXT }, '{ kind, version } or undefined')
const KNOWN = {
  instance: INSTANCE,
  activity: (value: unknown) => (value === undefined ? undefined : ACTIVITY(value)),
}
const REGISTERED = fields(KNOWN, "{ kind: 'registered', instance } or { kind: 'refused', why }")

const DECISION = fields({ kind: oneOf('grant', 'again', 'no-update', 'denied'), instance: INSTANCE })
const GRANT = fields({ package: fields({ version: TEXT }, 'a release of the catalogue') })
const DENIAL = fields({ reason: TEXT })
const BY_KIND = new Map<unknown, Shape>([
  ['grant', GRANT],
  ['again', GRANT],
  ['denied', DENIAL],
])

/** Not as a text, which would be joined to the time and not added. `Infinity` is for ever. */
const MILLISECONDS = is('a number of milliseconds', (value) => typeof value === 'number' && !Number.isNaN(value))

/** It goes into the history as it is. */
const REASONS: Shape = (value) =>
  tagOf(value) === 'Object'
    ? wrongAmong(value as object, TEXT)
    : wrong(value, "a text for each machine, as { m0: 'no room' }")

const GUARDS = fields({ guards: COMPARES })

type Rule = keyof EngineRules | keyof ServerRules | keyof FleetEngineRules
type Check = (value: unknown, given: readonly unknown[]) => ReturnType<Shape>

/** `resumes` is no function, and `planner` has `checkedPlanner`. */
const RESULTS: Readonly<Record<Exclude<Rule, 'resumes' | 'planner'>, Check>> = {
  verdict: (value) => (fieldOf(value, 'kind') === 'ok' ? undefined : REFUSAL(value)),
  target: oneOf('a', 'b'),
  // nothing is a no; of a release that was never tried it is rather a `return` that is missing
  mayInstall: (value, [version, failed]) =>
    value === undefined && !(failed as readonly unknown[]).includes(version)
      ? wrong(value, 'true or false')
      : YES_OR_NO(value),
  replaces: YES_OR_NO,
  decide: (value) => DECISION(value) ?? BY_KIND.get(fieldOf(value, 'kind'))?.(value),
  checkedIn: (value) => (fieldOf(value, 'kind') === 'refused' ? undefined : REGISTERED(value)),
  registerEvent: fields(KNOWN),
  rolloutAfter: called("'goes-on', 'finished' or 'failed'"),
  whyNot: REASONS,
  guarded: (guards) => (Array.isArray(guards) ? GUARDS({ guards }) : wrong(guards, 'a list of compares, as a txn has')),
  mayLead: YES_OR_NO,
  leaseSeconds: is('a number of seconds', Number.isFinite),
  keepsForMs: MILLISECONDS,
  staleMs: MILLISECONDS,
}

/** The same rules, which throw where they return something else. The reference's are left as they are. */
export function checkedRules<Rules extends object>(rules: Rules, known: Rules): Rules {
  if (rules === known) return rules
  const all = Object.entries(known).map(([name, reference]) => {
    const rule = fieldOf(rules, name)
    if (typeof rule !== 'function' || rule === reference) return [name, rule]
    const check = (RESULTS as Partial<Record<string, Check>>)[name]
    return [
      name,
      (...given: unknown[]) => returned(name, (value) => check?.(value, given), Reflect.apply(rule, rules, given)),
    ]
  })
  return Object.fromEntries(all) as Rules
}

const PLANNER = is('{ decide(snapshot) }', (value) => typeof fieldOf(value, 'decide') === 'function')
const PLACEMENT = fields(
  {
    commands: listOf(fields({ kind: oneOf('schedule', 'unschedule'), unit: TEXT, machine: TEXT, why: TEXT })),
    waiting: listOf(TEXT),
  },
  '{ commands, waiting }',
)

/** The same for what decides where fleet's units go. */
export function checkedPlanner(planner: Pick<Planner, 'decide'>): Pick<Planner, 'decide'> {
  returned('planner', PLANNER, planner)
  return { decide: (snapshot) => returned('decide', PLACEMENT, planner.decide(snapshot)) }
}
