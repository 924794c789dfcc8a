import { expect, test } from '@jest/globals'
import { FACTORY_VERSION } from '../../machine/topology.ts'
import { lockHeldThroughBoot } from '../locks/lock-held-through-boot.ts'
import { LockStory } from '../locks/lock-story-fixture.ts'
import { bootedWell } from './booted-well.ts'
import { isCalm } from './calm.ts'
import { viewOf } from './view.ts'

/** Its reboot begins before its boot is marked good. */
const goingDown = (strategy?: 'fleetlock'): LockStory =>
  new LockStory(1, strategy).start('m0', 'a', FACTORY_VERSION).acquire('m0').begin('m0').good('m0')

const view = ({ setting, events }: LockStory) => viewOf(setting, events)

test('a machine that is going down has not booted well, until it is back', () => {
  const story = goingDown()
  expect(bootedWell(view(story), 'm0')).toBeUndefined()
  story.off('m0').start('m0', 'a', FACTORY_VERSION).good('m0')
  expect(bootedWell(view(story), 'm0')).toBe(story.events.at(-1)?.at)
})

test('the cluster is not calm while it goes down', () => {
  const story = goingDown()
  expect(isCalm(view(story), story.at + 1, story.at + 2)).toBe(false)
  story.off('m0').start('m0', 'a', FACTORY_VERSION).good('m0')
  expect(isCalm(view(story), story.at + 1, story.at + 2)).toBe(true)
})

test('a FleetLock server may not give its slot back for that mark', () => {
  expect(lockHeldThroughBoot.judge(view(goingDown('fleetlock').release('m0'))).kind).toBe('violated')
  const back = goingDown('fleetlock').off('m0').start('m0', 'a', FACTORY_VERSION).good('m0')
  expect(lockHeldThroughBoot.judge(view(back.release('m0'))).kind).toBe('holds')
})
