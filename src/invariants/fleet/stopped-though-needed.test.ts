import { expect, test } from '@jest/globals'
import { about, says } from '../updates/update-story-fixture.ts'
import { FleetStory, PLAIN } from './fleet-story-fixture.ts'

const ID = 'stopped-though-needed'
const [DB, WEB] = ['db.service', 'web.service']

const both = (web = `[Unit]\nWants=${DB}\n${PLAIN}`) =>
  new FleetStory().wait(5_000).create(DB).run(DB, 'm0').create(WEB, web).run(WEB, 'm0')
const ordered = (story = both()) => story.wait(5_000).set(DB, 'loaded')
const later = (story: FleetStory) => story.wait(20_000).metadata('m1', 'rack', 'a').judged()

test('it is violated by a needed unit that runs on', () =>
  expect(says(later(ordered()), ID)).toMatch(
    /^db\.service was to stop from 00:10\.\d on, and at .* it still ran on m0, which had done nothing about that\.$/,
  ))

test.each<[string, FleetStory]>([
  ['stops', ordered().stop(DB, 'm0')],
  ['waits for another one to stop', ordered().shows(WEB, 'm0', 'deactivating', 'stop-sigterm')],
  ['waits for one that was stopping already', ordered(both().shows(WEB, 'm0', 'deactivating', 'stop-sigterm'))],
])('it holds for one that %s', (_, story) => expect(about(later(story), ID)).toEqual({ kind: 'holds', judged: 1 }))

test.each<[string, FleetStory]>([
  ['that nobody needs', ordered(both(PLAIN))],
  ['that is to run again at once', ordered().wait(100).set(DB, 'launched')],
  ['whose machine may not have known that it was to run', both().set(DB, 'loaded')],
])('it says nothing of one %s', (_, story) => expect(about(later(story), ID)).toEqual({ kind: 'holds', judged: 0 }))
