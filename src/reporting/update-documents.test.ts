import { describe, expect, test } from '@jest/globals'
import type { Event } from '../history/event.ts'
import { decodeCatalogue, encodeCatalogue } from '../updates/rollout/catalogue-codec.ts'
import { CATALOGUE_KEY, instanceKey, rolloutKey } from '../updates/server/keys.ts'
import { describeEvent } from './event-words.ts'
import { instanceDocument, updatesSample } from './sample-updates.ts'
import { catalogueChanges, isServersAccount } from './update-documents.ts'

const put = (key: string, value: string): Event => ({
  id: 'store/1',
  at: 0,
  source: 'store',
  seq: 1,
  kind: 'store.put',
  key,
  value,
  revision: 7,
})
const { events } = updatesSample()
const catalogues = events.flatMap((event) =>
  event.kind === 'store.put' && event.key === CATALOGUE_KEY ? [event.value] : [],
)

describe('a document of the update server in words', () => {
  test.each([
    [CATALOGUE_KEY, catalogues[2], 'updates: alpha 1.1.0, beta 1.1.0, stable 1.1.0'],
    [CATALOGUE_KEY, catalogues[4], 'updates: no channel points at a release; withdrawn 1.1.0; disabled for stable'],
    [CATALOGUE_KEY, '{"packages":', 'the update catalogue is unreadable: {"packages":'],
    [
      instanceKey('stable', 'm0'),
      instanceDocument('m0', 'Installed'),
      'the update server has m0 (stable) on 1.0.0, Installed of 1.1.0',
    ],
    [instanceKey('x', 'm0'), '[]', 'the update server’s'],
    [rolloutKey('stable'), '{"changes":1}', `${rolloutKey('stable')} = {"changes":1}`],
  ])('%s', (key, value, words) => {
    expect(describeEvent(put(key, value ?? '')).replaceAll("'", '’')).toContain(`revision 7: ${words}`)
  })
})

test('the changes of a catalogue are those that concern machines', () => {
  expect(catalogueChanges(events).map(({ changes }) => changes.join(', '))).toEqual([
    'alpha → 1.1.0',
    'beta → 1.1.0',
    'stable → 1.1.0',
    'stable off',
    '1.1.0 withdrawn, alpha → nothing, beta → nothing, stable → nothing',
    'alpha → 1.2.0',
    'beta → 1.2.0',
    'stable → 1.2.0',
    'stable on',
  ])
  expect(catalogueChanges([put(CATALOGUE_KEY, '{')])).toMatchObject([{ changes: ['catalogue unreadable'] }])
})

test('a new limit is a change, the first policy is none', () => {
  const limited = (catalogues[0] ?? '').replace('"maxUpdatesPerPeriod":999999', '"maxUpdatesPerPeriod":1')
  const changes = catalogueChanges([put(CATALOGUE_KEY, catalogues[0] ?? ''), put(CATALOGUE_KEY, limited)])
  expect(changes.map((each) => each.changes)).toEqual([['alpha → 1.1.0'], ['alpha: other policy']])
})

test('the server’s account of machines is told from what it offers', () => {
  expect(isServersAccount(instanceKey('stable', 'm0'))).toBe(true)
  expect(isServersAccount(rolloutKey('stable'))).toBe(true)
  expect(isServersAccount(CATALOGUE_KEY)).toBe(false)
})

test('a catalogue tells of its floors and blacklists', () => {
  const catalogue = decodeCatalogue(catalogues[0]!)
  const packages = catalogue.packages.map((each) => ({ ...each, floor: 'a new format', blacklistedChannels: ['beta'] }))
  const words = describeEvent(put(CATALOGUE_KEY, encodeCatalogue({ ...catalogue, packages })))
  expect(words).toContain('1.1.0 is a floor; 1.1.0 is barred from beta')
})
