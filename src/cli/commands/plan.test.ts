import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, expect, test } from '@jest/globals'
import { EXIT } from '../exit.ts'

const MAIN = fileURLToPath(new URL('../main.ts', import.meta.url))

const folder = mkdtempSync(join(tmpdir(), 'seatrial-plan-'))
afterAll(() => rmSync(folder, { recursive: true }))

// in a process of its own: the command sets a flag of V8, after which code that was compiled for other tests is refused
test('a file’s startsAt, units and apps are said to be left out, and a policy that does not bear a loss fails', () => {
  const file = join(folder, 'cluster.json')
  const groups = { etcd: { machines: 3, max: 2, units: {} } }
  const start = { do: 'start-unit', machine: 'etcd-1', unit: 'a.service', file: '[Service]\nExecStart=/bin/a\n' }
  const more = { startsAt: '2026-03-28T03:00:00Z', apps: { 'a.service': {} }, steps: [{ when: { at: 0 }, ...start }] }
  writeFileSync(file, JSON.stringify({ seatrial: 'cluster', version: 1, groups, ...more }))
  const { status, stdout, stderr } = spawnSync(process.execPath, [MAIN, 'plan', file, '--rollouts', '1'], {
    encoding: 'utf8',
    timeout: 60_000,
  })
  expect(stderr).toMatch(/left out.* startsAt: /)
  expect(stderr).toMatch(/left out.* 1 unit and the apps: .*hunt --topology \S+cluster\.json/)
  expect(stdout).toMatch(/etcd-quorum broke when etcd-\d never came back/)
  expect(status).toBe(EXIT.violated)
}, 60_000)
