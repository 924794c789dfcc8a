// A hunt around schedules that are given: what it looks at, what it finds, and what it takes from a run.

import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, test } from '@jest/globals'
import { Neighbourhood } from '../src/harness/around/neighbourhood.ts'
import { BATCH } from '../src/harness/draws.ts'
import { Tally } from '../src/harness/hunt-tally.ts'
import { type Hit, Hunter } from '../src/harness/hunter.ts'
import type { Platform } from '../src/machine/platform.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK } from '../src/machine/tuning.ts'
import { parseResult } from '../src/reporting/result-codec.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { parseSchedule } from '../src/schedule/codec.ts'
import { type Schedule, scheduleSchema, type Step } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import unlockByStranger from '../platforms/seeded-bugs/unlock-by-stranger.ts'

const path = (file: string): string => fileURLToPath(new URL(file, import.meta.url))

const on = (topology: Schedule['topology'], ...steps: Step[]): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, name: 'given', seed: 0 },
  ...{ topology, tuning: QUICK, steps },
})

/** The second machine boots long after the first has given its slot back, so a platform that frees any slot holds. */
const nearMiss = on(
  cluster({ members: 1, workers: 2 }),
  { when: { at: 0 }, do: 'ask-reboot', machine: 'm1' },
  { when: { at: 3_000 }, do: 'power-cut', machine: 'm2', forMs: 100 },
)

/** It breaks etcd-quorum on any platform. */
const loneMember = on(cluster({ both: 1 }), { when: { at: 0 }, do: 'ask-reboot', machine: 'm0' })

function look(around: readonly Schedule[], platform: Platform, batches: readonly number[], seed = 1) {
  const neighbourhood = new Neighbourhood(around, seed)
  const onTried = neighbourhood.saw.bind(neighbourhood)
  const hunter = new Hunter({ world: simWorld, platform, clock: () => 0, around, onTried })
  const [tally, schedules, hits] = [new Tally(), [] as Schedule[], [] as Hit[]]
  for (const batch of batches) {
    for (const schedule of neighbourhood.at(batch)) {
      schedules.push(schedule)
      const hit = hunter.look(schedule, tally)
      if (hit) hits.push(hit)
    }
  }
  return { schedules, hits, tally: tally.at(0) }
}

describe('schedules around some that are given', () => {
  test('begin with all of those as they are, however many', () => {
    const given = Array.from({ length: BATCH + 3 }, (_, seed) => ({ ...nearMiss, seed }))
    const { schedules } = look(given, reference, [0, 1])
    expect(schedules.slice(0, given.length)).toEqual(given)
    expect(schedules).toHaveLength(2 * BATCH)
  })

  test('are the same in a batch whatever came before it, and others with another seed', () => {
    const { schedules } = look([nearMiss], reference, [2])
    expect(look([nearMiss], reference, [1, 2]).schedules.slice(BATCH)).toEqual(schedules)
    expect(look([nearMiss], reference, [2], 2).schedules).not.toEqual(schedules)
    expect(new Set(schedules.map((each) => JSON.stringify(each))).size).toBeGreaterThan(0.8 * BATCH)
  })

  test.each(['../hard-cases/start-that-waits-through-a-drain', 'once-broken/offer-noted-after-a-report'])(
    'can be stored, and keep the cluster and its times: %s',
    (name) => {
      const given = parseSchedule(readFileSync(path(`${name}.json`), 'utf8'))
      for (const schedule of look([given], reference, [1]).schedules) {
        expect(scheduleSchema.safeParse(schedule).error).toBeUndefined()
        expect(schedule).toMatchObject({ topology: given.topology, tuning: given.tuning })
        expect(schedule).not.toHaveProperty('about')
      }
    },
  )

  test('may be around one without steps', () => {
    const { tally } = look([{ ...nearMiss, steps: [] }], reference, [0])
    expect(Object.keys(tally.steps).length).toBeGreaterThan(3)
  })

  test('show the bug that the given one just misses, which the reference does not have', () => {
    const { hits } = look([nearMiss], unlockByStranger, [0, 1])
    expect(hits.map(({ invariant }) => invariant)).toContain('lock-held-through-boot')
    expect(hits.map(({ tried }) => tried.schedule)).not.toContain(nearMiss)
    expect(look([nearMiss], reference, [0, 1]).hits).toEqual([])
  })

  test('say nothing of a platform where the reference breaks a promise too, unless they were given', () => {
    const { hits, tally } = look([loneMember], { ...reference, name: 'copy' }, [0])
    expect(hits.map(({ tried }) => tried.schedule)).toEqual([loneMember])
    expect([tally.runs, tally.undecided > BATCH / 2]).toEqual([BATCH, true])
    expect(look([loneMember], reference, [0]).hits.length).toBeGreaterThan(BATCH / 2)
  })
})

describe('seatrial hunt --around', () => {
  const folder = mkdtempSync(join(tmpdir(), 'seatrial-around-'))
  afterAll(() => rmSync(folder, { recursive: true }))
  const env = { ...process.env, NODE_OPTIONS: '' }
  const seatrial = (...typed: string[]) =>
    spawnSync(process.execPath, [path('../src/cli/main.ts'), ...typed], { cwd: folder, env, encoding: 'utf8' })

  test('takes the platform of a run that held, and finds its bug on the same cluster', () => {
    writeFileSync(join(folder, 'miss.json'), JSON.stringify(nearMiss))
    const platform = path('../platforms/seeded-bugs/unlock-by-stranger.ts')
    expect(seatrial('run', 'miss.json', '--platform', platform, '--out', 'runs/held').status).toBe(0)
    rmSync(join(folder, 'runs/held/history.jsonl')) // as people do with what is large
    const budget = ['--runs', '128', '--seconds', '600']
    const { status, stdout } = seatrial(
      'hunt',
      '--around',
      'runs',
      '--seed',
      '1',
      '--first',
      ...budget,
      '--out',
      'found',
    )
    expect(stdout).toMatch(/^around +1 schedule, on .*unlock-by-stranger\.ts$/m)
    expect(status).toBe(1)
    const { schedule, hunt } = parseResult(readFileSync(join(folder, 'found/result.json'), 'utf8'))
    expect(schedule.topology).toEqual(nearMiss.topology)
    expect(hunt?.shares?.[0]?.options).toContain('--around ')
  })

  test('tries all that it is given, however short its time', () => {
    mkdirSync(join(folder, 'many'))
    const write = (name: string, schedule: Schedule) =>
      writeFileSync(join(folder, `many/${name}.json`), JSON.stringify(schedule))
    for (let seed = 0; seed < 2 * BATCH; seed++) write(`a-${seed}`, { ...nearMiss, seed })
    write('z', loneMember)
    const { status, stdout } = seatrial('hunt', '--around', 'many', '--seconds', '0.01', '--out', 'last')
    expect([status, stdout]).toEqual([1, expect.stringContaining(`etcd-quorum, in run ${2 * BATCH + 1};`)])
    expect(seatrial('hunt', '--around', 'many', '--runs', '100').stderr).toContain('there are 129 schedules')
  })

  test('looks once into a folder to which links lead back', () => {
    mkdirSync(join(folder, 'round/below'), { recursive: true })
    writeFileSync(join(folder, 'round/below/miss.json'), JSON.stringify(nearMiss))
    for (const name of ['up', 'up-too']) symlinkSync('..', join(folder, 'round/below', name))
    expect(seatrial('hunt', '--around', 'round', '--runs', '1', '--out', 'once').stdout).toMatch(
      /^around +1 schedule,/m,
    )
  })

  test('refuses a folder without schedules, before anything is written', () => {
    mkdirSync(join(folder, 'empty'))
    const { status, stderr } = seatrial('hunt', '--around', 'empty', '--out', 'nothing')
    expect([status, stderr]).toEqual([2, expect.stringContaining('empty: has no schedule')])
    expect(readdirSync(folder)).not.toContain('nothing')
  })
})
