// Choices that follow from a schedule's own seed. They take no draw from fast-check, so a new one leaves all others as they were.

import { drawAt } from '../runtime/random.ts'

/**
 * Neighbours among seeds have nothing in common. One product would not do: those of two seeds always
 * differ by the same amount, so one choice would fix all the others.
 */
export const scattered = (seed: number): number => drawAt(0, seed) >>> 8

/** A number below `most`, another one for each `salt`. */
export const below = (most: number, chance: number, salt: number): number =>
  scattered(chance + salt) % Math.max(1, most)

/** Undefined: there are none. */
export const oneOf = <T>(some: readonly T[], chance: number, salt: number): T | undefined =>
  some[below(some.length, chance, salt)]

/** All of them, from one of them on. */
export function inTurn<T>(some: readonly T[], chance: number, salt: number): readonly T[] {
  const from = below(some.length, chance, salt)
  return [...some.slice(from), ...some.slice(0, from)]
}

/** Gives one number after the other, each below a limit of its own. */
export function numbersFrom(chance: number): (most: number) => number {
  let last = chance
  return (most) => (last = scattered(last)) % Math.max(1, most)
}

/** Gives one of some each time, by the next of those numbers; undefined: there are none. */
export const pickingBy =
  (next: (most: number) => number) =>
  <T>(some: readonly T[]): T | undefined =>
    some[next(some.length)]
