// Flatcar's own locksmithctl 0.7.0 and ours on one etcd: theirs keeps the lock in the v2 store, and both must see one lock.

import { spawnSync } from 'node:child_process'
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals'
import { ctl } from './ctl.ts'
import { goTool, whereGoIs } from './go-tool.ts'
import type { LoneEtcd } from './lone-etcd.ts'
import { hasMicromamba, startV2Etcd } from './v2-etcd.ts'

const START_WITHIN_MS = 300_000

/** Its daemon asks C who is logged in; nothing else of it needs C. */
const WITH_C = { CGO_ENABLED: '1', GOFLAGS: '-tags=netgo,osusergo' }

const hasBoth = hasMicromamba && spawnSync('gcc', ['--version']).status === 0
const whereBothAre = hasBoth ? whereGoIs : describe.skip
if (!hasBoth) process.stderr.write('the real locksmithctl was not tried: that takes gcc, and micromamba for its etcd\n')

whereBothAre("Flatcar's own locksmithctl", () => {
  const locksmithctl = goTool('locksmithctl', 'github.com/flatcar-linux/locksmith/locksmithctl', WITH_C)
  let etcd: LoneEtcd
  beforeAll(async () => void (etcd = await startV2Etcd()), START_WITHIN_MS)
  afterAll(() => etcd?.close())

  const said = (status: number, stdout = '', stderr = '') => expect.objectContaining({ status, stdout, stderr })
  const DONE = said(0)
  const held = (...holders: readonly string[]) => said(0, `Available: 0\nMax: 1\n\nMACHINE ID\n${holders.join('\n')}\n`)

  const ours = (...args: readonly string[]) => ctl(etcd.url, args)
  const theirs = (...args: readonly string[]) =>
    spawnSync(locksmithctl(), args, { encoding: 'utf8', env: { LOCKSMITHCTL_ENDPOINT: etcd.url } })

  test('and ours see each other take the slot, and free it', () => {
    expect(theirs('lock', 'a')).toEqual(DONE)
    expect(ours('status')).toEqual(held('a'))
    expect(ours('lock', 'b')).toEqual(said(1, '', 'Error locking: semaphore is at 0\n'))
    expect(ours('unlock', 'a')).toEqual(DONE)
    expect(ours('lock', 'b')).toEqual(DONE)
    expect(theirs('status')).toEqual(held('b'))
    expect(theirs('lock', 'a')).toEqual(said(1, '', 'Error locking: semaphore is at 0\n'))
    expect(theirs('unlock', 'b')).toEqual(DONE)
  })

  test('finds no slot in a group whose lock is in v3: ours says so, and what it says helps', () => {
    const note = /^Note: the lock of group a\/b .*--store v3 set-max 0, then .*--store v2 set-max.*\n$/
    expect(ours('-group=a/b', 'lock', 'a')).toMatchObject({
      status: 0,
      stdout: '',
      stderr: expect.stringMatching(note),
    })
    expect(theirs('-group=a/b', 'lock', 'b')).toEqual(said(1, '', 'Error locking: semaphore is at 0\n'))
    expect(ours('-group=a/b', 'unlock', 'a')).toEqual(DONE)
    expect(ours('-group=a/b', '--store=v3', 'set-max', '0').status).toBe(0)
    expect(ours('-group=a/b', '--store=v2', 'set-max', '1').status).toBe(0)
    expect(theirs('-group=a/b', 'lock', 'b')).toEqual(DONE)
    expect(ours('-group=a/b', 'status')).toEqual(held('b'))
  })

  test('has a lock of its own beside one in v3: ours refuses, and what it says helps', () => {
    const group = '--group=both'
    expect(ours(group, '--store=v3', 'lock', 'b')).toEqual(DONE)
    expect(theirs(group, 'lock', 'a')).toEqual(DONE)
    const refused = ours(group, 'lock', 'c')
    expect(refused).toMatchObject({ status: 1, stderr: expect.stringContaining('--store v3 set-max 0') })
    expect(ours(group, '--store', 'v3', 'unlock', 'b')).toEqual(DONE)
    expect(ours(group, '--store', 'v3', 'set-max', '0')).toEqual(said(0, 'Old-Max: 1\nMax: 0\n'))
    expect(ours(group, 'status')).toEqual(held('a'))
  })

  test('refuses with the words and the status of ours', () => {
    const flags = ['-debug=false', '--group=words']
    expect(theirs(...flags, 'set-max', '2')).toEqual(said(0, 'Old-Max: 1\nMax: 2\n'))
    expect(theirs(...flags, 'lock', 'a')).toEqual(DONE)
    for (const typed of ['lock a', 'unlock b', 'set-max', 'set-max 1 2', 'set-max x']) {
      const { status, stdout, stderr } = theirs(...flags, ...typed.split(' '))
      expect(status).toBeGreaterThan(0)
      expect(ours(...flags, ...typed.split(' '))).toEqual(said(status ?? -1, stdout, stderr))
    }
  })
})
