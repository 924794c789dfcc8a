// What a whole process costs, as its users wait for it.

import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { costIn, COUNTED } from '../scripts/process-cost.ts'

export const path = (file: string): string => fileURLToPath(new URL(`../${file}`, import.meta.url))

/** Processor time in seconds, the median of so many runs. What Node keeps of earlier runs is there, as for anybody who works with it. */
export function commandCost(args: readonly string[], runs: number, exit?: number): number {
  const env = { ...process.env, NODE_COMPILE_CACHE: path('node_modules/.cache/node') }
  const seconds = Array.from({ length: runs }, () => {
    const { stderr, status } = spawnSync(process.execPath, [...COUNTED, ...args], {
      encoding: 'utf8',
      env,
      stdio: ['ignore', 'ignore', 'pipe'],
    })
    const cost = costIn(stderr)
    if (cost !== undefined && status === (exit ?? status)) return cost
    throw new Error(`${args.join(' ')} did not end as it should: ${stderr}`)
  })
  return seconds.toSorted((a, b) => a - b)[runs >> 1] as number
}
