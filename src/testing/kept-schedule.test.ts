import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeEach, expect, jest, test } from '@jest/globals'
import * as seatrial from '../index.ts'

const { reference, simWorld, QUICK_UPDATES } = seatrial

const warnings: string[] = []
beforeEach(() => {
  warnings.length = 0
  jest.spyOn(process, 'emitWarning').mockImplementation((says) => void warnings.push(String(says)))
})
afterEach(() => void jest.restoreAllMocks())

const out = join(mkdtempSync(join(tmpdir(), 'seatrial-kept-')), 'run')
afterAll(() => rmSync(join(out, '..'), { recursive: true }))

const trial = seatrial.expectTrial(reference)
const when = { at: 0 }

function written(step: seatrial.Step, channel = 'stable'): seatrial.Schedule {
  const machines = seatrial.cluster({ members: 1, workers: 1 }).machines.map((machine) => ({ ...machine, channel }))
  const steps: seatrial.Step[] = [step, { when, do: 'ask-reboot', machine: 'm1' }]
  return { seatrial: 'schedule', version: 1, seed: 1, topology: { machines }, tuning: QUICK_UPDATES, steps }
}

const sound = written({ when, do: 'set-max', group: 'app', max: 2 })
const misspelt = written({ when, do: 'set-max', group: 'apps', max: 2 })

test('the name of a file is not taken for its text', async () => {
  const named = written({ when, do: 'configure', machine: 'm0', text: '@update.conf' })
  const says = 'steps[0].text: "@update.conf" names a file'
  await expect(trial.toHoldOn(named, { out })).rejects.toThrow(says)
  seatrial.runTrialNow(simWorld, named, reference)
  await seatrial.runTrial(simWorld, named, reference)
  expect(warnings).toEqual([expect.stringContaining(says), expect.stringContaining(says)])
})

test('a step with a misspelt name is refused', () =>
  expect(trial.toHoldOn(misspelt, { out })).rejects.toThrow('no machine is in "apps", did you mean "app"?'))

test.each([
  ['names what it broke', { ...misspelt, expect: { violated: ['reboot-limit'] } }, 'did you mean "app"'],
  [
    'could do without a release',
    written({ when, do: 'publish', version: '1.1.0', channel: 'canary-a' }, 'canary-a'),
    'nothing is ever offered on "canary-b"',
  ],
])('a find that %s is played, with a warning', async (_, schedule, says) => {
  const machines = schedule.topology.machines.with(0, { ...sound.topology.machines[0], channel: 'canary-b' } as never)
  await trial.toHoldOn({ ...schedule, topology: { machines } }, { out })
  expect(warnings).toEqual([expect.stringContaining(says)])
})

test('a find of a promise of one’s own does not pass where that is forgotten', async () => {
  const mine = { id: 'mine', promise: 'It is.', nature: 'safety', cases: 'boot' } as const
  const broken = { ...mine, judge: () => seatrial.violated({ says: 'It is not.', at: 0, events: [] }) }
  await expect(trial.toHoldOn(sound, { invariants: [broken], out, timeoutMs: 0 })).rejects.toThrow('It is not.')
  const kept = seatrial.parseSchedule(readFileSync(join(out, 'schedule.json'), 'utf8'))
  expect(kept).toEqual({ ...sound, expect: { violated: ['mine'] } })
  await expect(trial.toHoldOn(kept, { out })).rejects.toThrow('expect.violated[0]: there is no invariant "mine"')
  await trial.toHoldOn(kept, { invariants: [{ ...mine, judge: () => seatrial.held(1) }], out })
})
