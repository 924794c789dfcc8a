import { expect, test } from '@jest/globals'
import { ENGINE_VERSION_KEY } from '../fleet/registry/keys.ts'
import { airlockKey } from '../locksmith/fleetlock/airlock-document.ts'
import { semaphoreKey } from '../locksmith/semaphore.ts'
import { APPLICATION_KEY } from '../updates/server/keys.ts'
import { LockStory } from './locks/lock-story-fixture.ts'
import { about } from './updates/update-story-fixture.ts'

function verdictOn(key: string) {
  const story = new LockStory(1)
  for (let i = 0; i < 3; i++) story.wait(10_000).txn([key, '1'])
  return about(story.judged(), 'written-once')
}

test("a heartbeat under a program's own key is not judged", () =>
  expect(verdictOn('election/alive')).toEqual({ kind: 'holds', judged: 0 }))

test.each([semaphoreKey('a'), airlockKey('a'), APPLICATION_KEY, ENGINE_VERSION_KEY])('one under %s is', (key) =>
  expect(verdictOn(key).kind).toBe('violated'),
)
