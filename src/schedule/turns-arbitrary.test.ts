import assert from 'node:assert/strict'
import { expect, test } from '@jest/globals'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import { apartInTurns } from './turns-arbitrary.ts'

const setting = { seatrial: 'schedule', version: 1, topology: cluster({ both: 3 }), tuning: QUICK, steps: [] } as const

test('a machine that soaks loses its daemon, or is to reboot again: before its boot is good, or after', () => {
  const befalls = Array.from({ length: 600 }, (_, seed) => apartInTurns({ ...setting, seed }))
    .filter(({ topology }) => topology.machines.some(({ soakMs }) => soakMs !== undefined))
    .map(({ steps: [, step] }) => {
      if (step?.do !== 'ask-reboot') return step?.do
      assert('on' in step.when)
      return step.when.plusMs < QUICK.goodAfterMs ? 'before' : 'after'
    })
  expect(new Set(befalls)).toEqual(new Set(['crash-daemon', 'before', 'after']))
})
