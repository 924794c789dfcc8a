import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { upCluster } from './up-cluster.ts'

const folder = mkdtempSync(join(tmpdir(), 'seatrial-up-cluster-'))
afterAll(() => rmSync(folder, { recursive: true }))

function up(fields: object) {
  const file = join(folder, 'cluster.json')
  writeFileSync(file, JSON.stringify({ seatrial: 'cluster', version: 1, groups: { etcd: 3 }, ...fields }))
  return upCluster(file, 'leisurely')
}

test('of a cluster that is known by name, or has nothing but machines, nothing is left out', async () => {
  for (const each of [await upCluster('tripledouble', 'quick'), await up({})])
    expect(each).toMatchObject({ first: [], leftOut: [], shut: undefined })
})

test('limits and policies are ordered first, and what is not is named', async () => {
  const policy = { when: { at: 0 }, do: 'set-policy', track: 'stable', policy: { safeMode: true } }
  const steps = [policy, { when: { at: 0 }, do: 'ask-reboot', machine: 'etcd-1' }]
  expect(await up({ groups: { etcd: { machines: 5, max: 2 } }, boot: '20s', steps })).toMatchObject({
    first: [{ do: 'set-max', group: 'etcd', max: 2 }, policy],
    leftOut: [
      '1 step of the file: run --world docker plays steps',
      'its boot of 20 s: the times are those of --pace leisurely',
    ],
  })
})

test('the calendar is that of the file, and a window that is shut at first is told of', async () => {
  const groups = { etcd: { machines: 3, window: '04:00 1h', timeZone: 'Europe/Berlin' } }
  const startsAt = '2026-03-28T03:10:00Z'
  expect(await up({ groups, startsAt })).toMatchObject({ schedule: { startsAt }, shut: undefined })
  expect((await up({ groups })).shut).toBe(
    'etcd-1 may not reboot before 04:00 Europe/Berlin on Mon 5 Jan, and 2 more wait for a window too: ' +
      "the cluster's clocks begin at 01:00 Europe/Berlin on Mon 5 Jan, and startsAt in its file sets them",
  )
})
