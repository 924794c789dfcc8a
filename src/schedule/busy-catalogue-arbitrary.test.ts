import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { QUICK_UPDATES } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import { busyCatalogue } from './busy-catalogue-arbitrary.ts'

const on = (channel: string) =>
  busyCatalogue({
    topology: { machines: cluster({ both: 3 }).machines.map((machine) => ({ ...machine, channel })) },
    tuning: QUICK_UPDATES,
  })

const days = fc
  .sample(on('stable')!, { seed: 1, numRuns: 200 })
  .map((steps) => steps.filter((step) => 'version' in step))

test('each request is about a release that is out, and the newest one reaches stable', () => {
  for (const requests of days) {
    const out: string[] = []
    for (const { do: verb, version } of requests) {
      if (verb === 'publish') out.push(version)
      else expect(out).toContain(version)
    }
    expect(requests).toContainEqual(expect.objectContaining({ do: 'promote', version: out.at(-1), channel: 'stable' }))
  }
})

test('some releases are left behind, and made floors all the same', () => {
  const isLeftFloor = (requests: (typeof days)[number]) =>
    requests.some(
      (floor) =>
        floor.do === 'mark-floor' && !requests.some((each) => each.do === 'promote' && each.version === floor.version),
    )
  expect(days.filter(isLeftFloor).length).toBeGreaterThan(5)
})

test("none is drawn where machines follow a channel of one's own", () => expect(on('edge')).toBeUndefined())
