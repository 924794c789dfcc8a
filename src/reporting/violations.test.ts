import { expect, test } from '@jest/globals'
import { htmlFormat } from './formats/html.ts'
import { layoutDiagram } from './html/diagram-layout.ts'
import type { RunResult } from './result.ts'
import { violatedSample } from './sample-result.ts'
import { violations } from './violations.ts'

const sample = violatedSample()
const broken = sample.judgement.invariants.filter(({ verdict }) => verdict.kind === 'violated').slice(0, 1)
const invariants = ['by-the-way', 'sought', 'last'].flatMap((id) => broken.map((each) => ({ ...each, id })))
const foundBy = (invariant: string): RunResult => ({
  ...sample,
  judgement: { ...sample.judgement, invariants },
  origin: { seed: 1, run: 1, invariant },
})

test.each([
  ['sought', ['sought', 'by-the-way', 'last']],
  ['mended', ['by-the-way', 'sought', 'last']],
])('the violations of a find by %s are %j', (invariant, ids) =>
  expect(violations(foundBy(invariant)).map(({ id }) => id)).toEqual(ids),
)

test('the picture and the table of promises lead with the one that was found', () => {
  expect(layoutDiagram(foundBy('sought')).violation?.label).toMatch(/^sought /)
  expect(/>(by-the-way|sought) · /.exec(htmlFormat.render(foundBy('sought'), { colour: false }))?.[1]).toBe('sought')
})

test.each([
  [2, ['cause', 'etcd-quorum']],
  [3, ['etcd-quorum', 'cause']],
])('a run on %i members is told in the order %j', (members, ids) => {
  const { judgement, schedule } = sample
  const both = ['etcd-quorum', 'cause'].flatMap((id) => broken.map((each) => ({ ...each, id })))
  const topology = { machines: schedule.topology.machines.slice(0, members) }
  const run = { ...sample, schedule: { ...schedule, topology }, judgement: { ...judgement, invariants: both } }
  expect(violations(run).map(({ id }) => id)).toEqual(ids)
})
