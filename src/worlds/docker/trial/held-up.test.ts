import { expect, test } from '@jest/globals'
import type { Event } from '../../../history/event.ts'
import { isHeldUp } from './held-up.ts'

const stamp = { id: 'm1.1/1', source: 'm1.1', seq: 1, at: 1_000 }
const starved: Event = { ...stamp, kind: 'machine.starved', machine: 'm1', waitedMs: 900, ofMs: 1_000 }
const awake = { running: true, frozen: false }

test('a machine is held up only while it should answer, and the host has lately starved one', () => {
  expect(isHeldUp(awake, [starved], 5_000)).toBe(true)
  expect(isHeldUp(awake, [starved], 20_000)).toBe(false)
  expect(isHeldUp(awake, [], 5_000)).toBe(false)
  expect(isHeldUp({ ...awake, running: false }, [starved], 5_000)).toBe(false)
  expect(isHeldUp({ ...awake, frozen: true }, [starved], 5_000)).toBe(false)
})
