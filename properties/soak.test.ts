import { expect, test } from '@jest/globals'
import { COMBINATIONS, finds, heldFor, nextTurn, table, type Turn, withTurn } from '../scripts/soak-plan.ts'

const NOBODY: ReadonlySet<number> = new Set()
const held = { seconds: 60, schedules: 1_500, virtualMs: 86_400_000 }

/** As many turns, one after the other, each of which held. */
function after(count: number): readonly Turn[] {
  let turns: readonly Turn[] = []
  for (let taken = 0; taken < count; taken++) {
    turns = withTurn(turns, { ...nextTurn(turns, NOBODY, 'a'), ended: held })
  }
  return turns
}

test('a soak takes every combination in turn, each time with a new seed', () => {
  const turns = after(2 * COMBINATIONS.length)
  const taken = turns.map(({ pace, updates, fleet }) => [pace, updates, fleet].join())
  expect(new Set(taken.slice(0, COMBINATIONS.length)).size).toBe(27)
  expect(taken.slice(COMBINATIONS.length)).toEqual(taken.slice(0, COMBINATIONS.length))
  expect(new Set(turns.map(({ seed }) => seed)).size).toBe(turns.length)
})

test('what was begun and never ended is done again, unless somebody is at it', () => {
  const begun = nextTurn(after(3), NOBODY, 'a')
  const turns = withTurn(after(3), begun)
  expect(nextTurn(turns, NOBODY, 'b')).toEqual({ ...begun, commit: 'b' })
  expect(nextTurn(turns, new Set([begun.seed]), 'b').seed).toBe(begun.seed + 1)
})

test('its table adds up each combination, and names the run of each find', () => {
  const [first, ...others] = after(28) as [Turn, ...Turn[]]
  const found = { ...first, ended: { ...held, found: 'reboot-limit', directory: 'reports/soak/seed-1' } }
  const turns = withTurn(others, found)
  expect(finds(turns)).toEqual([found])
  const lines = table(turns).split('\n')
  expect(lines).toHaveLength(28)
  expect(lines[0]).toMatch(
    /--pace quick +--updates never +--fleet never +3,000 schedules +2\.0 virtual days +2\.0 min +1 find$/,
  )
  expect(lines[27]).toBe('found  reboot-limit, seed 1, commit a: reports/soak/seed-1')
})

test('a new soak begins at a seed of its own, and one that goes on does not', () => {
  expect(nextTurn([], NOBODY, 'a', 4_000)).toEqual({ ...COMBINATIONS[0], seed: 4_000, commit: 'a' })
  expect(nextTurn(after(3), NOBODY, 'a', 4_000).seed).toBe(4)
})

test('only what was hunted on the same commit adds up', () => {
  const turns = withTurn(after(30), { ...nextTurn(after(30), NOBODY, 'b'), ended: { ...held, found: 'no-crash' } })
  expect(heldFor(turns, 'a')).toBe('commit a: 45,000 schedules in 0.50 core-hours, 0 finds')
  expect(heldFor(turns, 'b')).toBe('commit b: 1,500 schedules in 0.02 core-hours, 1 find')
})
