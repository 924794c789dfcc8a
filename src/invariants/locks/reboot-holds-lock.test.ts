import { expect, test } from '@jest/globals'
import { FLEETLOCK_HOST } from '../../machine/topology.ts'
import { about, says } from '../updates/update-story-fixture.ts'
import { LockStory } from './lock-story-fixture.ts'

const verdictOn = (story: LockStory) => about(story.begin('m0').judged(), 'reboot-holds-lock')
const holding = () => new LockStory(3).acquire('m0')

test('a machine cannot know that an operator has just freed its slot', () => {
  expect(verdictOn(holding().unlock('m0')).kind).toBe('holds')
  expect(verdictOn(holding().unlock('m0').wait(60_000)).kind).toBe('violated')
})

test('a release of its own that was refused has not taken its slot', () => {
  expect(verdictOn(holding().releaseInVain('m0').unlock('m0')).kind).toBe('holds')
})

test('it knows what it has done itself, however short ago', () => {
  expect(verdictOn(holding().release('m0'))).toMatchObject({
    violation: { says: expect.stringContaining('it had given it back itself') },
  })
  expect(verdictOn(holding().release('m0').acquire('m0')).kind).toBe('holds')
})

const saidOf = (story: LockStory): string => says(story.judged(), 'reboot-holds-lock')

/** A daemon that names a revision in which it wrote a key of its own. */
function beginsWith(story: LockStory, revision: number | null): LockStory {
  story.say('m0.1', { kind: 'reboot.started', machine: 'm0', group: '', strategy: 'etcd-lock', revision })
  return story
}

test.each([
  ['a daemon that names a revision', () => beginsWith(new LockStory(3), 2)],
  ['a machine that asks a server', () => new LockStory(3, 'fleetlock').begin('m0')],
])('where nobody ever wrote the semaphore, it names the key that counts: %s', (_, story) => {
  expect(saidOf(story()).split('without the lock: ')[1]).toBe(
    'it never took it. Nobody wrote coreos.com/updateengine/rebootlock/semaphore in the whole run, and that key alone counts as the lock of its group.',
  )
})

test('a daemon that asked for nothing is told no more than that', () =>
  expect(saidOf(new LockStory(3).begin('m0'))).toMatch(/: it never took it\.$/))

test('it speaks of no semaphore that was written only later', () => {
  expect(saidOf(beginsWith(new LockStory(3), 0).acquire('m1'))).toMatch(
    /: its group had no semaphore yet in revision 0\.$/,
  )
})

test("it names no key to somebody else's server, whose answers count", () => {
  const story = new LockStory(3, 'fleetlock')
  story.say(`${FLEETLOCK_HOST}.1`, { kind: 'fleetlock.on-trial', program: './server.py', slots: 1 })
  expect(saidOf(story.begin('m0'))).toMatch(/: it never took it\.$/)
})

test('a daemon that took the lock, and names no revision, is told that', () => {
  expect(saidOf(beginsWith(holding(), null))).toMatch(
    /without naming its slot: it is a holder in revision 1, but gave null for the revision\.$/,
  )
  expect(saidOf(beginsWith(holding().release('m0'), null))).toMatch(/without the lock: it was a holder no more\.$/)
})
