// A violation cites the event without which it would be none.

import { expect, test } from '@jest/globals'
import { about, Story } from './update-story-fixture.ts'

function cited(story: Story, id: string): readonly string[] {
  const verdict = about(story.judged(), id)
  return verdict.kind === 'violated' ? verdict.violation.events : []
}

const lastWrite = ({ events }: Story) => events.findLast(({ source }) => source === 'store')?.id

test('granted-once cites what the server knew before', () => {
  const story = new Story().publish('2.0.0').grant('m0', '2.0.0').instance('m0', { status: 'Installed' })
  const known = lastWrite(story)
  expect(cited(story.grant('m0', '2.0.0'), 'granted-once')).toContain(known)
})

test('rollout-rate cites the grants that fill the limit', () => {
  const story = new Story().publish('2.0.0').policy({ maxUpdatesPerPeriod: 1 }).grant('m0', '2.0.0')
  const grant = lastWrite(story)
  story.instance('m0', { status: 'Downloading' }).grant('m1', '2.0.0')
  expect(cited(story, 'rollout-rate')).toEqual([grant, lastWrite(story)])
})

test('floors-passed cites the grant that jumps', () => {
  const story = new Story().publish('2.0.0')
  const packages = story.catalogue.packages.map((one) => ({ ...one, floor: 'a new key' }))
  const grant = lastWrite(
    story
      .offer({ ...story.catalogue, packages })
      .publish('3.0.0')
      .grant('m0', '3.0.0'),
  )
  expect(cited(story.install('m0', '3.0.0').boot('m0', 'b', '3.0.0'), 'floors-passed')).toContain(grant)
})

test('whole-slots-boot cites the writing that was broken off', () => {
  const story = new Story().writing('m0', 'b', '2.0.0')
  const writing = story.events.at(-1)?.id
  story.tell('m0', { kind: 'boot.started', machine: 'm0', boot: 2 })
  story.say('world', { kind: 'machine.off', machine: 'm0', why: 'reset' })
  expect(cited(story, 'whole-slots-boot')).toContain(writing)
})
