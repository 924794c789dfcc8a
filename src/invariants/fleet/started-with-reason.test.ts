import { expect, test } from '@jest/globals'
import { about, breaks } from '../updates/update-story-fixture.ts'
import { FleetStory, GLOBAL, PLAIN, withService } from './fleet-story-fixture.ts'

const DB = 'db.service'
const over = (story: FleetStory, how = 'exited with 1') => story.down(DB, 'm0', how).load(DB, 'm0').wait(5_000)
const ended = (text = PLAIN, how?: string) => over(new FleetStory().wait(5_000).create(DB, text).run(DB, 'm0'), how)
const endedGlobal = () => over(new FleetStory().wait(5_000).create(DB, GLOBAL).runGlobal(DB, 'm0'))

function told(story: FleetStory, fact: Parameters<FleetStory['tell']>[1]): FleetStory {
  story.tell('m0', fact)
  return story
}
const fenced = (story: FleetStory) => told(story, { kind: 'fleet.fenced', machine: 'm0', units: [] })
const restarted = (story: FleetStory) => told(story, { kind: 'fleet.started', machine: 'm0' })
const running = () => new FleetStory().create(DB).run(DB, 'm0').wait(1_000)
/** The daemon is started anew while the unit's ExecStartPre= runs. */
function restartedEarly(): FleetStory {
  const story = new FleetStory().create(DB).place(DB, 'm0').claim(DB, 'm0').shows(DB, 'm0', 'activating', 'start-pre')
  return restarted(story.wait(1_000)).shows(DB, 'm0', 'activating', 'start-pre')
}

test.each<[string, FleetStory]>([
  ['for no reason', ended()],
  ['though its file says not to', ended(withService('Restart=no'))],
  ['whose command was merely written anew', ended(withService('ExecStart=\nExecStart=/usr/bin/true'))],
  ['that a new daemon had taken over', over(restarted(running()).claim(DB, 'm0').wait(4_000))],
  ['that was taken over while it started', over(restartedEarly().claim(DB, 'm0').wait(4_000).starts(DB, 'm0'))],
  ['that is global, after a lost session', fenced(endedGlobal().off('m2', 'power-cut').expire('m0')).join('m0')],
])('started-with-reason is violated by a unit that runs again %s', (_, story) =>
  breaks(
    story.starts(DB, 'm0'),
    'started-with-reason',
    /^m0 ran db\.service again at 00:10\.\d, which had ended there at 00:05\.\d, and nobody had asked for that\.$/,
  ),
)

test.each<[string, FleetStory]>([
  ['was stopped and started', ended().set(DB, 'loaded').set(DB, 'launched')],
  ['was destroyed and made again', ended().destroy(DB).create(DB).place(DB, 'm0')],
  ['is to be restarted', ended(withService('Restart=on-failure'))],
  ['has a second command', ended(withService('Type=oneshot\nExecStart=/usr/bin/true'))],
  ['has a timer', ended().create('db.timer', '[Timer]\nOnUnitActiveSec=1\n')],
  ['another unit starts by a command', ended().create('job.service', withService('ExecStopPost=systemctl start db'))],
  ['a new daemon has found', restarted(ended())],
  ['ended before a new daemon had its claim', over(restarted(running()).wait(4_000))],
  ['was being started when a new daemon came', over(restartedEarly().wait(4_000).starts(DB, 'm0'))],
  ['its machine had given up', fenced(ended())],
])('it holds for one that %s', (_, story) =>
  expect(about(story.starts(DB, 'm0').judged(), 'started-with-reason')).toEqual({ kind: 'holds', judged: 1 }),
)

test('a unit that was killed has not ended by itself', () => {
  const story = ended(PLAIN, 'killed by SIGKILL').starts(DB, 'm0')
  expect(about(story.judged(), 'started-with-reason')).toEqual({ kind: 'holds', judged: 0 })
})
