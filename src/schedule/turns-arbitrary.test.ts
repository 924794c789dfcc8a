import { expect, test } from '@jest/globals'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import { apartInTurns } from './turns-arbitrary.ts'

const setting = { seatrial: 'schedule', version: 1, topology: cluster({ both: 3 }), tuning: QUICK, steps: [] } as const

test('a machine that soaks loses its daemon, or is to reboot again: before its boot is good, or after', () => {
  const befalls = Array.from({ length: 600 }, (_, seed) => apartInTurns({ ...setting, seed }))
    .filter(({ topology }) => topology.machines.some(({ soakMs }) => soakMs !== undefined))
    .map(({ steps: [, step] }) =>
      step.do === 'ask-reboot' ? (step.when.plusMs < QUICK.goodAfterMs ? 'before' : 'after') : step.do,
    )
  expect(new Set(befalls)).toEqual(new Set(['crash-daemon', 'before', 'after']))
})
