// The program `app` of a machine's image, for units of tests. machine/app.ts has its arguments. It answers over HTTP with the name
// of its unit. Units start it often, so it loads only what it needs.

import { readFileSync } from 'node:fs'
import { hostname } from 'node:os'
import { basename } from 'node:path'
import { behaviourOf } from '../../../machine/app.ts'
import { createServer, get } from '../http/node-http.ts'

const ASK_AGAIN_MS = 20

/** The exit status when the port is in use. */
const PORT_TAKEN = 1

/** The longest delay of a timer. */
const FOREVER_MS = 2 ** 31 - 1

export function main(): void {
  const behaviour = behaviourOf(['app', ...process.argv.slice(2)])
  if (!behaviour) throw new Error('app has no behaviour')
  const { ends, serves, awaits, onTerm } = behaviour

  if (onTerm.kind === 'ignores') process.on('SIGTERM', () => {})
  if (onTerm.kind === 'exits') process.on('SIGTERM', () => setTimeout(() => process.exit(0), onTerm.afterMs))
  if (serves) setTimeout(() => serve(serves.port), serves.startMs)
  if (awaits) ask(awaits.port)
  setTimeout(() => process.exit(ends?.code), ends?.afterMs ?? FOREVER_MS)
}

function serve(port: number): void {
  const line = `${unit()} on ${hostname()}\n`
  createServer((request, response) => {
    request.resume()
    response.writeHead(200, { 'content-type': 'text/plain; charset=utf-8' }).end(line)
  })
    .on('error', () => process.exit(PORT_TAKEN))
    .listen(port, '0.0.0.0')
}

/** systemd keeps the processes of each unit in a group of its own, which has the unit's name. */
function unit(): string {
  const groups = /^\d+:(?:name=systemd)?:(.+)$/m.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1] ?? ''
  return basename(groups).replace(/\\x([0-9a-f]{2})/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)))
}

/** Repeats requests until there is any answer. */
function ask(port: number): void {
  const asked = get({ host: '127.0.0.1', port, agent: false, timeout: 1_000 }, () => process.exit(0))
  asked.on('timeout', () => asked.destroy())
  asked.on('close', () => setTimeout(() => ask(port), ASK_AGAIN_MS))
  asked.on('error', () => {}) // `close` follows
}
