import { describe, expect, test } from '@jest/globals'
import fc from 'fast-check'
import { orderCircleOf } from './order.ts'

const unit = (name: string, ...lines: readonly (readonly [string, string])[]) => ({
  name,
  options: lines.map(([key, value]) => ({ section: 'Unit', name: key, value })),
})

describe('orderCircleOf', () => {
  const names = ['a', 'b', 'c', 'd', 'e'].map((stem) => `${stem}.service`)
  const name = fc.constantFrom(...names)
  /** `late` comes after `early`, and the file of either says so. */
  const orders = fc.array(
    fc.record({ late: name, early: name, byEarly: fc.boolean() }).filter(({ late, early }) => late !== early),
    { maxLength: 7 },
  )

  test('names a circle of the files, and none only where the units can be put in a row', () => {
    fc.assert(
      fc.property(orders, (said) => {
        const linesOf = (own: string) =>
          said.flatMap(({ late, early, byEarly }) =>
            (byEarly ? early : late) === own
              ? [byEarly ? (['Before', late] as const) : (['After', early] as const)]
              : [],
          )
        const waits = (one: string, other: string) => said.some(({ late, early }) => late === one && early === other)
        let waiting = names
        for (const _ of names) waiting = waiting.filter((one) => waiting.some((other) => waits(one, other)))

        const circle = orderCircleOf(names.map((own) => unit(own, ...linesOf(own))))
        expect(circle !== undefined).toBe(waiting.length > 0)
        circle?.forEach((one, index) => expect(waits(one, circle[(index + 1) % circle.length] as string)).toBe(true))
      }),
    )
  })

  test('follows as many units as a schedule can have, each after the next', () => {
    const all = Array.from({ length: 10_000 }, (_, index) => `u${index}.service`)
    const ring = all.map((own, index) => unit(own, ['After', all[(index + 1) % all.length] as string]))
    expect(orderCircleOf(ring)).toEqual(all)
    expect(orderCircleOf(ring.slice(0, -1))).toBeUndefined()
  })
})
