import { describe, expect, test } from '@jest/globals'
import { FleetStory, PLAIN, service } from './fleet-story-fixture.ts'
import { about, breaks } from '../updates/update-story-fixture.ts'

const DB = 'db.service'
const running = (text = PLAIN) => new FleetStory(3, { m0: { metadata: { zone: 'a' } } }).create(DB, text).run(DB, 'm0')

describe('moved-with-reason', () => {
  const says = /^db\.service was taken from m0 at 00:0\d\.\d \(revision \d+\), which was there and could run it\.$/

  test.each<[string, FleetStory]>([
    ['that is there', running()],
    ['that has what it requires', running(service('MachineMetadata=zone=a', 'MachineID=m0'))],
    ['whose neighbours have nothing against it', running().create('a.service').run('a.service', 'm0')],
    ['that a global rival has to spare', running().create('a.service', service('Global=true', `Conflicts=${DB}`))],
    ['that was away long ago', running().lose('m0').join('m0').wait(9_000)],
  ])('is violated by a unit that is taken from a machine %s', (_, story) =>
    breaks(story.displace(DB, 'm0'), 'moved-with-reason', says),
  )

  const beside = (text: string) => running().create('a.service', text)

  test.each<[string, FleetStory]>([
    ['is not to run any more', running().set(DB, 'inactive')],
    ['was on a machine that is gone', running().expire('m0', DB).lead('m1')],
    ['requires other metadata', running(service('MachineMetadata=zone=a')).metadata('m0', 'zone', 'b')],
    ['is replaced', beside(service(`Replaces=${DB}`))],
    ['conflicts with what comes', beside(service(`Conflicts=${DB}`)).place('a.service', 'm0')],
    ['has lost its peer', running(service('MachineOf=a.service'))],
  ])('holds for a unit that %s, and counts it', (_, story) => {
    const verdict = about(story.displace(DB, 'm0', 'm1').judged(), 'moved-with-reason')
    expect(verdict).toEqual({ kind: 'holds', judged: 1 })
  })

  test('says nothing of a unit that gets another file, or is destroyed', () => {
    const story = running().replace(DB, service('MachineID=m1')).run(DB, 'm1').destroy(DB)
    expect(about(story.judged(), 'moved-with-reason')).toEqual({ kind: 'holds', judged: 0 })
  })
})
