import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'

const cwd = mkdtempSync(join(tmpdir(), 'seatrial-failure-'))
afterAll(() => rmSync(cwd, { recursive: true }))
const compose = join(import.meta.dirname, '../../docs/own-containers/compose.yaml')

test.each([
  ['hunt', ['--compose', compose, '--workload', 'test:/test']],
  ['run', ['talk/trio', '--world', 'docker']],
])('%s --json says in JSON that there is no engine', (command, flags) => {
  const env = { ...process.env, NODE_OPTIONS: '', DOCKER_HOST: `unix://${cwd}/none.sock` }
  const typed = [join(import.meta.dirname, 'main.ts'), command, ...flags, '--json']
  const { status, stdout, stderr } = spawnSync(process.execPath, typed, { cwd, env, encoding: 'utf8' })
  const why = expect.stringContaining('no engine listens')
  expect([status, stderr]).toEqual([3, why])
  expect(JSON.parse(stdout)).toEqual({ seatrial: 'failure', version: 1, verdict: 'harness-fault', why })
})
