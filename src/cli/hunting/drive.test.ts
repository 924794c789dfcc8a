// A hunt finds the same on any number of threads.

import { fileURLToPath } from 'node:url'
import { expect, test } from '@jest/globals'
import type { HuntOutcome } from '../../harness/hunt.ts'
import { type Hunted, joinHunts } from '../../reporting/hunted.ts'
import { formatSchedule, parseSchedule } from '../../schedule/codec.ts'
import { HuntThreads } from './drive.ts'
import { huntedOf } from './hunted.ts'
import type { HuntJob } from './thread.ts'

const JOB: HuntJob = { seed: 7, maxRuns: 150, maxMs: Infinity, updates: 'never', fleet: 'never', pace: 'quick' }
const ABOUT = { world: 'sim', platform: 'any', called: 'any', startedAt: new Date(0) } as const
const seededBug = (name: string): string =>
  fileURLToPath(new URL(`../../../platforms/seeded-bugs/${name}.ts`, import.meta.url))

async function hunted(job: HuntJob, workers: number): Promise<HuntOutcome> {
  await using threads = new HuntThreads(job, { quiet: true, workers })
  return await threads.outcome
}

/** All but what the clock says. */
function shown(outcome: HuntOutcome) {
  const tally = { ...outcome.tally, ms: 0 }
  if (outcome.kind === 'harness-fault') return { ...outcome, tally }
  const { schedule, judgement } = outcome.kind === 'found' ? outcome.minimal : outcome.eventful
  const find = outcome.kind === 'found' && [outcome.run, outcome.invariant, outcome.original, outcome.shrink.runs]
  return JSON.stringify({ tally, schedule, judgement, find })
}

test('what held', async () => {
  const alone = await hunted(JOB, 1)
  expect([alone.kind, alone.tally.runs]).toEqual(['held', 150])
  expect(shown(await hunted(JOB, 3))).toBe(shown(alone))
})

test('a unit that does not run leaves it undecided, however many schedules held without it', async () => {
  const unit = (name: string, program: string) => ({ name, text: `[Service]\nExecStart=${program}\n` })
  const unitFiles = [unit('a.service', '/usr/bin/app'), unit('b.service', '/bin/false')]
  const job: HuntJob = { ...JOB, maxRuns: 8, fleet: 'always', unitFiles }
  const [idle, excused] = [await hunted(job, 1), await hunted({ ...job, needNotRun: ['b.service'] }, 1)]
  expect(idle.tally.undecided).toBeLessThan(8)
  expect(idle).toMatchObject({
    eventful: { schedule: { name: 'without-faults' }, judgement: { verdict: 'undecided' } },
  })
  expect(excused).toMatchObject({ eventful: { judgement: { verdict: 'holds' } } })
  // what it shows can be stored, and a hunt around that is no better
  const around = idle.kind === 'held' ? [parseSchedule(formatSchedule(idle.eventful.schedule))] : []
  const near = await hunted({ ...JOB, maxRuns: 80, around }, 1)
  expect(near.tally.undecided).toBeLessThan(80)
  expect(near).toMatchObject({ eventful: { judgement: { verdict: 'undecided' } } })
})

test('each bug once, also where several machines share the schedules', async () => {
  const platform = fileURLToPath(new URL('./three-bugs-fixture.ts', import.meta.url))
  const job: HuntJob = { ...JOB, seed: 65, maxRuns: 130, platform, quiet: 'never' }
  const of = async (given: HuntJob, workers: number) => {
    await using threads = new HuntThreads(given, { quiet: true, workers })
    return huntedOf(await threads.outcome, threads.ended, given, { ...ABOUT, code: threads.code })
  }
  const alone = joinHunts([await of(job, 1)])
  expect(alone.hunt.finds?.map(({ invariant }) => invariant)).toEqual([
    'reboot-in-window',
    'lock-held-through-boot',
    'locks-drain',
  ])
  const shards = await Promise.all([1, 2].map((index) => of({ ...job, shard: { index, of: 2 } }, 1)))
  for (const other of [await of(job, 2), joinHunts(shards)]) expect(seen(other)).toEqual(seen(alone))
})

/** All but what the clock says, and which part of the hunt it was. */
function seen({ runs, hunt: { shares: _, ended: __, ms: ___, ...hunt } }: Hunted) {
  return {
    hunt,
    finds: runs.map(({ schedule, judgement, origin }) => [schedule, judgement, origin?.run, origin?.times]),
  }
}

test('the first find in the order of the schedules, however soon another thread has a later one', async () => {
  const job = { ...JOB, maxRuns: 10_000, platform: seededBug('off-forgets'), invariant: 'locks-drain' }
  const alone = await hunted(job, 1)
  expect(alone.kind).toBe('found')
  expect(shown(await hunted(job, 3))).toBe(shown(alone))
})
