// What becomes of a program when the process that has started it under a newer Node is killed.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createHash } from 'node:crypto'
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { afterAll, expect, test } from '@jest/globals'

/** A checkout in which all is installed. */
const root = mkdtempSync(join(tmpdir(), 'seatrial-launcher-'))
afterAll(() => rmSync(root, { recursive: true }))
for (const path of ['bin', 'scripts/bootstrap.js', 'package.json'])
  cpSync(new URL(`../../${path}`, import.meta.url), join(root, path), { recursive: true })
mkdirSync(join(root, 'node_modules/node/bin'), { recursive: true })
writeFileSync(join(root, 'package-lock.json'), '')
writeFileSync(join(root, 'node_modules/.installed-lock'), createHash('sha256').digest('hex'))

const onUnix = process.platform === 'win32' ? test.skip : test // there a child ends with its parent anyway
if (onUnix === test) symlinkSync(process.execPath, join(root, 'node_modules/node/bin/node'))

function launch(program: string) {
  writeFileSync(join(root, 'program.js'), program)
  const env = { ...process.env, NODE_OPTIONS: '' }
  return spawn(process.execPath, [join(root, 'scripts/bootstrap.js'), 'program.js'], { env })
}

onUnix.each([
  [['SIGTERM'], 'SIGTERM'],
  // a SIGTERM would be the second one to a program that tidies up already, and mean: out at once
  [['SIGTERM', 'SIGHUP'], 'SIGHUP'],
])('a program that listens for %j gets %s when its launcher is killed', async (signals, expected) => {
  const launcher = launch(`
    const work = setTimeout(() => console.log('went on'), 60000)
    for (const signal of ${JSON.stringify(signals)}) process.on(signal, () => (console.log(signal), clearTimeout(work)))
    console.error('at work')`)
  const said = text(launcher.stdout)
  await once(launcher.stderr, 'data')
  launcher.kill('SIGKILL')
  expect(await said).toBe(`${expected}\n`)
})

onUnix('a program ends when its work is done, and what it starts knows of no launcher', async () => {
  const launcher = launch(`console.log(process.env.SEATRIAL_LAUNCHER); process.exitCode = 4`)
  expect(await Promise.all([text(launcher.stdout), once(launcher, 'exit')])).toEqual(['undefined\n', [4, null]])
})
