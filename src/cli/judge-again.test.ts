import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { judgeAgain } from './judge-again.ts'

const run = mkdtempSync(join(tmpdir(), 'seatrial-judge-'))
afterAll(() => rmSync(run, { recursive: true }))

test('a run on services of one’s own is not judged again, and says what else can be done with it', async () => {
  writeFileSync(join(run, 'result.json'), '{\n  "seatrial": "container-result",\n  "version": 1\n}\n')
  await expect(judgeAgain(run, {})).rejects.toThrow('has no history to judge: report shows it')
})
