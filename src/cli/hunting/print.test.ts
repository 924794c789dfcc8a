import { stripVTControlCharacters } from 'node:util'
import { afterEach, expect, jest, test } from '@jest/globals'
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
