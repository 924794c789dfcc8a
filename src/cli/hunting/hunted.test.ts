// What a hunt says of itself, so that whoever joins it with others knows whether they are parts of one.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { joinHunts } from '../../reporting/hunted.ts'
import { HuntThreads, MOST_RUNS } from './drive.ts'
import { huntedOf } from './hunted.ts'
import type { HuntJob } from './thread.ts'

const folder = mkdtempSync(join(tmpdir(), 'seatrial-hunted-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function hunted(more: Partial<HuntJob>) {
  const job: HuntJob = {
    seed: 7,
    maxRuns: 1,
    maxMs: Infinity,
    updates: 'never',
    fleet: 'never',
    pace: 'quick',
    ...more,
  }
  await using threads = new HuntThreads(job, { quiet: true, workers: 1 })
  const about = { world: 'sim', platform: await threads.platform, called: 'any', startedAt: new Date(0) } as const
  return huntedOf(await threads.outcome, threads.ended, job, { ...about, code: threads.code })
}

test('a platform is known by the files that it loads, however its path is typed', async () => {
  const [platform, helper] = [join(folder, 'mine.mjs'), join(folder, 'helper.mjs')]
  const from = JSON.stringify(new URL('../../machine/reference.ts', import.meta.url))
  writeFileSync(platform, `import './helper.mjs'\nexport { reference as default } from ${from}\n`)
  writeFileSync(helper, '')
  const options = async (path: string) => (await hunted({ platform: path })).hunt.shares?.[0]?.options
  const before = await options(platform)
  expect(await options(relative('.', platform))).toBe(before)
  writeFileSync(helper, '// edited\n')
  expect(await options(platform)).not.toBe(before)
})

test('a shard whose time was up before its --runs lacks its end, also the only one; a hunt by itself is whole', async () => {
  const short = { maxRuns: MOST_RUNS, maxMs: 0 }
  const [shard, alone] = [await hunted({ ...short, shard: { index: 1, of: 1 } }), await hunted(short)]
  expect(joinHunts([shard]).hunt.missing).toEqual(['the end of the hunt of seed 7'])
  expect(shard.hunt.shares).toMatchObject([{ runs: MOST_RUNS }])
  expect(joinHunts([alone]).hunt.missing).toBeUndefined()
  expect([shard.hunt.asked, alone.hunt.asked]).toEqual([MOST_RUNS, MOST_RUNS])
})

test('one without --runs is whole when its time is up', async () => {
  const { hunt } = await hunted({ maxRuns: undefined, maxMs: 0, shard: { index: 1, of: 2 } })
  expect([hunt.asked, hunt.shares]).toMatchObject([undefined, [{ runs: 0, done: [1] }]])
})
