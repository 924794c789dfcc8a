import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { LockStore } from '../../locksmith/fleetlock/fixture.ts'
import { answerUnlessHeldBack, CHECK_PORT } from '../../locksmith/fleetlock/held-back.ts'
import { requestOf } from '../../locksmith/fleetlock/protocol.ts'
import { liveRunner } from '../../runtime/live.ts'
import { openFleetLock } from '../../worlds/docker/http/fleetlock.ts'
import { checkPort } from './fleetlock-check.ts'

test('a slot is granted only while the check ends with 0, and given back at any time', async () => {
  const said: string[] = []
  const folder = mkdtempSync(join(tmpdir(), 'seatrial-check-'))
  const alert = join(folder, 'alert')
  using runner = liveRunner(Date.now())
  await using server = await openFleetLock({
    kernel: runner.kernel,
    store: new LockStore().port,
    config: { groups: [{ name: 'g', slots: 1 }] },
    listen: { host: '127.0.0.1', port: 0 },
    seed: 1,
    onCrash: (error) => void said.push(String(error)),
    answer: answerUnlessHeldBack,
    ports: {
      [CHECK_PORT]: checkPort(`if test -e ${alert}; then cat ${alert}; exit 2; fi`, (line) => said.push(line)),
    },
  })
  const ask = async (operation: 'pre-reboot' | 'steady-state') => {
    const { path, headers, body } = requestOf(operation, 'm', 'g')
    const response = await fetch(server.url + path, { method: 'POST', headers, body })
    return [response.status, await response.text()]
  }
  writeFileSync(alert, 'disk is full\n')
  const held = [500, expect.stringContaining('held back: disk is full')]
  expect([await ask('pre-reboot'), await ask('pre-reboot'), await ask('steady-state')]).toEqual([held, held, [200, '']])
  rmSync(folder, { recursive: true })
  expect(await ask('pre-reboot')).toEqual([200, ''])
  expect(said).toEqual([
    expect.stringMatching(/^reboots are held back from \S+Z: disk is full$/),
    expect.stringMatching(/^reboots were held back from \S+Z to \S+Z: disk is full$/),
  ])
})

test.each([
  ['exit 3', 'the check ended with 3'],
  ['exec sleep 60', 'the check did not end in time'],
  ["trap 'exit 0' TERM; sleep 60 & wait", 'the check did not end in time'],
  ["trap '' TERM; sleep 600", 'the check did not end in time'],
  ['true', null],
  ['head -c 2000000 /dev/zero', null],
])('%j: %j', async (command, why) => {
  const withinMs = why?.includes('in time') ? 300 : undefined
  const answered = new Promise((answer) => checkPort(command, () => {}, withinMs)(null, { answer, open: true }))
  expect(await answered).toBe(why)
})
