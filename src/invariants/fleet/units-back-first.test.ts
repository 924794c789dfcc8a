import { expect, test } from '@jest/globals'
import { encodeUnitState } from '../../fleet/registry/codecs.ts'
import { about, breaks } from '../updates/update-story-fixture.ts'
import { FleetStory, service } from './fleet-story-fixture.ts'

const DB = 'db.service'
/** It goes down with a unit that stays its own. */
const rebooted = (): FleetStory => new FleetStory().create(DB).run(DB, 'm1').wait(5_000).off('m1').down(DB, 'm1')

test('units-back-first is violated by a boot that is good before the unit of that machine was started', () =>
  breaks(
    rebooted().back('m1'),
    'units-back-first',
    /^The boot of m1 was marked good at 00:05\.\d, and db\.service, which is to run there, had not been started\.$/,
  ))

test('it says nothing of a unit that came while the machine booted, or was not to run', () => {
  const late = new FleetStory().create(DB).off('m1').back('m1').run(DB, 'm1')
  const loaded = new FleetStory().create(DB, undefined, 'loaded').place(DB, 'm1').off('m1').back('m1')
  for (const story of [late, loaded]) {
    expect(about(story.judged(), 'units-back-first')).toMatchObject({ kind: 'holds' })
  }
})

/** It reboots under the lock, and another machine gets its unit meanwhile. */
const moved = (): FleetStory => {
  const story = new FleetStory().create(DB).run(DB, 'm1').wait(5_000).acquire('m1').begin('m1')
  return story.down(DB, 'm1').expire('m1', DB).displace(DB, 'm1').place(DB, 'm2').claim(DB, 'm2').join('m1')
}

test('it is violated by a boot that is good while a unit that left the machine starts elsewhere', () =>
  breaks(
    moved().shows(DB, 'm2', 'activating', 'start-pre').wait(1_000).back('m1'),
    'units-back-first',
    /db\.service, which ran there before and is to run on m2 since, had not been started\.$/,
  ))

test('but not once that one runs, or has come as far as it will, or is to run no more', () => {
  const started = moved().up(DB, 'm2')
  const again = moved().shows(DB, 'm2', 'activating', 'auto-restart')
  const unwanted = moved().set(DB, 'loaded')
  for (const story of [started, again, unwanted]) {
    expect(about(story.wait(1_000).back('m1').judged(), 'units-back-first')).toMatchObject({ kind: 'holds' })
  }
})

/** It reboots under the lock, and is in the registry again before any machine has its unit. */
const unplaced = (before = new FleetStory()): FleetStory => {
  const story = before.create(DB).run(DB, 'm1').wait(5_000).acquire('m1').begin('m1')
  return story.down(DB, 'm1').expire('m1', DB).displace(DB, 'm1').wait(1_000).join('m1')
}

test('it is violated by a boot that is good while a unit that left the machine waits for one', () => {
  breaks(unplaced().wait(1_000).back('m1'), 'units-back-first', /which ran there before, still waited for a machine\.$/)
  expect(about(unplaced().set(DB, 'inactive').back('m1').judged(), 'units-back-first')).toMatchObject({ kind: 'holds' })
})

test('a replacer of that unit excuses the boot only of the machine that it is on', () => {
  const replacedOn = (machine: string): FleetStory =>
    unplaced(
      new FleetStory().create('new.service', service(`Replaces=${DB}`), 'loaded').place('new.service', machine),
    ).back('m1')
  breaks(replacedOn('m2'), 'units-back-first', /still waited for a machine\.$/)
  expect(about(replacedOn('m1').judged(), 'units-back-first')).toMatchObject({ kind: 'holds' })
})

/** The unit runs on the other machine, which says whether it is known not to answer. */
function starting(silent: boolean): FleetStory {
  const story = moved().up(DB, 'm2')
  const state = { unit: DB, machine: 'm2', load: 'loaded', active: 'active', sub: 'running', hash: story.hash(DB) }
  return story.states(DB, 'm2', encodeUnitState({ ...state, launched: true, silent }))
}

test('it is violated by a boot that is good while such a unit is about to answer', () =>
  breaks(
    starting(true).wait(100).back('m1').wait(1_000).answers(DB, 'm2'),
    'units-back-first',
    /and is to run on m2 since, did not answer yet\.$/,
  ))

test.each<[string, FleetStory]>([
  ['has answered', starting(true).answers(DB, 'm2').back('m1')],
  ['never will', starting(true).back('m1').wait(1_000)],
  ['was waited for', starting(true).wait(60_000).back('m1').wait(1_000).answers(DB, 'm2')],
  ['was not known to have a port', starting(false).back('m1').wait(1_000).answers(DB, 'm2')],
])('but not where it %s', (_, story) =>
  expect(about(story.judged(), 'units-back-first')).toMatchObject({ kind: 'holds' }),
)
