import { expect, test } from '@jest/globals'
import { Recorder } from '../../../history/recorder.ts'
import { Links } from '../machines/links.ts'
import { Maintenance } from '../maintenance/maintenance.ts'
import { HeldWrites } from './held-writes.ts'
import { worldPort } from './world-port.ts'

test('a disk that stalls is said to be beyond containers, so that the step is skipped', async () => {
  using maintenance = new Maintenance(() => [])
  const port = worldPort({
    recorder: new Recorder(() => 0),
    now: () => 0,
    links: new Links([], () => 0),
    machines: new Map(),
    proxyPortOf: () => 0,
    maintenance,
    updates: undefined,
    lockServer: undefined,
    writes: new HeldWrites({ fleetlock: undefined, updates: undefined }, () => 0),
    failed: (_, error) => {
      throw error
    },
  })
  const answer = await new Promise((resolve) => {
    port({ kind: 'stall-fsync', machine: 'm0' }, { open: true, answer: resolve })
  })
  expect(answer).toMatch(/^only the simulation /)
})
