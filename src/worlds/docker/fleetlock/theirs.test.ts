import { expect, test } from '@jest/globals'
import type { FleetLockProgram } from '../../../machine/platform.ts'
import { PlatformUnfit } from '../../platform-unfit.ts'
import { theirFleetLock } from './theirs.ts'

const topology = { machines: [{ id: 'm0', roles: ['worker'], group: 'app', strategy: 'fleetlock' }] } as const

test.each<[() => unknown, string]>([
  [() => {}, 'programs.fleetlock() is undefined'],
  [() => ({ image: 'x', port: 80, slot: 2 }), 'has no field slot, expected slots'],
  [() => JSON.parse(''), 'programs.fleetlock threw: Unexpected end'],
])('what the function of a platform gives is looked at before anything starts: %#', (named, says) => {
  const naming = () => theirFleetLock(named as () => FleetLockProgram, undefined, topology)
  expect(naming).toThrow(says)
  expect(naming).toThrow(PlatformUnfit)
})
