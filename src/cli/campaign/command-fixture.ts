// `seatrial hunt` in a process of its own, and what it says.

import { type ChildProcess, spawn } from 'node:child_process'
import { fileURLToPath } from 'node:url'

const MAIN = fileURLToPath(new URL('../main.ts', import.meta.url))

interface Running {
  readonly child: ChildProcess
  readonly end: Promise<number | null>
  readonly said: () => string
  /** Resolves once it has said so. */
  says(text: string): Promise<void>
}

export function seatrial(...options: readonly string[]): Running {
  const env = { ...process.env, NODE_OPTIONS: '' }
  const child = spawn(process.execPath, [MAIN, 'hunt', ...options], { env })
  let output = ''
  const waiting = new Map<string, () => void>()
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (text) => {
      output += String(text)
      for (const [wanted, go] of waiting) if (output.includes(wanted)) go()
    })
  }
  const end = new Promise<number | null>((done) => child.on('close', done))
  return {
    ...{ child, end, said: () => output },
    says: async (text) => {
      const heard = new Promise<'heard'>((go) => waiting.set(text, () => go('heard')))
      if (!output.includes(text) && (await Promise.race([heard, end])) !== 'heard') {
        throw new Error(`it has ended without "${text}":\n${output}`)
      }
    },
  }
}
