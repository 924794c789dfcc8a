// The daemon of docs/FIRST-STEPS.md, mended as the page says. Its own test looks at what there is time for, this one always at the same.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, test } from '@jest/globals'
import { cluster, expectTrial, type Platform, QUICK, type Schedule } from '../index.ts'

const folder = mkdtempSync(join(tmpdir(), 'seatrial-first-steps-'))
const out = join(folder, 'run')
afterAll(() => rmSync(folder, { recursive: true }))

let mended: Platform
beforeAll(async () => {
  const page = readFileSync(new URL('../../docs/FIRST-STEPS.md', import.meta.url), 'utf8')
  const [, daemon = ''] = /^```ts\n(.*?)^```$/ms.exec(page) ?? []
  const [line, behind] = ['    yield* releaseUntilSure(lock)\n', '    let wanted = yield* bootGood(notices)\n']
  const source = JSON.stringify(fileURLToPath(new URL('../index.ts', import.meta.url)))
  const file = join(folder, 'daemon.ts')
  writeFileSync(file, daemon.replace(line + behind, behind + line).replaceAll("'seatrial'", source))
  mended = ((await import(file)) as { readonly mine: Platform }).mine
})

const lateWrite: Schedule = {
  ...{ seatrial: 'schedule', version: 1, seed: 0, topology: cluster({ both: 1 }), tuning: QUICK },
  steps: [
    { when: { at: 1000 }, do: 'ask-reboot', machine: 'm0' },
    { when: { at: 1000 }, do: 'lose-answer', machine: 'm0', calls: 'writes', applied: true, lateMs: 3000, forMs: 1000 },
    { when: { at: 2000 }, do: 'power-cut', machine: 'm0', forMs: 1000 },
  ],
}

test('it gives back a slot that a write of an earlier boot takes', () =>
  expectTrial(mended).toHoldOn(lateWrite, { out }))

test('it holds in the first schedules of its test', async () => {
  await expectTrial(mended).toHold({ runs: 40, timeoutMs: 0, out })
})
