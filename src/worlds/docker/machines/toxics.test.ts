import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { type AddedToxic, toxicsOf } from './toxics.ts'

/** One direction of a proxy, which takes only what Toxiproxy bears. */
function bench() {
  const chain: { name: string; type: string; toxicity: number }[] = []
  async function addToxic(wanted: (typeof chain)[number]) {
    expect(chain.map(({ name }) => name)).not.toContain(wanted.name)
    const there = { ...wanted }
    chain.push(there)
    return {
      update: async (body: object) => void Object.assign(there, body),
      remove: async () => expect(chain.pop()).toBe(there),
    }
  }
  return { chain, toxics: toxicsOf({ addToxic } as never) }
}

test('in whatever order toxics end, only the last is removed, and the others stay in force', async () => {
  const addOrRemove = fc.oneof(fc.constantFrom('latency', 'timeout', 'slow_close'), fc.nat())
  const property = fc.asyncProperty(fc.array(addOrRemove, { minLength: 20 }), async (steps) => {
    const { chain, toxics } = bench()
    const wanted: { type: string; added: AddedToxic }[] = []
    for (const type of steps) {
      if (typeof type === 'number') await wanted.splice(type % wanted.length, 1)[0]?.added.remove()
      else
        wanted.push({
          type,
          added: await toxics.addToxic({ name: type, type, stream: 'upstream', toxicity: 1, attributes: {} }),
        })
      const inForce = chain.filter((each) => each.toxicity === 1 || each.type !== 'latency')
      expect(inForce.map((each) => each.type)).toEqual(wanted.map((each) => each.type))
    }
    await Promise.all(wanted.map(({ added }) => added.remove()))
    expect(chain).toEqual([])
  })
  await fc.assert(property, { seed: 1 })
})
