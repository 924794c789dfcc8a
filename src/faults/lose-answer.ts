// Calls of a machine end in `unknown` while its store and its servers are well: what was asked for is done and nobody says so, or
// it never arrives. A cut link does that to all that a machine asks; this does it to one call, and the next is answered. Or it is
// refused: programs have other code for a call of which they know that it failed. Or it is only held up, and others overtake it.

import fc from 'fast-check'
import { z } from 'zod'
import { askCall, type Calls, CALLS } from '../machine/control.ts'
import { DISK_FAILS, HELD, type LostAnswers, REFUSED, RESET } from '../machine/lost-answers.ts'
import { machineOf, type MachineSpec, membersOf, type Topology } from '../machine/topology.ts'
import type { Tuning } from '../machine/tuning.ts'
import { firstOf, type Program } from '../runtime/operation.ts'
import { forMsField, machineField } from '../steps/fields.ts'
import { noMembers, noUpdateEngineOn } from '../steps/missing.ts'
import { awaitEvent, loseAnswers } from '../worlds/world.ts'
import { duration } from './duration.ts'
import type { Fault, Observation } from './fault.ts'
import { untilSeen } from './observation.ts'

export interface LoseAnswer extends Omit<LostAnswers, 'callTimeoutMs'> {
  readonly do: 'lose-answer'
  readonly machine: string
  /** Milliseconds. */
  readonly forMs: number
}

export const loseAnswerFault: Fault<LoseAnswer> = {
  do: 'lose-answer',
  schema: z
    .strictObject({
      do: z.literal('lose-answer'),
      machine: machineField,
      calls: z
        .enum(CALLS)
        .describe(
          'Its writes to the store, its reads, its requests to the update server and the FleetLock server, or its writes to its disk',
        ),
      applied: z.boolean().describe('Whether what it asks for is done all the same'),
      lateMs: z
        .int()
        .positive()
        .optional()
        .describe('So many milliseconds later it is done, when the machine has gone on. Absent: at once'),
      heldMs: z
        .int()
        .positive()
        .optional()
        .describe(
          'The request is only held up for so many milliseconds, or with `applied` its answer; the machine waits as long as for any call. Absent: it is lost',
        ),
      refused: z
        .literal(true)
        .optional()
        .describe(
          'What is not done is turned away, as by a store that has too much to do or a disk that is failing; for the update server its proxy answers 502. Absent: nobody says',
        ),
      oneIn: z.int().min(2).optional().describe('Chance takes one in so many, as on a lossy link. Absent: each'),
      count: z.int().positive().optional().describe('How many at most. Absent: all'),
      forMs: forMsField,
    })
    .describe('Calls of the machine are not answered, though nothing is wrong with the way'),
  arbitrary: ({ topology, tuning }) => {
    const callers = topology.machines.filter((spec) => callsOf(spec, topology).length > 0)
    if (callers.length === 0) return undefined
    return fc.constantFrom(...callers).chain((spec) =>
      fc
        .record({
          lost: lostCalls(callsOf(spec, topology), tuning),
          count: fc.option(fc.integer({ min: 1, max: MOST_COUNTED }), { freq: 3 }),
          forMs: duration(tuning),
        })
        .map(({ lost, count, forMs }) => ({
          do: 'lose-answer',
          machine: spec.id,
          ...lost,
          ...(count && { count }),
          forMs,
        })),
    )
  },
  words({ machine, calls, applied, lateMs, heldMs, refused, oneIn, count }) {
    const late = applied && lateMs !== undefined ? `, and do ${count === 1 ? 'it' : 'them'} ${lateMs} ms later` : ''
    const which =
      oneIn === undefined
        ? `${machine}'s ${numbered(count, calls)}`
        : `one in ${oneIn} of ${machine}'s ${numbered(undefined, calls)}${count === undefined ? '' : ` (${count} at most)`}`
    if (refused) return `refuse ${which}`
    const what = `${applied ? (count === 1 ? 'the answer to ' : 'the answers to ') : ''}${which}`
    return heldMs === undefined ? `lose ${what}${late}` : `hold up ${what} by ${heldMs} ms`
  },
  notApplicable({ machine, calls, applied, lateMs, heldMs, refused }, topology) {
    if (heldMs !== undefined && (refused || lateMs !== undefined))
      return 'what is held up is answered, expected neither lateMs nor refused'
    if (heldMs !== undefined && calls === 'disk' && !applied) return ONLY_ANSWERS
    if (refused && applied) return 'what is refused is not done, expected applied: false'
    if (calls === 'disk') return lateMs === undefined ? noUpdateEngineOn(machine, topology) : IN_ORDER
    if (calls !== 'requests') return noMembers(topology)
    const spec = machineOf(topology, machine)
    return spec && !hasServer(spec) ? `"${machine}" asks neither a FleetLock nor an update server` : undefined
  },
  simpler(step) {
    const [{ lateMs, ...atOnce }, { refused, ...unsaid }, { oneIn, ...each }] = [step, step, step]
    const [{ count, ...always }, { heldMs, ...lost }] = [each, step]
    return [
      ...(lateMs === undefined ? [] : [atOnce]),
      ...(heldMs === undefined ? [] : [lost]),
      ...(refused === undefined ? [] : [unsaid]),
      ...(oneIn === undefined ? [] : [each]),
      ...(count === undefined ? [] : [always]),
      ...(count === 1 ? [] : [{ ...each, count: 1 }]),
    ]
  },
  targets: ({ machine }) => [`the answers to ${machine}`],
  *apply({ machine, calls, applied, lateMs, heldMs, refused, oneIn, count }, { tuning }) {
    const { callTimeoutMs } = tuning
    yield* loseAnswers(machine, { calls, applied, lateMs, heldMs, callTimeoutMs, refused, oneIn, count })
    return {
      *begun() {
        const first = yield* firstOf({ lost: lostBy(machine), tried: untilTried(machine, calls, 'lost', tuning) })
        return first.value
      },
      *mend() {
        yield* loseAnswers(machine, undefined)
      },
      *ended() {
        return yield* untilTried(machine, calls, 'answered', tuning)
      },
    }
  },
}

const IN_ORDER = 'a disk keeps the order of its writes, expected no lateMs'
const ONLY_ANSWERS = 'a disk keeps the order of its writes, expected no heldMs, or applied: true'

/** One of these kinds of calls, and what becomes of them: they never arrive, are refused, are done at once, or when their caller has gone on. */
export const lostCalls = (among: readonly Calls[], { callTimeoutMs }: Tuning): fc.Arbitrary<LostAnswers> =>
  fc.constantFrom(...among).chain((calls) => {
    const late = LATEST[calls].map((most) =>
      fc.integer({ min: 1, max: Math.ceil(most * callTimeoutMs) }).map((lateMs) => ({ calls, applied: true, lateMs })),
    )
    const refused = fc.constant({ calls, applied: false, refused: true as const })
    return fc.oneof(fc.constant({ calls, applied: false }), fc.constant({ calls, applied: true }), refused, ...late)
  })

/** By how many time-outs a call may be late. A server gives a request up; a member that hung carries a write out whenever it goes on. */
const LATEST: Readonly<Record<Calls, readonly number[]>> = { writes: [0.5, 4], reads: [], requests: [0.5], disk: [] }

/** With more of them it is as if the machine were cut off. */
const MOST_COUNTED = 3

const WORDS: Readonly<Record<Calls, readonly [one: string, to: string]>> = {
  writes: ['write', 'to the store'],
  reads: ['read', 'of the store'],
  requests: ['request', 'to a server'],
  disk: ['write', 'to its disk'],
}

function numbered(count: number | undefined, calls: Calls): string {
  const [one, to] = WORDS[calls]
  if (count === 1) return `next ${one} ${to}`
  return `${count === undefined ? '' : `next ${count} `}${one}s ${to}`
}

const hasServer = ({ strategy, channel }: MachineSpec): boolean => strategy === 'fleetlock' || channel !== undefined

const callsOf = (spec: MachineSpec, topology: Topology): readonly Calls[] => [
  ...(membersOf(topology).length > 0 ? (['writes', 'writes', 'reads'] as const) : []),
  ...(hasServer(spec) ? (['requests'] as const) : []),
  ...(spec.channel === undefined ? [] : (['disk'] as const)),
]

/** One of the machine's own calls is lost. */
function* lostBy(machine: string): Program<Observation> {
  const lost = yield* awaitEvent((event) => event.kind === 'answer.lost' && event.machine === machine, 'answer.lost')
  return { verdict: 'seen', evidence: `${machine} has no answer to one of its own, see ${lost.id}` }
}

/** Waits for the machine, which may be between two boots: nothing is lost before it is back. */
const untilTried = (
  machine: string,
  calls: Calls,
  expected: 'lost' | 'answered',
  tuning: Tuning,
): Program<Observation> =>
  untilSeen(tuning, () => tried(machine, calls, expected, tuning), {
    machine,
    isEnough: ({ verdict }) => verdict !== 'inconclusive',
  })

/** The machine makes a call that changes nothing, the way that its programs go. Such a call is lost too, and does not count. */
function* tried(machine: string, calls: Calls, expected: 'lost' | 'answered', tuning: Tuning): Program<Observation> {
  const outcome = yield* askCall(machine, calls, tuning.callTimeoutMs)
  if (outcome.kind !== 'ok') return { verdict: 'inconclusive', evidence: `${machine} was not there to ask` }
  const why = outcome.value === 'ok' ? undefined : JSON.stringify(outcome.value)
  const evidence = `${machine} tries a ${WORDS[calls].join(' ')}: ${why ?? 'answered'}`
  const isLost = [RESET, REFUSED, DISK_FAILS, HELD].some((words) => why?.includes(words))
  const seen = why === undefined ? 'answered' : isLost ? 'lost' : undefined // there is no store, say
  return { verdict: seen === undefined ? 'inconclusive' : seen === expected ? 'seen' : 'unseen', evidence }
}
