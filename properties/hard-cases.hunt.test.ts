// Every hunt plays the hard cases, on anybody's platform. So each has to be decided, and fair: no sound program breaks a promise in it,
// whatever its latencies. What once went wrong and is not so stays in once-broken.

import { expect, jest, test } from '@jest/globals'
import { allHardCases } from '../src/hard-cases/files.ts'
import { asDrawn } from '../src/hard-cases/hard-cases.ts'
import * as seatrial from '../src/index.ts'
import { hasFleet, hasUpdates } from '../src/machine/topology.ts'

const { reference, runTrialNow, simWorld, violatedBy } = seatrial

jest.unstable_mockModule('seatrial', () => seatrial, { virtual: true })

test.each(allHardCases())('$about', (found) => {
  expect(violatedBy(runTrialNow(simWorld, found, reference).judgement)).toEqual([])
  for (const seed of [found.seed, found.seed + 1]) {
    expect(runTrialNow(simWorld, { ...asDrawn(found), seed }, reference).judgement.verdict).toBe('holds')
  }
})

test.each([
  { file: 'update-engine', isAtWork: hasUpdates },
  { file: 'fleet-engine', isAtWork: hasFleet },
  { file: 'fleet-agent', isAtWork: hasFleet },
])('$file of docs/own-engines, which is of another make, keeps every promise in them', async ({ file, isAtWork }) => {
  const { default: platform } = (await import(`../docs/own-engines/${file}.ts`)) as { default: seatrial.Platform }
  const broken = allHardCases()
    .filter(({ topology }) => isAtWork(topology))
    .flatMap((found) => {
      const violated = violatedBy(runTrialNow(simWorld, asDrawn(found), platform).judgement)
      return violated.length === 0 ? [] : [`${violated.join()}: ${found.about}`]
    })
  expect(broken).toEqual([])
})
