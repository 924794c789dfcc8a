// A unit that was stopped and started is at rest like one that has done its work, and has not done it.

import { expect, test } from '@jest/globals'
import { FleetState } from './fleet-state.ts'
import { FleetStory, GLOBAL, PLAIN } from './fleet-story-fixture.ts'

const DB = 'db.service'

function pendingWork({ setting, events }: FleetStory): string | undefined {
  const state = new FleetState(setting.topology)
  for (const event of events) state.see(event)
  return state.firstPending(() => false)
}

const running = (text = PLAIN) => new FleetStory(1).create(DB, text).run(DB, 'm0')
const stopping = (story: FleetStory) => story.set(DB, 'loaded').shows(DB, 'm0', 'deactivating', 'stop-sigterm')
const over = (story: FleetStory) => story.down(DB, 'm0').load(DB, 'm0')
const stoppedAndStarted = (story: FleetStory) => over(stopping(story)).set(DB, 'launched')

test.each<[string, FleetStory]>([
  ['that is global', stoppedAndStarted(new FleetStory(1).create(DB, GLOBAL).runGlobal(DB, 'm0'))],
  ['that was started while it stopped, and has kept its claim', over(stopping(running()).set(DB, 'launched'))],
])('one %s has to run again', (_, story) =>
  expect(pendingWork(story)).toBe('db.service was stopped on m0, and not started again'),
)

test('it may end by itself once it has', () =>
  expect(pendingWork(over(stoppedAndStarted(running()).starts(DB, 'm0')))).toBeUndefined())

test('it is not waited for where systemd may have stopped it with another', () =>
  expect(pendingWork(stoppedAndStarted(running(`[Unit]\nPartOf=a.service\n\n${PLAIN}`)))).toBeUndefined())

test('one that has run, and that its timer starts again, is not waited for', () => {
  const again = (story: FleetStory) => over(story).shows(DB, 'm0', 'activating', 'start')
  const timer = running().create('db.timer', '[Timer]\nOnActiveSec=1\n').place('db.timer', 'm0').claim('db.timer', 'm0')
  expect(pendingWork(again(running()))).toBe('db.service is activating on m0')
  expect(pendingWork(again(timer.shows('db.timer', 'm0', 'active', 'waiting')))).toBeUndefined()
})

test.each([
  ['After=db.service', '', undefined],
  ['', 'Before=web.service', undefined],
  ['After=cache.service', '', undefined],
  ['Before=db.service', '', 'web.service was never started on m0'],
])('systemd keeps a start waiting behind a unit that waits for its restart: "%s", "%s"', (ofWeb, ofDb, pending) => {
  const story = running(`[Unit]\n${ofDb}\n${PLAIN}`).down(DB, 'm0').shows(DB, 'm0', 'activating', 'auto-restart')
  for (const [name, order] of Object.entries({ 'cache.service': `After=${DB}`, 'web.service': ofWeb })) {
    story.create(name, `[Unit]\n${order}\n${PLAIN}`).place(name, 'm0').claim(name, 'm0').load(name, 'm0')
  }
  expect(pendingWork(story)).toBe(pending)
})

test('of a process that is left, it is said where its own file has systemd leave it', () => {
  const left = (text: string) => pendingWork(running(text).set(DB, 'loaded').load(DB, 'm0'))
  expect(left(PLAIN)).toBe('a process of db.service still runs on m0')
  expect(left(`${PLAIN}KillMode=none\n`)).toMatch(/on m0 \(with KillMode=none, /)
})
