// What one promise is about does not break another.

import { test } from '@jest/globals'
import { APP_STATUS } from '../../updates/omaha/codes.ts'
import { breaks, Story } from './update-story-fixture.ts'

test('a grant that is missed after a failure was heard breaks grant-heard alone', () => {
  const story = new Story().publish('2.0.0').grant('m0', '2.0.0').checked('m0', 'update', '2.0.0').failed('m0')
  story.wait(2_000).grant('m0', '2.0.0').denied('m0', APP_STATUS.updateInProgress)
  breaks(story, 'grant-heard', /never heard that it was granted 2\.0\.0 at 00:02\.0\.$/)
})

test('a grant that is overwritten and comes back needs no second entry in the log', () => {
  const story = new Story().publish('2.0.0')
  const grantedAt = story.epoch
  story.grant('m0', '2.0.0').grant('m0', '2.0.0').instance('m0', { status: 'Downloading', grantedAt })
  breaks(story, 'granted-once', /anew/)
})
