// The plainest stories in which a server goes wrong are not excused by what is allowed for in others.

import { expect, test } from '@jest/globals'
import { APP_STATUS } from '../../updates/omaha/codes.ts'
import { breaks, says, Story } from './update-story-fixture.ts'

const NOTHING = 'error-noPackageFound'

test('a server that has answered once is not still starting', () => {
  const failing = (story: Story) => story.wait(700).denied('m0', APP_STATUS.internal)
  breaks(failing(new Story().denied('m0', NOTHING)), 'checks-answered', /error-internal/)
  expect(says(failing(new Story()).judged(), 'checks-answered')).toBe('')
})

test('a check that was over at once has not waited for a second call', () => {
  const declinedAfter = (ms: number): Story => {
    const story = new Story()
      .publish('2.0.0')
      .withdraw('2.0.0')
      .wait(1_500 - ms)
    story.tell('m0', {
      kind: 'update.status',
      machine: 'm0',
      status: 'UPDATE_STATUS_CHECKING_FOR_UPDATE',
      version: null,
    })
    story.wait(ms).tell('m0', {
      kind: 'update.checked',
      machine: 'm0',
      track: 'alpha',
      result: 'update',
      version: '2.0.0',
      why: 'not now',
    })
    return story
  }
  expect(says(declinedAfter(30).judged(), 'withdrawn-not-offered')).toContain('had been withdrawn')
  expect(says(declinedAfter(1_500).judged(), 'withdrawn-not-offered')).toBe('')
})

const storedAfter = (ms: number) => new Story().denied('m0', NOTHING).wait(ms).publish('2.0.0').grant('m0', '2.0.0')

test('a machine that is stored long after its answer was not known', () =>
  breaks(storedAfter(2_000), 'machines-known', /did not know it until 00:02\.0\.$/))

test('a later grant is not what the server took a machine to be at', () =>
  expect(says(storedAfter(700).judged(), 'machines-known')).toBe(''))

test('a machine that runs its update is not still at it', () => {
  const story = new Story().publish('2.0.0').grant('m0', '2.0.0').install('m0', '2.0.0').reboot('m0')
  story.boot('m0', 'b', '2.0.0').instance('m0', { status: 'Installed', version: '2.0.0' })
  breaks(story.denied('m0', APP_STATUS.updateInProgress), 'machines-known', /at its update to 2\.0\.0, and it was not/)
})
