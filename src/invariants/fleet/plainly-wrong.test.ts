// The judge's own reading of which units are to be where, in clusters that have come to rest.

import { describe, expect, test } from '@jest/globals'
import { settlingOf } from '../history/settling.ts'
import { viewOf } from '../history/view.ts'
import { FleetStory, GLOBAL, PLAIN, service } from './fleet-story-fixture.ts'
import { heldBack, plainlyWrong } from './plainly-wrong.ts'
import { registryAsOf } from './registry-history.ts'

const DB = 'db.service'

function wrong(story: FleetStory, isQuiet = true): string | undefined {
  story.phase('heal').phase('settle')
  if (isQuiet) story.say('conductor', { kind: 'quiet' })
  story.phase('judge')
  const view = viewOf(story.setting, story.events)
  return plainlyWrong(view, settlingOf(view)!)
}

const placed = (text = PLAIN, targetState?: 'loaded' | 'inactive') =>
  new FleetStory().create(DB, text, targetState).place(DB, 'm1')
const everywhere = () => new FleetStory().create(DB, GLOBAL).runGlobal(DB, 'm0').runGlobal(DB, 'm1')

test.each<[string, FleetStory, string]>([
  ['that was scheduled', placed(), 'm1'],
  ['that is only to be loaded', placed(PLAIN, 'loaded'), 'm1'],
  ['that is global', everywhere(), 'm2'],
  ['that was unloaded', placed().load(DB, 'm1').unload(DB, 'm1'), 'm1'],
])('a unit %s is missing where it does not lie', (_, story, machine) =>
  expect(wrong(story)).toBe(`${DB} is to be on ${machine}, and is not there`),
)

test.each<[string, FleetStory]>([
  ['lies there', placed().load(DB, 'm1')],
  ['is not wanted', placed(PLAIN, 'inactive').displace(DB, 'm1')],
  ['has no machine', new FleetStory().create(DB)],
  ['is on every machine', everywhere().runGlobal(DB, 'm2')],
  ['may not be on that machine', placed(service('MachineID=m0'))],
])('none that %s', (_, story) => expect(wrong(story)).toBeUndefined())

test('nothing is said of a cluster that has not come to rest', () => expect(wrong(placed(), false)).toBeUndefined())

const WEB = 'web.service'
const together = (text: string) => placed().create(WEB, text).place(WEB, 'm1')

test('a unit is not where another one replaces it', () => {
  expect(wrong(together(service(`Replaces=${DB}`)))).toBe(`${DB} is on m1, where ${WEB} replaces it`)
  expect(wrong(together(service('Replaces=d*')))).toBe(`${DB} is on m1, where ${WEB} replaces it`)
  expect(wrong(together(service('Replaces=other.service')).load(DB, 'm1').load(WEB, 'm1'))).toBeUndefined()
})

test('a global unit is missed beside one with Replaces=, unless that names it', () => {
  const beside = (replaced: string) =>
    everywhere()
      .create(WEB, service(`Replaces=${replaced}`))
      .place(WEB, 'm2')
      .load(WEB, 'm2')
  expect(wrong(beside('other.service'))).toBe(`${DB} is to be on m2, and is not there`)
  expect(wrong(beside(DB))).toBeUndefined()
})

test('nor does it stay where its peer has left, or the metadata has changed', () => {
  const following = () =>
    together(service('MachineOf=a.service', `MachineOf=${DB}`))
      .load(WEB, 'm1')
      .load(DB, 'm1')
  const withPeers = () => following().create('a.service').place('a.service', 'm1').load('a.service', 'm1')
  expect(wrong(withPeers())).toBeUndefined()
  expect(wrong(withPeers().destroy(DB).unload(DB, 'm1'))).toBe(`${WEB} is on m1, and its peer ${DB} is not`)
  const zoned = () => placed(service('MachineMetadata=zone=a')).metadata('m1', 'zone', 'a').load(DB, 'm1')
  expect(wrong(zoned())).toBeUndefined()
  expect(wrong(zoned().metadata('m1', 'zone', 'b'))).toBe(`${DB} is on m1, whose metadata is not what it requires`)
})

describe('a unit that is shown as failed', () => {
  const failed = (story: FleetStory) => story.shows(DB, 'm1', 'failed', 'failed')
  const loaded = (targetState?: 'loaded') => placed(PLAIN, targetState).load(DB, 'm1').claim(DB, 'm1')

  test('has not had its turn where nothing of it ever began', () =>
    expect(wrong(failed(loaded()))).toBe(`${DB} is shown as failed on m1, where it was never let run`))

  test('nor has one that is only loaded, where one that is to run needs it', () => {
    const story = loaded('loaded').create(WEB, `${PLAIN}[Unit]\nRequires=${DB}\n`).place(WEB, 'm1').load(WEB, 'm1')
    expect(wrong(failed(story))).toBe(`${DB} is shown as failed on m1, where it was never let run`)
  })

  test('had not had it at a moment before it was started after all', () => {
    const story = failed(loaded()).wait(60_000).up(DB, 'm1').shows(DB, 'm1', 'active', 'running').wait(10_000)
    const view = viewOf(story.setting, story.events)
    const at = (ms: number) => heldBack(view, registryAsOf(view, ms)!, ms)
    expect([at(30_000), at(70_000)]).toEqual([expect.stringContaining('never let run'), undefined])
  })

  const told = (story: FleetStory) => {
    story.say('m1.1', { kind: 'unit.failed', machine: 'm1', unit: DB, result: 'start-limit-hit', says: '' })
    return story
  }

  test.each<[string, FleetStory]>([
    ['it was seen to begin', loaded().shows(DB, 'm1', 'activating', 'start-pre')],
    ['a process of it came up', loaded().up(DB, 'm1').down(DB, 'm1', 'exited with 1')],
    ['its failure is told', told(loaded())],
    ['it is only to be loaded', loaded('loaded')],
  ])('may stay so where %s', (_, story) => expect(wrong(failed(story))).toBeUndefined())
})
