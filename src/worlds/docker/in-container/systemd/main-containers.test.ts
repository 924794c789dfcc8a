import { expect, test } from '@jest/globals'
import { MainContainers } from './main-containers.ts'

test.each([
  ['start known die', 'up 1, down 2'],
  ['known start known die', 'up 1, down 3'],
  ['start die known', ''],
  ['start die', ''],
  ['known start die start', 'up 1, down 2, up 3'],
  ['known start engine-ends die', 'up 1, down 2'],
])('%s is recorded as "%s"', (heard, recorded) => {
  const told: string[] = []
  const containers = new MainContainers('m0', ({ kind }, at) =>
    told.push(`${kind.replace('unit.container-', '')} ${at}`),
  )
  for (const [at, action] of heard.split(' ').entries()) {
    if (action === 'known') containers.startedBy('a.service', 'c1', at)
    else if (action === 'engine-ends') containers.engineEnded(at)
    else containers.hearEngine({ action, id: 'c1', at, attributes: { name: 'web' } })
  }
  expect(told.join(', ')).toBe(recorded)
})
