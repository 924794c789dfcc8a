import { stripVTControlCharacters } from 'node:util'
import { afterEach, expect, jest, test } from '@jest/globals'
import { z } from 'zod'
import { addOwnKinds } from '../../harness/own/kinds.ts'
import { joinHunts, resultOfHunt } from '../../reporting/hunted.ts'
import { formatResult, parseResult } from '../../reporting/result-codec.ts'
import { passingSample } from '../../reporting/sample-result.ts'
import { printJoined } from './print.ts'

afterEach(() => void jest.restoreAllMocks())

test.each([
  ['mine', [], 'mine'],
  ['reference', ['--updates never'], 'reference'],
  ['my own', ['--platform my own 0123456789ab --pace quick', '--platform my own ba9876543210'], 'my own'],
  ['reference', ['--pace quick', '--platform mine 0123456789ab --pace quick'], 'reference, mine'],
  ['mine', ['--platform mine 0123456789ab', ''], 'mine, reference'],
])('hunts that held say whom they tried: a run of %s, and shares of %j', (platform, typed, says) => {
  const write = jest.spyOn(process.stdout, 'write').mockReturnValue(true)
  const shares = typed.map((options) => ({ seed: 7, options, of: 1, done: [1] }))
  const hunt = { seed: 7, runs: 64, ms: 1, virtualMs: 1, undecided: 0, goals: {}, steps: {}, violated: [], shares }
  printJoined({ ...passingSample(), platform, hunt }, 2, {})
  const lines = write.mock.calls.map(([text]) => stripVTControlCharacters(String(text)).trimEnd())
  expect(lines).toContain(`platform ${says}`)
})

test('hunts say of which kinds of one’s own they know nothing, unless those were left out', () => {
  const kind = (name: string) => ({ do: name, schema: z.any(), words() {}, arbitrary() {}, apply() {} }) as never
  addOwnKinds({ faults: ['skipped', 'unseen', 'left-out'].map(kind), actions: ['failed', 'once'].map(kind) })
  const shard = (index: number, inVain: Readonly<Record<string, number>>) => {
    const shares = [{ seed: 7, options: '--without hang,left-out', of: 2, done: [index] }]
    const seen = { goals: {}, steps: { unseen: 2, failed: 3, once: 1 }, inVain, violated: [], shares }
    const hunt = { seed: 7, runs: 64, ms: 1, virtualMs: 1, undecided: 0, ...seen }
    return { runs: [passingSample()], hunt: parseResult(formatResult({ ...passingSample(), hunt })).hunt! }
  }
  const joined = joinHunts([shard(1, { unseen: 2, failed: 3, once: 1 }), shard(2, { unseen: 2, failed: 3 })])
  const write = jest.spyOn(process.stdout, 'write').mockReturnValue(true)
  printJoined(resultOfHunt(joined)!, 2, {})
  const lines = write.mock.calls.map(([text]) => stripVTControlCharacters(String(text)).trimEnd())
  expect(lines.filter((line) => line.includes('no step'))).toEqual([
    'untried  no step "skipped" was applied in 128 schedules: none was there, or each was skipped',
    'untried  no step "unseen" was seen to take effect in 128 schedules: of 4 applied, none was seen to begin',
    'untried  no step "failed" was seen to take effect in 128 schedules: of 6 applied, none was answered ok',
  ])
})
