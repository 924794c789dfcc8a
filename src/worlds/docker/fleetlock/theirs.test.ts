import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import type { FleetLockProgram } from '../../../machine/platform.ts'
import { PlatformUnfit } from '../../platform-unfit.ts'
import { theirFleetLock } from './theirs.ts'

const folder = mkdtempSync(join(tmpdir(), 'seatrial-theirs-'))
afterAll(() => rmSync(folder, { recursive: true }))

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

test.each([
  ['#!/usr/bin/python3\r\n', 'has Windows line ends'],
  ['\uFEFF#!/usr/bin/python3\n', 'begins with a byte order mark'],
])('a script that the system would not start is refused, with the cause: %j', (text, why) => {
  writeFileSync(join(folder, 'server.py'), text)
  const named = () => ({ program: './server.py', port: 80 })
  expect(() => theirFleetLock(named, join(folder, 'platform.ts'), topology)).toThrow(`./server.py ${why}`)
})
