import { expect, test } from '@jest/globals'
import { judge } from '../../harness/judge.ts'
import { QUICK_UPDATES } from '../../machine/tuning.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import type { Behaviour } from '../../worlds/world.ts'
import { about, says, Story } from './update-story-fixture.ts'

const ID = 'bad-boot-not-kept'
const started = () =>
  new Story().publish('2.0.0').grant('m0', '2.0.0').install('m0', '2.0.0').reboot('m0').start('m0', 'b', '2.0.0')
const kept = (afterMs = QUICK_UPDATES.goodAfterMs) => started().wait(afterMs).good('m0')

/** @param builds how the schedule has built 2.0.0, each time that it was published */
function judged({ setting, events }: Story, ...builds: readonly Behaviour[]) {
  const published = { when: { at: 0 }, do: 'publish', version: '2.0.0', channel: 'alpha' } as const
  const steps = builds.map((behaviour) => ({ ...published, behaviour }))
  const schedule: Schedule = { seatrial: 'schedule', version: 1, seed: 1, ...setting, steps }
  return judge(schedule, events)
}

test.each(['unhealthy', 'hangs', 'never-boots'] as const)(
  'it is violated by a good boot of a release built as %s',
  (as) =>
    expect(says(judged(kept(), as), ID)).toMatch(
      /^m0 ran 2\.0\.0 from slot b, which is never healthy, and marked that boot good at .*\.$/,
    ),
)

test('and by a first boot that is good before its time, or an unhealthy one that goes on and on', () => {
  expect(says(judged(kept(100), 'boots'), ID)).toMatch(/good after 101 ms, and it is to last 400 ms\.$/)
  const runsFor = (ms: number) => {
    const story = started()
    story.tell('m0', { kind: 'machine.configured', machine: 'm0', channel: 'alpha', strategy: 'reboot', window: null })
    story.wait(ms).say('world', { kind: 'machine.off', machine: 'm0', why: 'reset' })
    return about(judged(story, 'unhealthy'), ID).kind
  }
  expect([runsFor(3_400), runsFor(10_000)]).toEqual(['holds', 'violated'])
})

test('it holds where the machine goes back', () => {
  const story = new Story().publish('2.0.0').fallBack('m0', '2.0.0', '1.0.0')
  expect(about(judged(story, 'unhealthy'), ID)).toEqual({ kind: 'holds', judged: 1 })
})

test.each<Behaviour[]>([['boots'], ['boots-second-try'], ['unhealthy', 'boots']])(
  'it says nothing of a release that may be well: %s',
  (...builds) => expect(about(judged(kept(), ...builds), ID)).toEqual({ kind: 'holds', judged: 0 }),
)
