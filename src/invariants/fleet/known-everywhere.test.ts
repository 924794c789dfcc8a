// Who asks for a unit that there is, is not told that there is none, through whichever machine.

import { describe, expect, test } from '@jest/globals'
import { violatedBy } from '../../harness/judge.ts'
import { FleetStory } from './fleet-story-fixture.ts'
import { breaks } from '../updates/update-story-fixture.ts'

const DB = 'db.service'
const made = () => new FleetStory().create(DB).wait(1000)

/** m1 is asked now, and answers after a while, in which something may happen. */
function denied(story: FleetStory, meanwhile: (story: FleetStory) => unknown = () => {}): FleetStory {
  const askedAt = story.at
  meanwhile(story.wait(50))
  story.wait(50).tell('m1', { kind: 'unit.denied', unit: DB, askedAt })
  return story
}

describe('known-everywhere', () => {
  test('is violated by a machine that does not know of a unit', () => {
    breaks(denied(made()), 'known-everywhere', /^m1 said at 00:01\.1 that there is no db\.service, which was there/)
  })

  test.each<[string, FleetStory]>([
    ['was never made', denied(new FleetStory().wait(1000))],
    ['had been destroyed', denied(made().destroy(DB).wait(1000))],
    ['was destroyed meanwhile', denied(made(), (story) => story.destroy(DB))],
    ['was gone for a moment', denied(made(), (story) => story.destroy(DB).create(DB))],
    ['was made meanwhile', denied(new FleetStory().wait(1000), (story) => story.create(DB))],
  ])('holds of a unit that %s', (_, story) => {
    expect(violatedBy(story.judged())).toEqual([])
  })
})
