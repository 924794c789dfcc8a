// Platforms that do to their process what no program of a cluster should, for properties/hunt-process.property.test.ts. Which
// one a hunt gets is in the environment.

import { writeSync } from 'node:fs'
import { exit } from 'node:process'
import type { Platform } from '../src/machine/platform.ts'
import { reference } from '../src/machine/reference.ts'

const misdeeds: Readonly<Record<string, () => void>> = {
  exits: () => process.exit(0),
  'exits by name': () => exit(0),
  'exits later': () => void setTimeout(() => process.exit(0)),
  'forgets a promise': () => void Promise.reject(new Error('nobody waits')),
  'leaves a timer': () => void setInterval(() => {}, 1_000),
  kills: () => process.kill(process.pid, 'SIGKILL'),
  // as Ctrl-Z does, for longer than a program may compute
  'is held up once': () => {
    if (boots === 4) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
  },
  'throws once': () => {
    if (boots === 4) throw new Error('only this once')
  },
  computes: () => {
    for (let sum = 0; ; sum++) Math.fround(sum)
  },
}

let boots = 0

const platform: Platform = {
  ...reference,
  name: 'misbehaves',
  *lockDaemon(context, notices) {
    if (++boots === 1) writeSync(2, 'a trial is under way\n')
    misdeeds[process.env['MISDEED'] ?? '']?.()
    yield* reference.lockDaemon(context, notices)
  },
}

export default platform
