import { spawnSync } from 'node:child_process'
import { watch } from 'node:fs'
import { chmod, mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { HostCommands } from './commands-on-host.ts'

let folder: string
let commands: HostCommands
const never = new AbortController().signal

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'workload-'))
  commands = await HostCommands.open(folder, { ...process.env, SEATRIAL_WEB_80: '127.0.0.1:1' })
})
afterEach(async () => {
  await commands[Symbol.asyncDispose]()
  await rm(folder, { recursive: true })
})

async function save(name: string, text: string | Buffer, mode = 0o755): Promise<void> {
  await writeFile(join(folder, name), text)
  await chmod(join(folder, name), mode)
}

/** A process that was killed may wait for its parent to hear of it. */
const lives = (pid: string): boolean =>
  !/^(Z.*)?$/.test(spawnSync('ps', ['-o', 'stat=', '-p', pid.trim()], { encoding: 'utf8' }).stdout.trim())

test('runs a command with its environment, and tells its code, the end of its output and what it asserts', async () => {
  await mkdir(join(folder, 'helper_lib'))
  await save('notes.txt', 'none', 0o644)
  await save(
    'finally_a',
    `#!/bin/sh
head -c 100000 /dev/zero | tr '\\0' x; echo "$SEATRIAL_WEB_80 $SEED" >&2
printf '{"a":1}\\n{"b"' >>"$ANTITHESIS_SDK_LOCAL_OUTPUT"; exit 3`,
  )
  expect(await commands.list()).toEqual(['finally_a'])
  expect(await commands.readAssertions()).toEqual([])
  const { code, output } = await commands.run('finally_a', never, { SEED: '7' })
  expect([code, output.endsWith('x127.0.0.1:1 7\n'), output.length < 40_000]).toEqual([3, true, true])
  expect([await commands.readAssertions(), await commands.readAssertions()]).toEqual([['{"a":1}'], []])
})

test('no command writes over what another one has asserted', async () => {
  await save(
    'anytime_a',
    '#!/bin/sh\nmkdir "$ANTITHESIS_SDK_LOCAL_OUTPUT.lock"\necho "{\\"a\\":$N}" >"$ANTITHESIS_SDK_LOCAL_OUTPUT"',
  )
  for (const N of ['1', '2']) await commands.run('anytime_a', never, { N })
  expect(await commands.readAssertions()).toEqual(['{"a":1}', '{"a":2}'])
})

test('a command that has ended keeps its code where what it left behind is stopped', async () => {
  // the signal comes from what it has left, once it is gone itself
  await save(
    'anytime_a',
    `#!/bin/sh\n(while kill -0 $$; do sleep 0.01; done; touch "${folder}/gone"; sleep 9) &\nexit 1`,
  )
  const stop = new AbortController()
  const watcher = watch(folder, (_, name) => name === 'gone' && stop.abort())
  expect(await commands.run('anytime_a', stop.signal).finally(() => watcher.close())).toMatchObject({ code: 1 })
})

test('a command ends though a daemon that it has started keeps its output', async () => {
  const daemon = `require('child_process').spawn('sleep', ['60'], { detached: true, stdio: 'inherit' })`
  await save('first_a', `#!${process.execPath}\nconst child = ${daemon}\nconsole.log(String(child.pid))\nchild.unref()`)
  const { code, output } = await commands.run('first_a', never)
  process.kill(Number(output))
  expect(code).toBe(0)
})

test('lists the commands of folders only where it has none itself, and runs them there', async () => {
  await mkdir(join(folder, 'main'))
  await save('main/anytime_a', '#!/bin/sh\nexit 4')
  expect(await commands.list()).toEqual(['main/anytime_a'])
  expect(await commands.run('main/anytime_a', never)).toMatchObject({ code: 4 })
  await save('main/anytime_a', '', 0o644)
  await expect(commands.list()).rejects.toThrow('main/anytime_a is empty')
  await save('anytime_b', '#!/bin/sh')
  expect(await commands.list()).toEqual(['anytime_b'])
})

test('stops a command with all that it has started', async () => {
  await save('serial_driver_a', '#!/bin/sh\nsleep 1000 & echo $!; wait')
  const stop = new AbortController()
  const running = commands.run('serial_driver_a', stop.signal)
  setTimeout(() => stop.abort(), 300)
  const { code, output } = await running
  expect(code).toBeUndefined()
  expect(lives(output)).toBe(false)
})

test('what a command has left in the background does not hold up the run, and ends', async () => {
  await save('serial_driver_a', '#!/bin/sh\nsleep 1000 & echo $!')
  const { code, output } = await commands.run('serial_driver_a', never)
  expect(code).toBe(0)
  expect(lives(output)).toBe(false)
})

test('says why a command cannot be started, as people save them', async () => {
  await save('first_a', '#!/usr/bin/env bash\r\nexit 0\r\n')
  await save('parallel_driver_b', '#!/bin/sh\n', 0o644)
  await save('parallel_driver_c', '\uFEFF#!/bin/sh\n')
  await save('parallel_driver_d', 'import os\n')
  await save('parallel_driver_e', Buffer.from('\uFEFF#!/bin/sh\n', 'utf16le'))
  await save('parallel_driver_f', '')
  await expect(commands.list()).rejects.toThrow(
    [
      'first_a has Windows line ends, so the system looks for a program called "bash\\r": save it with LF line ends',
      'parallel_driver_b is not executable: chmod +x parallel_driver_b',
      'parallel_driver_c begins with a byte order mark, so its first line is not seen: save it as UTF-8 without one',
      'parallel_driver_d does not say what runs it: begin it with a line such as #!/usr/bin/env bash',
      'parallel_driver_e is saved as UTF-16: save it as UTF-8',
      'parallel_driver_f is empty',
    ].join('\n'),
  )
  await save('finally_a', '#!/no/such/python\n')
  await expect(commands.run('finally_a', never)).rejects.toThrow(/^finally_a cannot be started: .*its first line names/)
})

test('a command that is a link to nothing is not passed over, while the lock of an editor is', async () => {
  await symlink('nowhere', join(folder, '.#finally_a'))
  expect(await commands.list()).toEqual([])
  await symlink('nowhere', join(folder, 'finally_a'))
  await expect(commands.list()).rejects.toThrow(/^finally_a is a link that leads nowhere$/)
})
