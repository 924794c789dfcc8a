// The policy of a group of machines changes: whether, when and how fast they are given an update.

import fc from 'fast-check'
import { z } from 'zod'
import { hasUpdates, type Topology } from '../machine/topology.ts'
import type { Tuning } from '../machine/tuning.ts'
import { noUpdateServer } from '../steps/missing.ts'
import { type Policy, policyProblem, SEEDED_POLICY } from '../updates/rollout/policy.ts'
import type { Action } from './action.ts'
import { administered } from './operator.ts'
import { channelSchema, drawnChannel } from './versions.ts'

export interface SetPolicy {
  readonly do: 'set-policy'
  /** Whose; each channel has a group of its own name. */
  readonly track: string
  /** What changes of it. */
  readonly policy: Partial<Policy>
}

/** What a field is for, and its type for editors: `policyProblem` says what is wrong with it. */
const field = (type: 'boolean' | 'integer' | 'string', description: string) => z.unknown().meta({ type, description })

const policySchema = z
  .looseObject({
    updatesEnabled: field('boolean', 'Whether the group gets updates at all'),
    maxUpdatesPerPeriod: field(
      'integer',
      'How many updates may be granted in a period, and how many may be in progress',
    ),
    periodMs: field('integer', 'The period that they are counted in'),
    updateTimeoutMs: field('integer', 'An update in progress for longer has run out of time, and frees its place'),
    safeMode: field('boolean', 'One machine first; and the group is stopped when too many updates run out of time'),
    disableUpdatesOnFailedRollout: field('boolean', 'The group is stopped if the first machine to try a version fails'),
    officeHours: field('boolean', 'Only Monday to Friday from 09:00 to 17:00 in `timeZone`'),
    timeZone: field('string', 'For office hours; at first Europe/Berlin, as with Nebraska; empty: none'),
    requireSignature: field('boolean', 'Its channel refuses releases that are published without a signature'),
  })
  .partial()
  .superRefine((policy, context) => {
    const problem = policyProblem({ ...SEEDED_POLICY, ...policy })
    if (problem !== undefined) context.addIssue({ code: 'custom', message: problem })
  })
  .meta({ additionalProperties: false })
  .transform((policy) => policy as Partial<Policy>) // that it is one was just seen

export const setPolicyAction: Action<SetPolicy> = {
  do: 'set-policy',
  schema: z
    .strictObject({
      do: z.literal('set-policy'),
      track: channelSchema.describe('The group, which has the name of its channel'),
      policy: policySchema.describe('What changes of it, as in Nebraska. Absent fields: as before'),
    })
    .describe('Changes how fast and when a group gets updates'),
  arbitrary: ({ topology, tuning }) =>
    hasUpdates(topology)
      ? fc.record({ do: fc.constant('set-policy' as const), track: tracksOf(topology), policy: policies(tuning) })
      : undefined,
  words: ({ track, policy }) => {
    // in the order in which they are read from a file, or a drawn run would not replay to the byte
    const fields = Object.entries(policySchema.safeParse(policy).data ?? policy).map(
      ([field, value]) => `${field} ${JSON.stringify(value)}`,
    )
    return `set the policy of ${track}: ${fields.join(', ') || 'nothing'}`
  },
  notApplicable: (_, topology) => noUpdateServer(topology),
  rare: true,
  refersTo: { track: 'channel' },
  simpler: (step) => [...fewerFields(step), ...rounderLimits(step)],
  apply: ({ track, policy }, { tuning }) => administered('policy', { track, policy: { ...policy } }, tuning),
}

/** Mostly one that machines follow. */
const tracksOf = ({ machines }: Topology): fc.Arbitrary<string> =>
  fc.oneof(
    { weight: 5, arbitrary: fc.constantFrom(...machines.flatMap(({ channel }) => channel ?? [])) },
    { weight: 1, arbitrary: drawnChannel },
  )

function fewerFields({ policy, ...step }: SetPolicy): readonly SetPolicy[] {
  const fields = Object.entries(policy)
  if (fields.length === 1) return []
  return fields.map((dropped) => ({ ...step, policy: Object.fromEntries(fields.filter((each) => each !== dropped)) }))
}

function rounderLimits({ policy, ...step }: SetPolicy): readonly SetPolicy[] {
  const times = [1_000, 2_000, 5_000, 10_000].flatMap((ms) => [{ periodMs: ms }, { updateTimeoutMs: ms }])
  const limits = [{ maxUpdatesPerPeriod: 1 }, { maxUpdatesPerPeriod: 2 }, ...times]
  return limits.map((limit) => ({ ...step, policy: { ...policy, ...limit } }))
}

/** On the calendars of drawn schedules it is just before nine there, or before five; or night. */
const OFFICES = ['Asia/Tokyo', 'Asia/Tokyo', 'America/Phoenix', 'Europe/Berlin'] as const

/** Limits that matter while a run lasts; now and then the group is stopped, or let go on. */
function policies({ bootMs, goodAfterMs, callTimeoutMs, updates }: Tuning): fc.Arbitrary<Partial<Policy>> {
  const { periodicMs = callTimeoutMs, healthWithinMs = goodAfterMs } = updates ?? {}
  const updateMs = 2 * (bootMs + goodAfterMs + callTimeoutMs + healthWithinMs + periodicMs) // from the grant to the last report
  const limits: fc.Arbitrary<Partial<Policy>> = fc.record(
    {
      safeMode: fc.boolean(),
      maxUpdatesPerPeriod: fc.integer({ min: 1, max: 3 }),
      periodMs: fc.integer({ min: periodicMs, max: 4 * periodicMs }),
      // shorter than an update takes, now and then: then some run out of time
      updateTimeoutMs: fc.oneof(
        fc.integer({ min: periodicMs, max: updateMs }),
        fc.integer({ min: updateMs, max: 2 * updateMs }),
      ),
      disableUpdatesOnFailedRollout: fc.boolean(),
    },
    { requiredKeys: ['safeMode'] },
  )
  return fc.oneof(
    { weight: 6, arbitrary: limits },
    { weight: 2, arbitrary: fc.record({ updatesEnabled: fc.boolean() }) },
    { weight: 2, arbitrary: fc.record({ officeHours: fc.constant(true), timeZone: fc.constantFrom(...OFFICES) }) },
  )
}
