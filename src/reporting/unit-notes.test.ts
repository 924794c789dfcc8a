import { expect, test } from '@jest/globals'
import { FleetStory } from '../invariants/fleet/fleet-story-fixture.ts'
import { unitNotes } from './unit-notes.ts'

test('of a unit that never had a place the reason is given, and not of one that found one later', () => {
  const story = new FleetStory().create('a.service').create('b.service')
  for (const unit of ['a.service', 'b.service']) {
    story.tell('m0', { kind: 'unit.unplaceable', unit, why: { m0: 'no ssd', m1: 'no ssd' } })
  }
  const notes = unitNotes(story.place('b.service', 'm0').events)
  expect(notes.find(({ about }) => about === 'no place')?.says).toMatch(/^a\.service \([^;]*no ssd[^;]*\)$/)
})

test('so it is of one that has lost its place', () => {
  const story = new FleetStory().create('a.service').place('a.service', 'm0')
  story.tell('m0', { kind: 'unit.unplaceable', unit: 'a.service', why: { m1: 'no ssd' } })
  expect(unitNotes(story.events).find(({ about }) => about === 'no place')?.says).toMatch(/^a\.service \(.*no ssd/)
})
