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
      if (verb === 'publish' && !out.includes(version)) out.push(version)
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

test('a version is published again, as the same build and as another', () => {
  const sameAsFirst = days.flatMap((requests) => {
    const builds = requests.filter((step) => step.do === 'publish')
    return builds.flatMap((again) => {
      const first = builds.find(({ version }) => version === again.version)
      return first === again ? [] : [first?.behaviour === again.behaviour]
    })
  })
  expect(new Set(sameAsFirst)).toEqual(new Set([true, false]))
})

test("a channel of one's own is made first, goes back now and then, and ends at the newest release", () => {
  const offers = fc.sample(on('edge')!, { seed: 1, numRuns: 200 }).map((steps) => {
    expect(steps[0]).toMatchObject({ do: 'add-channel', channel: 'edge' })
    const offered = steps.flatMap((step) => (step.do === 'promote' && step.channel === 'edge' ? [step.version] : []))
    const out = new Set(steps.flatMap((step) => (step.do === 'publish' ? [step.version] : [])))
    expect(offered.at(-1)).toBe([...out].at(-1))
    return offered.map((version) => [...out].indexOf(version))
  })
  expect(offers.some((places) => places.some((place, index) => place < (places[index - 1] ?? 0)))).toBe(true)
})
