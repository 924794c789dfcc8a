import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import type { Step } from '../schedule/schedule.ts'
import { type Catalogue, type CatalogueChange, CHANNEL_ORDER, FRESH } from '../updates/rollout/catalogue.ts'
import { blacklist, markFloor, promote, publish, withdraw } from '../updates/rollout/release.ts'
import { askedOfReleases } from './asked-of-releases.ts'

const version = fc.constantFrom('1.1.0', '1.1.0', '1.2.0', '1.2.0', '1.3.0', '1.1.0+b')
const channel = fc.constantFrom(...CHANNEL_ORDER, 'alpha', 'own', 'none')
const stepOf = (does: Step['do'], fields: Record<string, fc.Arbitrary<unknown>> = {}) =>
  fc.record({ version, ...fields }).map((drawn) => ({ when: { at: 0 }, do: does, ...drawn }) as Step)

const anyStep = fc.oneof(
  { weight: 4, arbitrary: stepOf('publish', { channel }) },
  { weight: 6, arbitrary: stepOf('promote', { channel }) },
  { weight: 2, arbitrary: stepOf('mark-floor', { reason: fc.constantFrom('why', 'because', ' ') }) },
  { weight: 2, arbitrary: stepOf('blacklist', { channels: fc.array(channel, { maxLength: 2 }) }) },
  stepOf('publish', { channel, behaviour: fc.constant('hangs') }),
  stepOf('withdraw'),
)

function answerTo(step: Step, catalogue: Catalogue): CatalogueChange {
  if (step.do === 'promote') return promote(catalogue, step.version, step.channel)
  if (step.do === 'mark-floor') return markFloor(catalogue, step.version, step.reason)
  if (step.do === 'blacklist') return blacklist(catalogue, step.version, step.channels)
  if (step.do === 'withdraw') return withdraw(catalogue, step.version)
  if (step.do !== 'publish') throw new Error(`not drawn: ${step.do}`)
  const sha256 = Buffer.alloc(32, step.behaviour).toString('base64')
  return publish(catalogue, step.channel, { version: step.version, size: 1, sha256 })
}

test('the judge asks of our server all that it asks of any, and nothing that the rules refuse', () => {
  const owed = new Set<string>()
  const played = (steps: readonly Step[]): void => {
    let catalogue: Catalogue = { ...FRESH, channels: [...FRESH.channels, { name: 'own', version: null, stood: [] }] }
    for (const step of steps) {
      const { isInOrder, isInOrderByOurRules = isInOrder } = askedOfReleases(step, steps)!
      const answer = answerTo(step, catalogue)
      const isOwed = isInOrderByOurRules(catalogue)
      expect(isOwed ? answer.kind === 'refused' : isInOrder(catalogue)).toBe(false)
      if (isOwed && !isInOrder(catalogue)) owed.add(step.do)
      if (answer.kind === 'changed') catalogue = answer.catalogue
    }
  }
  fc.assert(fc.property(fc.array(anyStep, { maxLength: 30, size: 'max' }), played), { numRuns: 500 })
  expect([...owed].toSorted()).toEqual(['blacklist', 'mark-floor', 'promote', 'publish'])
})
