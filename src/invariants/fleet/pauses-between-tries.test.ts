import { expect, test } from '@jest/globals'
import { about, breaks } from '../updates/update-story-fixture.ts'
import { FleetStory } from './fleet-story-fixture.ts'

const failed = (story: FleetStory, task = 'stop'): FleetStory => {
  story.tell('m0', { kind: 'unit.task-failed', unit: 'db.service', machine: 'm0', task, why: 'refused' })
  return story
}
const once = (): FleetStory => failed(new FleetStory())
function begunAnew(story: FleetStory): FleetStory {
  story.tell('m0', { kind: 'fleet.started', machine: 'm0' })
  return story
}
const PAUSE_MS = once().setting.tuning.fleet!.agentIntervalMs

test('pauses-between-tries is violated by an agent that tries again at once', () =>
  breaks(failed(once().wait(20)), 'pauses-between-tries', /^m0 could not stop db\.service at 00:00\.0, and tried again \d\d ms later\.$/)) // oxfmt-ignore

test.each<[string, FleetStory]>([
  ['has waited', failed(once().wait(PAUSE_MS))],
  ['does something else', failed(once().wait(20), 'start')],
  ['has begun anew', failed(begunAnew(once().wait(20)))],
])('it holds for one that %s', (_, story) => expect(about(story.judged(), 'pauses-between-tries').kind).toBe('holds'))
