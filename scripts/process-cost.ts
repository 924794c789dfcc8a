// The processor time of another Node process, which Node does not tell its parent: the process says it itself, at its end.

const SAYS_IT = `
  import { writeSync } from 'node:fs'
  import { isMainThread } from 'node:worker_threads'
  if (isMainThread) process.on('exit', () => {
    const { user, system } = process.cpuUsage()
    writeSync(2, '\\ncost ' + (user + system))
  })
`

/** Arguments of Node, to come before the program's. */
export const COUNTED = ['--import', `data:text/javascript,${encodeURIComponent(SAYS_IT)}`] as const

/** Of all its threads, in seconds. Undefined: it was killed. */
export function costIn(stderr: string): number | undefined {
  const [, microseconds] = /\ncost (\d+)$/.exec(stderr) ?? []
  return microseconds === undefined ? undefined : Number(microseconds) / 1e6
}
