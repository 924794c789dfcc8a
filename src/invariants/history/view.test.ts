import { expect, test } from '@jest/globals'
import { FACTORY_VERSION } from '../../machine/topology.ts'
import { LockStory } from '../locks/lock-story-fixture.ts'
import { viewOf } from './view.ts'

test('a reboot ends with the next boot that is good, not with the one that is going down', () => {
  const story = new LockStory(3).start('m0', 'a', FACTORY_VERSION).acquire('m0').begin('m0').good('m0')
  const ends = () => viewOf(story.setting, story.events).reboots.map(({ ended }) => ended?.id)
  expect(ends()).toEqual([undefined])
  story.off('m0').start('m0', 'a', FACTORY_VERSION).good('m0')
  expect(ends()).toEqual([story.events.at(-1)?.id])
})
