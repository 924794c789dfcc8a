import { expect, test } from '@jest/globals'
import type { ListOf } from '../history/expected.ts'
import { about, breaks } from '../updates/update-story-fixture.ts'
import { FleetStory } from './fleet-story-fixture.ts'

const DB = 'db.service'

/** db runs on m0. An operator asks for a list, and gets this body once the platform has done that. */
function listed(
  what: ListOf,
  body: (story: FleetStory) => object,
  meanwhile: (story: FleetStory) => unknown = () => {},
) {
  const story = new FleetStory(2, { m1: { metadata: { zone: 'a' } } }).create(DB).run(DB, 'm0').wait(1_000)
  const step = { when: { at: 0 }, do: 'list', machine: 'm1', what }
  story.setting = { ...story.setting, steps: [step] } as typeof story.setting
  const detail = `200: ${JSON.stringify(body(story))}`
  story.say('conductor', { kind: 'step.applied', step: 1, does: 'list them' })
  meanwhile(story.wait(50))
  story.say('conductor', { kind: 'operator.answered', step: 1, does: 'list them', outcome: 'ok', detail })
  return story
}

const [M0, M1] = [{ id: 'm0' }, { id: 'm1', metadata: { zone: 'a' } }]
const FILE = { name: DB, currentState: 'launched', desiredState: 'launched', machineID: 'm0' }
const files = (changed: object) => () => ({ units: [{ ...FILE, ...changed }] })
const states = (changed: object) => (story: FleetStory) => ({
  states: [
    {
      ...{ name: DB, machineID: 'm0', hash: story.hash(DB) },
      ...{ systemdLoadState: 'loaded', systemdActiveState: 'active', systemdSubState: 'running', ...changed },
    },
  ],
})
const STOPPED = { systemdActiveState: 'inactive', systemdSubState: 'dead' }

test.each<[FleetStory, string]>([
  [listed('machines', () => ({ machines: [M0] })), 'nothing of m1, which was there with zone=a'],
  [
    listed('machines', () => ({ machines: [M0, { id: 'm1' }] })),
    'that m1 is there without metadata, though it was there with zone=a',
  ],
  [
    listed('machines', () => ({ machines: [M0, M1, { id: 'm2' }] })),
    'that m2 is there without metadata, though the registry had no such thing',
  ],
  [listed('unit-files', () => ({})), 'nothing of db.service, which was launched on m0 and to be launched'],
  [
    listed('unit-files', files({ currentState: 'inactive' })),
    'that db.service is inactive on m0 and to be launched, though it was launched on m0 and to be launched',
  ],
  [
    listed('units', () => ({})),
    'nothing of db.service on m0, which was loaded and active \\(running\\) from file \\w{7}',
  ],
  [
    listed('units', states(STOPPED)),
    'that db.service on m0 is loaded and inactive \\(dead\\) .*, though it was .*running.*',
  ],
])('lists-honest is violated: list %#', (story, told) =>
  breaks(story, 'lists-honest', new RegExp(`^Whoever was to list them was told at 00:01\\.\\d ${told}\\.$`)),
)

test.each<[string, FleetStory]>([
  ['all machines', listed('machines', () => ({ machines: [M0, M1] }))],
  ['some machines, and a page follows', listed('machines', () => ({ machines: [M0], nextPageToken: 'x' }))],
  [
    'no machine that is lost meanwhile',
    listed(
      'machines',
      () => ({ machines: [M0] }),
      (story) => story.lose('m1'),
    ),
  ],
  ['a unit as it is', listed('unit-files', files({}))],
  ['a unit as it was at first', listed('unit-files', files({}), (story) => story.set(DB, 'loaded'))],
  [
    'a unit as it is in the end',
    listed('unit-files', files({ desiredState: 'loaded' }), (story) => story.set(DB, 'loaded')),
  ],
  ['a state as it is', listed('units', states({}))],
  [
    'a state that came meanwhile',
    listed('units', states(STOPPED), (story) => story.shows(DB, 'm0', 'inactive', 'dead')),
  ],
  [
    'no state that went meanwhile',
    listed(
      'units',
      () => ({}),
      (story) => story.states(DB, 'm0', undefined),
    ),
  ],
])('it holds for a list with %s', (_, story) =>
  expect(about(story.judged(), 'lists-honest')).toEqual({ kind: 'holds', judged: 1 }),
)
