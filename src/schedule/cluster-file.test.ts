import { readFileSync } from 'node:fs'
import { describe, expect, test } from '@jest/globals'
import { z } from 'zod'
import { QUICK, QUICK_UPDATES, REALISTIC_UPDATES } from '../machine/tuning.ts'
import { clusterFileSchema } from './cluster-file.ts'
import { parseSchedule } from './codec.ts'
import { durationIn } from './duration-text.ts'

const read = (more: object) => parseSchedule(JSON.stringify({ seatrial: 'cluster', version: 1, ...more }))

test('groups by their numbers are a cluster that updates itself', () => {
  const { topology, tuning, steps } = read({ groups: { etcd: 3, app: 2 } })
  expect(topology.machines.map(({ id, roles, channel }) => [id, ...roles, channel])).toEqual([
    ...['etcd-1', 'etcd-2', 'etcd-3'].map((id) => [id, 'etcd', 'stable']),
    ...['app-1', 'app-2'].map((id) => [id, 'worker', 'stable']),
  ])
  expect(tuning).toEqual(REALISTIC_UPDATES)
  expect(steps).toEqual([])
})

test('a group says more about its machines', () => {
  const app = { machines: 1, window: 'Sat 22:30 90m', timeZone: 'Europe/Berlin', channel: 'beta', units: { zone: 'a' } }
  const { topology, tuning } = read({ boot: '2 min', times: 'quick', groups: { etcd: 1, app } })
  expect(topology.machines[1]).toMatchObject({
    window: { start: 'Sat 22:30', length: '90m' },
    ...{ timeZone: 'Europe/Berlin', channel: 'beta', fleet: { metadata: { zone: 'a' } } },
  })
  expect(tuning).toMatchObject({ ...QUICK_UPDATES, bootMs: 120_000, settleMs: tuning.settleMs })
  const plain = read({ times: 'quick', groups: { pool: { machines: 3, etcd: true, apps: true, channel: false } } })
  expect(plain.topology.machines[0]?.roles).toEqual(['etcd', 'worker'])
  expect(plain.tuning).toEqual(QUICK)
})

test('machines have windows, dates and times to boot of their own', () => {
  const app = { machines: 3, window: 'Mon,Thu 04:00 1h', blackout: ['2026-12-31'], boots: ['6m', '40s'] }
  const { topology } = read({ blackout: ['2026-12-24..2026-12-26'], groups: { etcd: 1, app } })
  const [member, ...workers] = topology.machines
  expect(member).toMatchObject({ blackout: ['2026-12-24..2026-12-26'] })
  expect(workers.map(({ bootMs }) => bootMs)).toEqual([360_000, 40_000, 360_000])
  expect(workers[0]).toMatchObject({
    window: { start: 'Mon 04:00', length: '1h', also: [{ start: 'Thu 04:00', length: '1h' }] },
    blackout: ['2026-12-24..2026-12-26', '2026-12-31'],
  })
})

test.each([
  [{ groups: { app: { machines: 2, window: 'at night' } } }, /^groups\.app\.window: .*invalid time of day/],
  [{ groups: { app: { machines: 2, window: '04:00' } } }, /^groups\.app\.window: expected a start and a length/],
  [{ groups: { app: { machines: 2, window: 'Mon-Fry 04:00 1h' } } }, /^groups\.app\.window: .*day of week "Mon-Fry"/],
  [{ groups: { app: 2 }, blackout: ['24.12.'] }, /^blackout\[0\]: .*is no date/],
  [{ groups: { app: { machine: 2 } } }, /^groups\.app/],
  [{ groups: { app: 2 }, boot: 'long' }, /^boot: a duration/],
  [{ groups: { app: 2 } }, /^groups\.app: .*needs a machine that runs an etcd member.*will do: etcd: \{ machines: 1,/],
  [{ groups: { etcd: 1, app: { machines: 2, after: 'app' } } }, /^groups\.app\.after: it would wait for ever/],
  [{ groups: { etcd: 1, db: { machines: 2, strategy: 'reboot', soak: '1m' } } }, /^groups\.db: .*none soaks$/],
  [{ groups: { etcd: 1, app: { machines: 2, apps: false } } }, /^groups\.app: runs neither etcd nor apps/],
  [{ groups: { etcd: 1, app: 1_000 } }, /^groups: 1001 machines in all, expected 1 to 1000$/],
  [{ groups: {} }, /^groups: 0 machines/],
])('%j is refused with its place', (more, why) => expect(() => read(more)).toThrow(why))

test('schemas/cluster.json is what is read (else: node scripts/bootstrap.js scripts/schemas.ts)', () => {
  const file = new URL('../../schemas/cluster.json', import.meta.url)
  expect(JSON.parse(readFileSync(file, 'utf8'))).toEqual(JSON.parse(JSON.stringify(z.toJSONSchema(clusterFileSchema))))
})

describe('durations', () => {
  test.each([
    ['90s', 90_000],
    ['1h30m', 5_400_000],
    ['1 H 30 Min', 5_400_000],
    ['0.5s', 500],
    ['', undefined],
    ['10', undefined],
    ['0s', undefined],
    ['5 parsecs', undefined],
  ])('%j', (text, ms) => expect(durationIn(text)).toBe(ms))
})
