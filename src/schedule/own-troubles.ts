// What goes wrong for a program of which nothing is known but that it runs on a machine and calls the store (see at-own-events.ts).

import fc from 'fast-check'
import { LEAST_SKEW_MS } from '../faults/set-clock.ts'
import { delayOf } from '../faults/slowed.ts'
import type { LostAnswers } from '../machine/lost-answers.ts'
import type { Setting } from '../machine/setting.ts'
import { pickingBy } from './chance.ts'
import { FEW_MACHINES } from './few-machines.ts'
import { kinds, movedTo } from './kinds.ts'
import { isOwnKind } from './own-kinds.ts'
import { delayed } from './releases-arbitrary.ts'
import type { Operation, Step, When } from './schedule.ts'
import { RESTART_MS, type Way, waysIn } from './ways.ts'

interface Aim {
  readonly setting: Setting
  readonly when: When
  readonly machine: string
  /** Meant to outlast a lease. */
  readonly forMs: number
  /** The next number below a limit. */
  readonly next: (most: number) => number
}

type Trouble = (aim: Aim) => readonly Step[]

const waysOf = ({ setting, machine }: Aim): readonly Way[] =>
  waysIn(setting.topology).filter(({ machines }) => machines.includes(machine))

const hang: Trouble = ({ when, machine, forMs }) => [{ when, do: 'hang', machine, forMs }]

const cut: Trouble = ({ when, machine, forMs, next }) => [
  { when, do: 'cut', machine, direction: next(3) === 0 ? 'answers' : 'both', forMs },
]

/** When it is back, the store cannot tell it what it has missed. */
const leftBehind: Trouble = (aim) => [
  ...cut(aim),
  { when: delayed(aim.when, Math.floor(0.7 * aim.forMs)), do: 'compact' },
]

/** Mostly it is back while its old lease lasts. */
const restart: Trouble = (aim) => {
  const { when, machine, next } = aim
  const forMs = next(3) === 0 ? aim.forMs : 1 + next(RESTART_MS)
  const daemon = pickingBy(next)([...waysOf(aim), undefined])?.daemon
  return [daemon ? { when, do: 'crash-daemon', machine, daemon, forMs } : { when, do: 'power-cut', machine, forMs }]
}

/** What becomes of a lost call: it is done, never arrives, or is refused. */
const fate = (next: Aim['next']): Pick<LostAnswers, 'applied' | 'refused'> =>
  next(2) === 0 ? { applied: true } : { applied: false, ...(next(2) === 0 && { refused: true }) }

const lostCall: Trouble = (aim) => {
  const { when, machine, forMs, next } = aim
  const pick = pickingBy(next)
  const calls = pick([...waysOf(aim).flatMap((way) => way.calls), undefined]) ?? 'writes'
  const which = pick([{ count: 1 }, { count: 1 }, { count: 2 }, { oneIn: 2 }, {}])
  return [{ when, do: 'lose-answer', machine, calls, ...fate(next), ...which, forMs }]
}

/** Others overtake it, while its caller waits or when that has long gone on. */
const lateWrite: Trouble = ({ setting: { tuning }, when, machine, forMs, next }) => {
  const how =
    next(3) === 0
      ? { applied: false, heldMs: 1 + next(tuning.callTimeoutMs) }
      : { applied: true, lateMs: 1 + next(forMs) }
  return [{ when, do: 'lose-answer', machine, calls: 'writes', ...how, count: 1 + next(2), forMs }]
}

/**
 * Between one of its next calls and what it does about the answer. Programs record nothing there, and it lasts no time. But an answer that
 * is held up for a moment, or a refusal, is an event that a step can wait for.
 */
const amidCall =
  (trouble: Trouble): Trouble =>
  (aim) => {
    const { setting, when, machine, forMs, next } = aim
    const heldMs = Math.ceil(setting.tuning.callTimeoutMs / 10)
    const how = next(4) === 0 ? { applied: false, refused: true as const } : { applied: true, heldMs }
    const count = pickingBy(next)([1, 1, 2, 3]) ?? 1
    return [
      { when, do: 'lose-answer', machine, calls: next(2) === 0 ? 'reads' : 'writes', ...how, count, forMs },
      ...trouble({
        ...aim,
        when: { on: 'answer.lost', machine, ...(count > 1 && { nth: count }), plusMs: Math.floor(heldMs / 2) },
      }),
    ]
  }

const oldNews: Trouble = ({ when, machine, forMs, next }) => [
  { when, do: 'slow-watches', machine, delayMs: forMs - next(Math.ceil(0.75 * forMs)), forMs },
]

/** Its member still answers what needs no quorum, and its watches fall silent. */
const staleMember: Trouble = ({ when, machine, forMs }) => [{ when, do: 'isolate-member', machine, forMs }]

const wrongClock: Trouble = ({ when, machine, forMs, next }) => [
  { when, do: 'set-clock', machine, skewMs: (next(2) === 0 ? 1 : -1) * (LEAST_SKEW_MS + next(forMs)), forMs },
]

/**
 * Programs that call every few seconds hardly ever meet in the milliseconds between a read and a write. Here the calls of several
 * machines are slow, so they do, and chance takes some.
 */
const congestion: Trouble = ({ setting: { topology, tuning }, when, forMs, next }) => {
  const delayMs = delayOf(next(Math.ceil(0.4 * tuning.callTimeoutMs)))
  return topology.machines
    .filter(({ spare }) => !spare)
    .slice(0, FEW_MACHINES)
    .flatMap(({ id: machine }): readonly Step[] => [
      { when, do: 'slow-link', machine, delayMs, forMs: 2 * forMs },
      { when, do: 'lose-answer', machine, calls: 'writes', ...fate(next), oneIn: 2 + next(3), forMs: 2 * forMs },
    ])
}

const asDrawn =
  (kind: (typeof kinds)[Step['do']]): Trouble =>
  ({ setting, when, machine, next }) => {
    const arbitrary: fc.Arbitrary<Operation> | undefined = kind.arbitrary(setting)
    const drawn = arbitrary ? fc.sample(arbitrary, { seed: next(2 ** 24), numRuns: 1 }) : []
    return drawn.map((operation) => movedTo({ when, ...operation }, machine, setting.topology))
  }

/** Each is drawn as often as it stands here. The last are the faults and actions of one's own. */
export const troubles = (): readonly Trouble[] => [
  ...[hang, hang, cut, leftBehind, restart, restart, lostCall, lostCall, lateWrite],
  ...[oldNews, staleMember, wrongClock, congestion],
  ...[hang, hang, hang, restart].map(amidCall),
  ...Object.values(kinds).filter(isOwnKind).map(asDrawn),
]
