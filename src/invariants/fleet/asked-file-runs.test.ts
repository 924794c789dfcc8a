import { describe, expect, test } from '@jest/globals'
import { FleetStory, PLAIN, service } from './fleet-story-fixture.ts'
import { about, breaks } from '../updates/update-story-fixture.ts'

const DB = 'db.service'
const OTHER = service('Conflicts=x.service')
const running = () => new FleetStory().create(DB).run(DB, 'm0')

/** Its first step brings this file, and is told that all is well. */
function brought(story: FleetStory, file: string, outcome: 'ok' | 'fail' = 'ok'): FleetStory {
  const step = { do: 'start-unit', machine: 'm0', unit: DB, file, when: { at: 0 } } as const
  story.setting = { ...story.setting, steps: [step] } as typeof story.setting
  story.say('operator', { kind: 'operator.answered', step: 1, does: 'start it', outcome, detail: '204' })
  return story
}

describe('asked-file-runs', () => {
  test('is violated by a file that was accepted, and is nowhere', () =>
    breaks(
      brought(running(), OTHER),
      'asked-file-runs',
      /^Whoever brought a file for db\.service was told at 00:00\.\d that all is well, and the registry never had that file\.$/,
    ))

  test('is violated by a start that was given to the file of somebody else', () =>
    breaks(
      brought(new FleetStory().create(DB, PLAIN, 'loaded').replace(DB, OTHER, 'loaded').set(DB, 'launched'), PLAIN),
      'asked-file-runs',
      /and the registry never had that file as launched\.$/,
    ))

  test('holds for the file that is there, however it is written, and for one that was refused', () => {
    const spaced = `# mine\r\n${PLAIN.replaceAll('\n', '\r\n')}`
    expect(about(brought(running(), spaced).judged(), 'asked-file-runs')).toEqual({ kind: 'holds', judged: 2 })
    expect(about(brought(running(), OTHER, 'fail').judged(), 'asked-file-runs')).toEqual({ kind: 'holds', judged: 1 })
  })

  test('is violated by a process of the file before', () => {
    const { hash } = running().events.findLast(({ kind }) => kind === 'unit.up') as unknown as { readonly hash: string }
    const story = running().stop(DB, 'm0').replace(DB, OTHER).place(DB, 'm0').claim(DB, 'm0').load(DB, 'm0')
    story.say('world', { kind: 'unit.up', machine: 'm0', unit: DB, process: 'p', hash })
    breaks(
      story,
      'asked-file-runs',
      /^m0 started db\.service at .* from another file than the one .* since 00:00\.\d\.$/,
    )
  })

  test('holds for a unit that was replaced and runs anew', () => {
    const story = running().replace(DB, OTHER).stop(DB, 'm0').run(DB, 'm0')
    expect(about(story.judged(), 'asked-file-runs')).toEqual({ kind: 'holds', judged: 2 })
  })
})
