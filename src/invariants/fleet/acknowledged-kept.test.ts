import { describe, expect, test } from '@jest/globals'
import { violatedBy } from '../../harness/judge.ts'
import { FleetStory, service } from './fleet-story-fixture.ts'
import { breaks } from '../updates/update-story-fixture.ts'

const DB = 'db.service'
const running = () => new FleetStory().create(DB).run(DB, 'm0')
const holds = (story: FleetStory): void => expect(violatedBy(story.judged())).toEqual([])

describe('acknowledged-kept', () => {
  const KEY = `/_coreos.com/fleet/job/${DB}`

  test.each<[string, FleetStory, RegExp]>([
    [
      'a submission that the store never had',
      ((story) => {
        story.tell('m0', {
          kind: 'unit.asked',
          request: 9,
          change: 'create',
          unit: 'b.service',
          hash: '0',
          targetState: 'loaded',
        })
        story.tell('m0', { kind: 'unit.acknowledged', request: 9, unit: 'b.service', revision: 99 })
        return story
      })(running()),
      /^b\.service: create was acknowledged at 00:00\.0 as of revision 99, and the store has no such write\.$/,
    ],
    [
      'a unit that is gone, and nobody asked for that',
      ((story) => (
        story.txn([`${KEY}/object`, undefined], [`${KEY}/target-state`, undefined], [`${KEY}/target`, undefined]),
        story
      ))(running()),
      /^db\.service was gone at 00:00\.0 \(revision \d+\), and nobody had asked for that\.$/,
    ],
    [
      'a target state that nobody asked for',
      ((story) => (story.txn([`${KEY}/target-state`, 'inactive']), story))(running()),
      /^db\.service was changed at/,
    ],
    [
      'another target state than the one that was acknowledged',
      stateWritten('loaded', 'inactive'),
      /^db\.service was changed at/,
    ],
    [
      'a second submission in place of the first',
      running().create(DB, service('Global=true')),
      /^db\.service was changed at/,
    ],
    [
      'a word that is no target state, and nobody wrote',
      stateWritten('loaded', 'bogus'),
      /^db\.service was changed at/,
    ],
    ['an answer that is lost, and explains two changes', twice(), /^db\.service was changed at/],
    ['a change that is made before it is asked for', early(), /^db\.service was gone at/],
  ])('is violated by %s', (_, story, sentence) => breaks(story, 'acknowledged-kept', sentence))

  /** Its first step is told that all is well, after the platform has done this. */
  function answered(
    verb: string,
    done: (story: FleetStory) => unknown,
    outcome: 'ok' | 'fail' | 'unknown' = 'ok',
    detail = '204',
  ): FleetStory {
    const story = running().wait(1_000)
    const step = { when: { at: 0 }, do: verb, machine: 'm0', unit: DB }
    story.setting = { ...story.setting, steps: [step] } as typeof story.setting
    story.say('conductor', { kind: 'step.applied', step: 1, does: verb })
    done(story)
    story.say('conductor', { kind: 'operator.answered', step: 1, does: verb, outcome, detail })
    return story
  }

  test.each([
    ['stop-unit', 'loaded', (story: FleetStory) => story.set(DB, 'loaded')],
    ['unload-unit', 'inactive', (story: FleetStory) => story.set(DB, 'inactive').set(DB, 'launched')],
    ['destroy-unit', 'destroyed', (story: FleetStory) => story.destroy(DB)],
  ])('is violated by an API that says yes to %s and does nothing', (verb, state, done) => {
    const sentence = new RegExp(
      `^Step 1 .* was answered as done at 00:01\\.\\d, .* never had db\\.service as ${state} meanwhile\\.$`,
    )
    breaks(
      answered(verb, () => undefined),
      'acknowledged-kept',
      sentence,
    )
    holds(answered(verb, done))
  })

  test('is violated by an API that says of a write of unknown outcome that it was not made', () => {
    const unanswered = (story: FleetStory) => {
      story.tell('m0', { kind: 'unit.asked', request: 99, change: 'set', unit: DB, hash: null, targetState: 'loaded' })
      story.txn([`${KEY}/target-state`, 'loaded'])
    }
    const sentence = /^db\.service was changed at .* whoever had asked for that was told at .* that it was not\.$/
    breaks(answered('stop-unit', unanswered, 'unknown', '503: nothing was changed'), 'acknowledged-kept', sentence)
    breaks(answered('stop-unit', unanswered, 'fail', '409'), 'acknowledged-kept', sentence)
    holds(answered('stop-unit', unanswered, 'unknown', '503: it is not known whether the change was made'))
    holds(answered('stop-unit', unanswered, 'unknown', 'no answer in time'))
  })

  function stateWritten(asked: string, written: string): FleetStory {
    const story = running()
    story.tell('m0', { kind: 'unit.asked', request: 9, change: 'set', unit: DB, hash: null, targetState: asked })
    const revision = story.txn([`${KEY}/target-state`, written])
    story.tell('m0', { kind: 'unit.acknowledged', request: 9, unit: DB, revision })
    return story
  }

  /** The write of one request, made by nobody a second time. */
  function twice(): FleetStory {
    const story = running()
      .unanswered((told) => told.set(DB, 'loaded'))
      .set(DB, 'launched')
    story.txn([`${KEY}/target-state`, 'loaded'])
    return story
  }

  function early(): FleetStory {
    const story = running()
    story.txn([`${KEY}/object`, undefined], [`${KEY}/target-state`, undefined], [`${KEY}/target`, undefined])
    story
      .wait(50)
      .tell('m0', { kind: 'unit.asked', request: 9, change: 'destroy', unit: DB, hash: null, targetState: null })
    return story
  }

  test('holds where a broken client asked for a target state that is none', () => holds(stateWritten('bogus', 'bogus')))

  test('holds where an answer was lost and it happened all the same, or never did', () => {
    const lost = running().unanswered((story) =>
      story.set(DB, 'loaded').replace(DB, service('Conflicts=x.service')).destroy(DB),
    )
    lost.tell('m0', { kind: 'unit.asked', request: 99, change: 'destroy', unit: DB, hash: null, targetState: null })
    holds(lost)
  })

  test('holds where a change happens long after it was asked for, and after others', () => {
    const story = running()
    story.tell('m0', { kind: 'unit.asked', request: 99, change: 'destroy', unit: DB, hash: null, targetState: null })
    story.set(DB, 'loaded').set(DB, 'launched').wait(60_000)
    story.txn([`${KEY}/object`, undefined], [`${KEY}/target-state`, undefined], [`${KEY}/target`, undefined])
    holds(story)
  })

  test('holds for what engines and agents write of a unit', () => holds(running().move(DB, 'm0', 'm1')))
})
