import { describe, expect, test } from '@jest/globals'
import { says, Story } from './update-story-fixture.ts'

function shows(story: Story, state: string, version: string): Story {
  story.tell('m0', { kind: 'update.status', machine: 'm0', status: `UPDATE_STATUS_${state}`, version })
  return story
}

const offeredNewer = (story = new Story()): Story => story.install('m0', '1.1.0').checked('m0', 'update', '1.2.0')
const complaint = (story: Story): string => says(story.judged(), 'installed-boots-next')
const afterOldBoot = (story: Story): string => complaint(story.reboot('m0').boot('m0', 'a', '1.0.0'))

describe('an update that a newer one is to replace', () => {
  test('may be out of the boot order, where the engine never says that a payload is whole', () => {
    expect(afterOldBoot(offeredNewer())).toBe('')
  })

  test('stays in it until then, where the engine does', () => {
    expect(afterOldBoot(offeredNewer(shows(new Story(), 'FINALIZING', '1.1.0')))).toMatch(/and booted 1.0.0/)
  })

  test('stays in it where the newer one is refused', () => {
    const story = offeredNewer()
    story.tell('m0', { kind: 'update.refused', machine: 'm0', version: '1.2.0', code: 10, why: 'altered' })
    expect(afterOldBoot(story)).toMatch(/and booted 1.0.0/)
  })

  test('does not wait for the reboot once its slot is written over', () => {
    const story = shows(offeredNewer().writing('m0', 'b', '1.2.0'), 'UPDATED_NEED_REBOOT', '1.1.0')
    expect(complaint(story)).toMatch(/1.1.0 waits for the reboot, though it had begun to write 1.2.0/)
  })

  test('unless it was found whole, and is installed again', () => {
    const story = offeredNewer().writing('m0', 'b', '1.2.0').installed('m0', 'b', '1.1.0')
    expect(complaint(shows(story, 'UPDATED_NEED_REBOOT', '1.1.0'))).toBe('')
  })
})
