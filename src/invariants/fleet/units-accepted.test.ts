// Who brings a unit that is in order is not refused.

import { describe, expect, test } from '@jest/globals'
import { jobKey } from '../../fleet/registry/keys.ts'
import { violatedBy } from '../../harness/judge.ts'
import { about, breaks } from '../updates/update-story-fixture.ts'
import { FleetStory, PLAIN, service } from './fleet-story-fixture.ts'

interface Asked {
  readonly unit?: string
  readonly file?: string
  readonly outcome?: 'ok' | 'fail' | 'unknown'
  readonly detail?: string
}

/** Its only step brings this file. */
const bringing = ({ unit = 'db@1.service', file = PLAIN }: Asked = {}): FleetStory =>
  doing({ do: 'start-unit', unit, file })

function doing(what: object): FleetStory {
  const story = new FleetStory()
  const step = { ...what, machine: 'm0', when: { at: 0 } }
  story.setting = { ...story.setting, steps: [step] } as typeof story.setting
  return story
}

function answered(story: FleetStory, outcome: 'ok' | 'fail' | 'unknown', detail: string): FleetStory {
  story.say('conductor', { kind: 'operator.answered', step: 1, does: 'start it', outcome, detail })
  return story
}

const asked = ({ outcome = 'fail', detail = '400: no.', ...brings }: Asked): FleetStory =>
  answered(bringing(brings), outcome, detail)

interface Way {
  readonly step?: object
  readonly outcome?: 'ok' | 'fail' | 'unknown'
  readonly detail?: string
  /** What happens just before the request. */
  readonly before?: (story: FleetStory) => unknown
  readonly waitMs?: number
}

/** Asked when the storm has lasted for a minute, with all machines up. */
function calm({ step, outcome = 'unknown', detail = '503', before = () => {}, waitMs = 5 }: Way = {}): FleetStory {
  const story = step ? doing(step) : bringing()
  for (const machine of ['m0', 'm1', 'm2']) story.tell(machine, { kind: 'boot.good', machine, boot: 1 })
  story.say('conductor', { kind: 'phase', phase: 'storm' })
  before(story.wait(60_000))
  story.say('conductor', { kind: 'step.applied', step: 1, does: 'start it' })
  return answered(story.wait(waitMs), outcome, detail)
}

const failing = (detail: string, way: Way = {}): FleetStory => calm({ outcome: 'fail', detail, ...way })

const DESTROY = { do: 'destroy-unit', unit: 'db.service' }
const STOP = { do: 'stop-unit', unit: 'db.service' }
const LIST = { do: 'list', what: 'units' }
const SET = { do: 'set-metadata', key: 'disk', value: 'ssd' }

const having = (unit: string) => (story: FleetStory) => story.create(unit, PLAIN, 'inactive').wait(1_000)
const garbage = (unit: string) => (story: FleetStory) => story.txn([jobKey(unit, 'object'), '{'])

describe('units-accepted', () => {
  test.each<[string, Asked]>([
    ['an instance', {}],
    ['a unit', { unit: 'db.service' }],
    ['one that asks for something', { file: service('Global=true') }],
    ['a sidekick', { file: service('MachineOf=web@%i.service', 'Conflicts=db@*.service') }],
    ['a timer', { unit: 'db.timer' }],
  ])('is violated by a machine that refuses %s', (_, request) =>
    breaks(
      asked(request),
      'units-accepted',
      /^The request to start it was refused at 00:00\.\d, though it was in order: 400: no\.$/,
    ),
  )

  test('is violated by a machine that comes to nothing at once, though nothing is in its way', () =>
    breaks(
      calm(),
      'units-accepted',
      /^The request to start it came to nothing at 01:00\.\d, though nothing was in its way: 503\.$/,
    ))

  test.each<[string, string, Way]>([
    ['a start', '500', {}],
    [
      'the destruction of a template',
      '400',
      { step: { ...DESTROY, unit: 'db@.service' }, before: having('db@.service') },
    ],
    ['a destruction', '502', { step: DESTROY }],
    ['a list', '500', { step: LIST }],
    ['a list', '404', { step: LIST }],
    ['metadata', '500', { step: SET }],
    ['metadata', '400', { step: SET }],
    ['the stop of a unit that is there', '409', { step: STOP, before: having('db.service') }],
  ])('is violated by a machine that answers %s with %s, though nothing is in its way', (_, status, way) =>
    breaks(failing(status, way), 'units-accepted', new RegExp(`(failed|was refused) at .* in its way: ${status}\\.$`)),
  )

  test('and by a 404 for a unit that is there, which is untrue too', () =>
    expect(violatedBy(failing('404', { step: DESTROY, before: having('db.service') }).judged())).toEqual([
      'units-accepted',
      'known-everywhere',
    ]))

  test('is violated by a machine that never answers, though nothing is in its way', () =>
    breaks(calm({ detail: 'timed out', waitMs: 10_000 }), 'units-accepted', /came to nothing at .*: timed out\.$/))

  test('a record of another unit that cannot be read is no excuse', () => {
    const story = failing('500', { before: garbage('stray.service') })
    expect(about(story.judged(), 'units-accepted').kind).toBe('violated')
  })

  test.each<[string, FleetStory]>([
    ['sets metadata to half of a character', failing('400', { step: { ...SET, value: '\uD800' } })],
    ['fails as another machine goes', failing('500', { before: (story) => story.off('m1') })],
    ['fails at a record that cannot be read', failing('500', { step: STOP, before: garbage('db.service') })],
    ['is for a list with such a record', failing('500', { step: LIST, before: garbage('db.service') })],
    ['is about a unit that is not there', failing('404', { step: DESTROY })],
    ['loads a template', failing('400', { step: { ...STOP, unit: 'db@.service' }, before: having('db@.service') })],
    [
      'brings a wrong file for a unit that is there',
      failing('400', {
        step: { do: 'start-unit', unit: 'db.service', file: service('Global=true', 'MachineID=m0') },
        before: having('db.service'),
      }),
    ],
    ['comes to something', calm({ outcome: 'ok' })],
    ['takes its time', calm({ waitMs: 10_000 })],
    ['comes as another machine goes', calm({ before: (story) => story.off('m1') })],
  ])('holds of a request that %s', (_, story) => expect(about(story.judged(), 'units-accepted').kind).toBe('holds'))

  test.each<[string, Asked, number]>([
    ['is taken', { outcome: 'ok' }, 1],
    ['nobody answered', { outcome: 'unknown' }, 1],
    ['did not arrive', { detail: 'unreachable' }, 1],
    ['is about a template', { unit: 'db@.service' }, 0],
    ['brings nothing', { file: 'ExecStart' }, 0],
    ['brings what nobody can read', { file: '[Service' }, 0],
    ['is about a name that is none', { unit: 'd b.service' }, 0],
    ['brings options that exclude each other', { file: service('Global=true', 'MachineID=m0') }, 1],
  ])('holds of a request that %s', (_, request, judged) =>
    expect(about(asked(request).judged(), 'units-accepted')).toEqual({ kind: 'holds', judged }),
  )
})
