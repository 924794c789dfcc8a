import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { isPreparing, scriptOf } from './preparing.ts'

const prepares = (line: string, script = 'docker pull web && exec docker run web'): boolean =>
  isPreparing([line.split(' ')], () => [script])

test.each([
  '/usr/bin/docker pull web',
  'docker -H unix:///run/docker.sock image pull web',
  'docker buildx build -t web .',
  'docker load -i web.tar',
  'docker stop web',
  'docker compose -f shop.yaml pull',
])('a script is on the way to its container while it does %s', (line) => expect(prepares(line)).toBe(true))

test.each(['docker exec web git pull', 'docker events --filter event pull', 'docker compose up', 'git pull'])(
  'but not while it does %s',
  (line) => expect(prepares(line)).toBe(false),
)

test('nor is one that starts none: to pull is its work', () => {
  expect(prepares('docker pull web', 'docker pull web && touch /var/run/pulled')).toBe(false)
})

const onLinux = process.platform === 'linux' ? test : test.skip

onLinux("a shell's script is in its arguments, or in the file that they name", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'seatrial-script-'))
  const text = 'echo; read line\n'
  writeFileSync(join(folder, 'web.sh'), text)
  const shell = spawn('sh', ['-e', 'web.sh'], { cwd: folder })
  try {
    await once(shell.stdout, 'data')
    const pid = shell.pid ?? 0
    expect(scriptOf(pid, ['sh', '-e', 'web.sh'])).toBe(text)
    expect(scriptOf(pid, ['/bin/bash', join(folder, 'web.sh')])).toBe(text)
    expect(scriptOf(pid, ['/bin/sh', '-ec', 'docker run web'])).toContain('docker run web')
    expect(scriptOf(pid, ['cat', 'web.sh'])).toBe('')
  } finally {
    shell.kill()
    rmSync(folder, { recursive: true })
  }
})
