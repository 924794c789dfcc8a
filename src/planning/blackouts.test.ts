import { expect, test } from '@jest/globals'
import { parseSchedule } from '../schedule/codec.ts'
import { shortened } from './blackouts.ts'

const DAY_MS = 24 * 3_600_000
const YEAR = '2026-01-10..2026-12-30'

function daysSkipped(batch: object) {
  const groups = {
    etcd: 3,
    shop: { machines: 1, blackout: [YEAR] },
    batch: { machines: 1, blackout: ['2026-03-01'], ...batch },
  }
  const { topology } = parseSchedule(JSON.stringify({ seatrial: 'cluster', version: 1, groups }))
  return shortened(YEAR, topology, DAY_MS).skippedMs / DAY_MS
}

test('a long blackout is skipped past that of a group which is done by then, unless the group waits for another', () => {
  expect(daysSkipped({})).toBe(350)
  expect(daysSkipped({ after: 'shop' })).toBe(49)
})
