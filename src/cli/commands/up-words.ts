// What `seatrial up` says of itself: where everything is, and what it waits for at the end.

import { spell } from '../../reporting/time-words.ts'
import type { Addresses } from '../../worlds/docker/trial/addresses.ts'
import { paint } from '../terminal.ts'

/** Where `seatrial play` looks for it. */
export const UP_PORT = 4915

export function* welcome(url: string, { machines, updates }: Addresses): Generator<string> {
  yield paint.bold('The cluster is up, until Ctrl-C.')
  const rows = machines.flatMap(({ id, etcd, fleet, app }) => [
    [id, ...(etcd === undefined ? [] : [`etcd ${etcd}`]), ...(fleet === undefined ? [] : [`fleet ${fleet}`])].concat(
      app === undefined ? [] : [`app ${app}`],
    ),
  ])
  for (const [id = '', ...where] of rows) yield `  ${id.padEnd(10)}${where.map((each) => each.padEnd(31)).join(' ')}`
  if (updates !== undefined) yield `  ${'updates'.padEnd(10)}${updates}`
  const hasFleet = machines.some(({ fleet }) => fleet !== undefined)
  const serves = [
    ...(hasFleet ? ['whichever machine answers: /app, /app/PORT, /fleet/v1'] : []),
    ...(updates === undefined ? [] : ['the update server: /admin']),
  ]
  yield `  ${'all of it'.padEnd(10)}${url}   (${serves.join('; ') || 'takes the orders of play'})`
  yield `  ${''.padEnd(10)}Only what goes through this last address is noted as a step: a replay will lack the rest.`
  const step = updates === undefined ? `ask-reboot machine=${machines[0]?.id}` : 'publish version=1.1.0 channel=alpha'
  const commands = [...(hasFleet ? [`fleetctl --endpoint ${url} list-machines`] : []), `play ${step}${at(url)}`]
  for (const [index, command] of commands.entries())
    yield `  ${(index === 0 ? 'Try' : '').padEnd(10)}npx seatrial ${command}`
}

const at = (url: string): string => (url.endsWith(`127.0.0.1:${UP_PORT}`) ? '' : ` --at ${url}`)

/** Nothing is printed while a machine waits for what does not come. */
export const settling = (settleMs: number): string =>
  `the verdict waits until the cluster is at rest, for at most ${spell(settleMs)}: a machine that waits for the lock ` +
  'or its window may take all of that, and a program that is known to end is waited for (Ctrl-C again: out at once, without a verdict)'
