import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { QUICK, QUICK_FLEET } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import { beyondARun, neverOpen, remarksOn, settingsAmong, takenApart, takenFrom } from './topologies.ts'

const folder = mkdtempSync(join(tmpdir(), 'seatrial-topologies-'))
afterAll(() => rmSync(folder, { recursive: true }))

const clusterOf = async (file: string) => (await takenApart(file)).cluster
const machines = cluster({ both: 3 }).machines.map((machine) => ({ ...machine, fleet: { metadata: {} } }))
const tuning = { ...QUICK, bootMs: 1_234_000, fleet: QUICK_FLEET }
const own = { topology: { machines }, tuning, startsAt: '2026-03-10T20:00:00Z', apps: { 'web.service': {} } }

test('a policy of the update server in a file is kept where it is set at the beginning', async () => {
  const step = { when: { at: 0 }, do: 'set-policy', track: 'stable', policy: { maxUpdatesPerPeriod: 1 } }
  const written = (steps: readonly object[]): string => {
    const file = join(folder, `policy-${steps.length}.json`)
    writeFileSync(file, JSON.stringify({ seatrial: 'cluster', version: 1, groups: { etcd: 3 }, steps }))
    return file
  }
  const policies = [{ track: 'stable', policy: { maxUpdatesPerPeriod: 1 } }]
  const later = { ...step, when: { at: 1_000 } }
  expect(await takenApart(written([step, later]))).toMatchObject({ policies, others: [later] })
  expect(await takenApart(written([step]))).toMatchObject({ policies, others: [] })
  expect(await takenApart(written([]))).toMatchObject({ policies: [], others: [] })
})

const setMax = (group: string, at: number) => ({ when: { at }, do: 'set-max', group, max: 2 })

function withSteps(...steps: readonly object[]): string {
  const file = join(folder, 'steps.json')
  writeFileSync(file, JSON.stringify({ seatrial: 'cluster', version: 1, groups: { etcd: 3 }, steps }))
  return file
}

test('steps that set the cluster up, and are not taken with it, are counted', async () => {
  const configure = { when: { at: 0 }, do: 'configure', machine: 'etcd-1', strategy: 'reboot' }
  const ask = { when: { at: 0 }, do: 'ask-reboot', machine: 'etcd-1' }
  const among = async (...steps: readonly object[]) => settingsAmong((await takenApart(withSteps(...steps))).others)
  expect(await among(configure, ask, configure, setMax('etcd', 0), setMax('etcd', 1))).toBe(
    '2 × configure, 1 × set-max',
  )
  expect(await among(ask, setMax('etcd', 0))).toBeUndefined()
})

test('a slip is refused in a step that is taken with the cluster, and in no other', async () => {
  await expect(clusterOf(withSteps(setMax('etcd', 1), setMax('etdc', 0)))).rejects.toThrow(
    'steps[1].group: no machine is in "etdc", did you mean "etcd"?',
  )
  const policy = { when: { at: 0 }, do: 'set-policy', track: 'Stable', policy: {} }
  await expect(clusterOf(withSteps(policy))).rejects.toThrow('steps[0].track: no machine follows "Stable"')
  expect(remarksOn(await clusterOf(withSteps(setMax('etdc', 1))))).toEqual([])
  expect(remarksOn(await clusterOf(withSteps(setMax('workers', 0))))).toEqual([
    'no machine is in workers: its set-max changes nothing',
  ])
})

test('a hunt takes all that a file says of its cluster, its units with the texts of their files', async () => {
  const text = '[Service]\nExecStart=/usr/bin/web\n'
  writeFileSync(join(folder, 'web.service'), text)
  const start = { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'web.service', file: '@web.service' }
  const file = join(folder, 'own.json')
  writeFileSync(file, JSON.stringify({ seatrial: 'schedule', version: 1, seed: 1, ...own, steps: [start] }))
  expect(await clusterOf(file)).toEqual({ ...own, unitFiles: [{ name: 'web.service', text }] })
})

test('and says what it takes, and what it draws in place of the rest', () => {
  const all = '3 machines, the calendar (2026-03-10T20:00:00Z), the apps'
  expect(takenFrom(own, undefined)).toBe(`${all} and all times as they are; steps are drawn`)
  expect(takenFrom(own, 'quick')).toBe(`${all} as they are; the times are those of --pace quick; steps are drawn`)
  expect(takenFrom(own, 'realistic')).toMatch(/--pace realistic, but for a boot, which takes 1234 s; steps are drawn$/)
  expect(takenFrom({ topology: own.topology }, undefined)).toBe('3 machines; times and steps are drawn')
})

test('a unit is taken whichever step brings its file', async () => {
  const text = '[Service]\nExecStart=/usr/bin/web\n'
  const start = { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'web.service' }
  const steps = [{ ...start, do: 'submit-unit', file: text }, start]
  const file = join(folder, 'submitted.json')
  writeFileSync(file, JSON.stringify({ seatrial: 'schedule', version: 1, seed: 1, ...own, steps }))
  expect((await clusterOf(file)).unitFiles).toEqual([{ name: 'web.service', text }])
})

test('a limit that is set at the beginning is part of the cluster', async () => {
  const groups = { etcd: 3, a: { machines: 4, max: 3 }, b: 3, c: 3, d: 3 }
  const steps = [setMax('b', 0), setMax('c', 1), { ...setMax('d', 0), max: 0 }, setMax('d', 9), setMax('a', 9)]
  const file = join(folder, 'limits.json')
  writeFileSync(file, JSON.stringify({ seatrial: 'cluster', version: 1, groups, steps }))
  const limited = await clusterOf(file)
  expect(limited.limits).toEqual({ a: 3, b: 2 })
  expect(takenFrom(limited, undefined)).toMatch(/^16 machines, set-max 2 for b, set-max 3 for a and all times/)
})

test('a limit that nobody goes by is told of, and so are locks that do not keep instances apart', async () => {
  const remarks = async (groups: object) => {
    const file = join(folder, 'remarks.json')
    writeFileSync(file, JSON.stringify({ seatrial: 'cluster', version: 1, groups: { etcd: 3, ...groups } }))
    return remarksOn(await clusterOf(file))
  }
  expect(await remarks({ a: { machines: 4, max: 2, soak: '1h', units: {} } })).toEqual([])
  expect(await remarks({ a: { machines: 4, max: 2, soak: '1h', strategy: 'best-effort' } })).toEqual([
    'a-1 reboots without a lock, whatever max says',
    'a-1 reboots without a lock, whatever soak says',
  ])
  expect(await remarks({ a: { machines: 4, window: 'Mon-Fri 04:00 0h; Sat 22:30 1h' } })).toEqual([
    expect.stringMatching(/^a-1 has a window of no length, at 04:00: here nobody gets the lock in it.*locksmithd/),
  ])
  expect(await remarks({ a: { machines: 4, window: '04:00 0s', strategy: 'reboot' } })).toEqual([
    expect.stringMatching(/^a-1 has a window of no length, at 04:00: .*reboots at that instant/),
  ])
  expect(await remarks({ a: { machines: 4, window: '04:00 0s', strategy: 'off' } })).toEqual([])
  expect(await remarks({ canary: { machines: 1, soak: '6h' }, app: { machines: 3, after: 'canary' } })).toEqual([
    'app comes after canary, and does not wait for its last machine to soak',
  ])
  expect(await remarks({ a: { machines: 4, max: 2, units: {} }, b: { machines: 1, units: {} } })).toEqual([
    expect.stringContaining('so 3 instances of one may be down at once'),
  ])
})

test('a unit need not run where no step starts it, or the file says so', async () => {
  const step = { when: { at: 0 }, do: 'start-unit', machine: 'm0', file: '[Service]\nExecStart=/bin/false\n' }
  const steps = ['a', 'b', 'c'].map((name) => ({
    ...step,
    unit: `${name}.service`,
    ...(name === 'b' && { do: 'submit-unit' }),
  }))
  const more = { steps, expect: { violated: [], notRunning: ['c.service'] } }
  const file = join(folder, 'excused.json')
  writeFileSync(file, JSON.stringify({ seatrial: 'schedule', version: 1, seed: 1, ...own, ...more }))
  expect((await clusterOf(file)).needNotRun).toEqual(['b.service', 'c.service'])
})

test('the day is drawn where windows go by it, and one that is given may leave them shut', () => {
  const window = { start: 'Sun 2:00', length: '1h' }
  const topology = { machines: machines.map((machine, index) => (index === 0 ? machine : { ...machine, window })) }
  expect(takenFrom({ topology, tuning }, undefined)).toMatch(/steps are drawn, and the day of the year$/)
  expect(neverOpen({ topology, tuning })).toEqual([])
  expect(neverOpen({ topology, tuning, startsAt: '2026-03-08T01:59:50Z' })).toEqual([])
  expect(neverOpen({ topology, tuning, startsAt: own.startsAt })).toEqual([
    'm1 and 1 more may not reboot in a run that begins at 2026-03-10T20:00:00Z: without startsAt, runs begin near the windows',
  ])
})

test('where windows keep members apart, a hunt says that it does not try one that stays away', () => {
  const window = { start: 'Sun 2:00', length: '1h' }
  const said = (all: object, first: object) =>
    beyondARun({
      topology: { machines: machines.map((spec, index) => ({ ...spec, ...all, ...(index === 0 && first) })) },
    })
  expect(said({ window }, { group: 'apart' })).toEqual([expect.stringMatching(/seatrial plan tries that$/)])
  expect(said({ window, strategy: 'reboot' }, {})).toHaveLength(1)
  expect(said({ window }, {})).toEqual([])
  expect(said({ window }, { group: 'apart', strategy: 'off' })).toEqual([])
  expect(said({}, { group: 'apart' })).toEqual([])
})
