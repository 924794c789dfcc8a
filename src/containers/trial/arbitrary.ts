// Draws what happens to given services: few kinds of faults at a time, and most of them in a relation to the one before, since
// that is where programs have their mistakes: right after it, while it lasts, the same again, or the same to another one.

import fc from 'fast-check'
import type { ContainerFault } from '../contract.ts'
import { endOf, type FaultSchedule, type FaultStep, inOrder, RECOVERS_MS, servicesOf } from './schedule.ts'
import { WARM_MS } from './situations.ts'

type Kind = ContainerFault['do']

/** All but a full disk: only people know which path may be filled. */
export const DRAWN: readonly Kind[] = ['kill', 'restart', 'hang', 'cut', 'lose-packets', 'slow', 'narrow']

const OF_PROCESSES: readonly Kind[] = ['kill', 'restart', 'hang']

export interface DrawOptions {
  readonly services: readonly string[]
  readonly lastsMs: number
  /** Those that this host can do; absent: all. */
  readonly kinds?: readonly Kind[]
  readonly maxSteps?: number
}

/** Instants and lengths are drawn in tenths of a second: a reader has to say them. */
const TENTH = 100
const SHORTEST_MS = 500
/** Faults keep to this part of a run: what a service does wrong when it is back shows only while commands still run. */
const STORMY = 0.87
const VOLLEY = 6

export function faultScheduleArbitrary(options: DrawOptions): fc.Arbitrary<FaultSchedule> {
  const { services, lastsMs, maxSteps = 5 } = options
  const possible = options.kinds ?? DRAWN
  const none = { seatrial: 'container-schedule', version: 1, lastsMs, steps: [] } as const
  const seed = fc.nat({ max: 9_999 })
  if (possible.length === 0 || services.length === 0) return seed.map((drawn) => ({ ...none, seed: drawn }))
  const mixed = fc
    .subarray([...possible], { minLength: 1, maxLength: Math.min(3, possible.length) })
    .chain((kinds) => fc.array(linkArbitrary(kinds, options), { minLength: 1, maxLength: maxSteps }))
  const steps = fc
    .oneof({ arbitrary: mixed, weight: 6 }, { arbitrary: volleyArbitrary(possible, options), weight: 1 })
    .map((links) => chained(links, lastsMs * STORMY))
  return fc.record({ seed, steps }).map((drawn) => ({ ...none, ...drawn }))
}

/** A fault, and when it begins: seen from the one before, or from the beginning. */
interface Link {
  readonly fault: ContainerFault
  readonly relation: 'after' | 'during' | 'again' | 'together' | 'apart'
  /** From 0 to 1: where between the earliest and the latest instant that the relation allows. */
  readonly where: number
}

const linkArbitrary = (kinds: readonly Kind[], options: DrawOptions): fc.Arbitrary<Link> =>
  fc.record({
    fault: fc.constantFrom(...kinds).chain((kind) => faultArbitrary(kind, options)),
    relation: fc.constantFrom('after', 'after', 'during', 'during', 'again', 'together', 'apart'),
    where: fc.integer({ min: 0, max: 100 }).map((percent) => percent / 100),
  })

/** One short fault again and again: a mistake that is open for a moment of each request is only hit by many. */
const volleyArbitrary = (kinds: readonly Kind[], options: DrawOptions): fc.Arbitrary<readonly Link[]> =>
  fc.array(linkArbitrary(kinds, options), { minLength: VOLLEY, maxLength: VOLLEY }).map((links) =>
    // a program that does not heed its signal makes each `restart` take ten seconds
    links.slice(0, links[0]?.fault.do === 'restart' ? 2 : VOLLEY).map(({ fault, where }, index) => ({
      fault: { ...fault, forMs: SHORTEST_MS },
      relation: 'again',
      // the first comes early, and the others leave time to get back to work
      where: index === 0 ? where / 5 : 1 - where / 5,
    })),
  )

function chained(links: readonly Link[], untilMs: number): readonly FaultStep[] {
  const steps: FaultStep[] = []
  for (const link of links) {
    const before = steps.at(-1)
    const fault = faultOf(link, before?.fault)
    const [from, to] = between(before, link, untilMs)
    const atMs = tenths(from + link.where * (to - from))
    const room = untilMs - atMs
    if (room < SHORTEST_MS) continue
    const step = { atMs, fault: { ...fault, forMs: Math.min(fault.forMs, tenths(room)) } }
    if (!steps.some((other) => clash(step, other))) steps.push(step)
  }
  return inOrder(steps)
}

function faultOf({ fault, relation }: Link, before: ContainerFault | undefined): ContainerFault {
  const { service, forMs } = fault
  if (before && relation === 'again') return { ...before, forMs }
  return before && relation === 'together' && !servicesOf(before).includes(service)
    ? { ...before, service, forMs }
    : fault
}

function between(before: FaultStep | undefined, { relation, fault }: Link, untilMs: number): readonly [number, number] {
  if (before === undefined || relation === 'apart') {
    const latest = Math.max(0, untilMs - fault.forMs)
    // a long one has so little room that it would mostly begin before anything has happened
    return [fault.forMs > latest ? Math.min(WARM_MS, latest) : 0, latest]
  }
  if (relation === 'together') return [before.atMs, before.atMs]
  const end = endOf(before)
  return relation === 'during' ? [before.atMs, end] : [end, end + RECOVERS_MS]
}

const tenths = (ms: number): number => Math.floor(ms / TENTH) * TENTH

/**
 * Whether two faults cannot be in force at once: both are about the same processes, or are the same thing. What begins while a
 * container is down finds nothing to act on.
 */
export function clash(one: FaultStep, other: FaultStep): boolean {
  const [first, second] = one.atMs <= other.atMs ? [one, other] : [other, one]
  // they take a moment to begin and to end
  if (second.atMs > endOf(first) + TENTH) return false
  const hides = ({ fault }: FaultStep, later: FaultStep): boolean =>
    OF_PROCESSES.includes(fault.do) && servicesOf(later.fault).includes(fault.service)
  if (hides(first, second) || (first.atMs === second.atMs && hides(second, first))) return true
  return first.fault.do === second.fault.do && String(servicesOf(first.fault)) === String(servicesOf(second.fault))
}

function faultArbitrary(kind: Kind, { services, lastsMs }: DrawOptions): fc.Arbitrary<ContainerFault> {
  const common = { service: fc.constantFrom(...services), forMs: lengthArbitrary(lastsMs) }
  switch (kind) {
    case 'kill':
    case 'restart':
    case 'hang':
      return fc.record({ do: fc.constant(kind), ...common })
    case 'cut':
      return fc
        .record({ do: fc.constant(kind), ...common, direction: fc.constantFrom('both', 'both', 'both', 'to', 'from') })
        .chain((cut) => {
          const peers = services.filter((name) => name !== cut.service)
          const whole = cut.direction === 'both' ? withoutDirection(cut) : cut
          // all others are its clients too, so even the only service has some
          return fc.constantFrom(undefined, ...peers).map((peer) => (peer === undefined ? whole : { ...whole, peer }))
        })
    case 'lose-packets':
      return fc.record({ do: fc.constant(kind), ...common, share: fc.constantFrom(0.1, 0.3, 0.5, 0.8) })
    case 'slow':
      return fc.record({ do: fc.constant(kind), ...common, delayMs: fc.constantFrom(50, 200, 1_000, 3_000) })
    case 'narrow':
      return fc.record({ do: fc.constant(kind), ...common, kbits: fc.constantFrom(8, 64, 512) })
    case 'fill-disk':
      throw new Error('no path is known that may be filled')
  }
}

const withoutDirection = <T extends { readonly direction?: unknown }>({ direction: _, ...rest }: T) => rest

/** Now shorter than what people choose for a time-out, now longer, now as long as a run allows. */
const lengthArbitrary = (lastsMs: number): fc.Arbitrary<number> => {
  const inTenths = (from: number, to: number) =>
    fc.integer({ min: Math.ceil(from / TENTH), max: Math.max(Math.ceil(from / TENTH), Math.floor(to / TENTH)) })
  const short = inTenths(SHORTEST_MS, Math.min(3_000, lastsMs))
  const long = inTenths(Math.min(2_000, lastsMs), lastsMs * 0.7)
  const longest = inTenths(lastsMs * 0.74, lastsMs * 0.8)
  return fc.oneof(short, short, long, long, longest).map((length) => length * TENTH)
}
