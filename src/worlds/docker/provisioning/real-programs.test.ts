import { dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from '@jest/globals'
import type { FleetLockProgram } from '../../../machine/platform.ts'
import type { Topology } from '../../../machine/topology.ts'
import { cluster } from '../../../schedule/arbitrary.ts'
import { ETCD_VERSION } from '../images/etcd.ts'
import { clientProxyPort } from '../in-container/config.ts'
import { programsOf } from './real-programs.ts'

const here = fileURLToPath(import.meta.url)
const trio = cluster({ both: 3 })

test('without any, members run the etcd of this package; locksmithd gets one with a v2 store', () => {
  expect(programsOf(undefined, undefined, trio)).toEqual({ etcd: ETCD_VERSION })
  expect(programsOf({ etcd: '3.7.4' }, here, trio)).toEqual({ etcd: '3.7.4' })
  const { etcd, locksmithd } = programsOf({ locksmithd: process.execPath }, here, trio)
  expect(etcd).toMatch(/^3\.5\./)
  expect(locksmithd?.toString('latin1', 0, 29)).toBe('usr/lib/locksmith/locksmithd\0')
})

test.each([
  [{ etcd: 'v3.5' }, "there is no etcd 'v3.5'"],
  [{ locksmithd: 'nowhere' }, 'cannot be read: ENOENT'],
  [{ locksmithd: 'real-programs.ts' }, 'real-programs.ts is no program for Linux'],
  [{ locksmithd: process.execPath, etcd: '3.6.16' }, 'needs the v2 store'],
])('%j is refused, with the reason', (programs, why) => {
  expect(() => programsOf(programs, here, trio)).toThrow(why)
})

test('a machine that asks a FleetLock server has no use for locksmithd', () => {
  const [first, ...others] = trio.machines
  const topology = { machines: [{ ...first!, strategy: 'fleetlock' as const }, ...others] }
  expect(() => programsOf({ locksmithd: process.execPath }, here, topology)).toThrow("no strategy 'fleetlock'")
})

describe('a FleetLock server of somebody else', () => {
  const [first, ...others] = trio.machines
  const asking = { machines: [{ ...first!, group: 'app', strategy: 'fleetlock' as const }, ...others] }
  const named = (program: FleetLockProgram, topology: Topology = asking) =>
    programsOf({ fleetlock: () => program }, here, topology).fleetlock

  test('runs as it is, or what its image has; it is told of the store over links of its own', () => {
    const own = named({ program: '../../../../docs/own-fleetlock/server.py', args: ['-v'], port: 80 })
    expect(own?.container).toEqual({ Entrypoint: ['/usr/local/bin/server.py'], Cmd: ['-v'], Env: [] })
    expect(own?.files?.toString('latin1', 0, 25)).toBe('usr/local/bin/server.py\0\0')
    const fleetlock = (store: readonly string[]) => ({ image: 'airlock', port: 80, env: { STORE: store.join() } })
    const { container } = programsOf({ fleetlock }, here, asking).fleetlock!
    const store = [0, 1, 2].map((n) => `http://127.0.0.1:${clientProxyPort(n)}`).join()
    expect(container).toEqual({ Env: [`STORE=${store}`] })
  })

  test.each([
    [{ port: 80 }, asking, 'neither an image nor a program'],
    [{ image: 'x', port: 23_700 }, asking, 'cannot listen at port 23700'],
    [{ image: 'x', port: 80, slots: 0 }, asking, 'cannot have 0 slots'],
    [{ program: 'nowhere', port: 80 }, asking, 'cannot be read: ENOENT'],
    [{ image: 'x', port: 80 }, trio, 'no machine would ask'],
    [
      { image: 'x', port: 80 },
      { machines: [...asking.machines, { ...first!, id: 'm9', group: 'app' }] },
      'm9 takes the lock of group app in etcd',
    ],
  ])('%j is refused, with the reason', (program, topology, why) => {
    expect(() => named(program, topology)).toThrow(why)
  })
})

describe('an update server of somebody else', () => {
  const [first, ...others] = trio.machines
  const updating = { machines: [{ ...first!, channel: 'alpha' }, ...others] }
  const updates = { image: 'x', port: 8000, tell: './tell.sh' }

  test('is told what to offer from where the platform is', () => {
    const { port, tell, folder } = programsOf({ updates }, here, updating).updates!
    expect({ port, tell, folder }).toEqual({ port: 8000, tell: './tell.sh', folder: dirname(here) })
  })

  test.each([
    [{ ...updates, port: 8080 }, updating, 'cannot listen at port 8080: name another, from 1 to 23699, but not 8080'],
    [{ ...updates, tell: ' ' }, updating, 'no command that tells it what to offer'],
    [updates, trio, 'no machine would ask the update server'],
  ])('%j is refused, with the reason', (named, topology, why) => {
    expect(() => programsOf({ updates: named }, here, topology)).toThrow(why)
  })
})
