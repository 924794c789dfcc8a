// What an operator's request to the update server does, as a step of a schedule. It is read as the server reads it: what that
// passes over is passed over, and what that refuses unread is no step.

import { isUtf8 } from 'node:buffer'
import type { IncomingMessage } from 'node:http'
import type { Topology } from '../../machine/topology.ts'
import { parseOrder, ScheduleInvalid } from '../../schedule/codec.ts'
import type { Step } from '../../schedule/schedule.ts'
import { USUAL } from '../../updates/architecture.ts'
import { Body, BodyInvalid } from '../../updates/server/body.ts'
import { adminFields, JSON_TYPES } from '../../worlds/docker/http/admin-fields.ts'

/** The actions that send their fields as they are. One that publishes makes its own payload. */
const ACTIONS = new Map<string, (body: Body) => object>([
  ['/admin/promote', (body) => ({ do: 'promote', version: body.text('version'), channel: body.text('channel') })],
  ['/admin/withdraw', (body) => ({ do: 'withdraw', version: body.text('version') })],
  ['/admin/policy', (body) => ({ do: 'set-policy', track: body.text('track'), policy: body.policy() })],
  ['/admin/floor', (body) => ({ do: 'mark-floor', version: body.text('version'), reason: body.text('reason') })],
  [
    '/admin/blacklist',
    (body) => ({ do: 'blacklist', version: body.text('version'), channels: body.texts('channels') }),
  ],
])

const READS = new Set(['/admin/instances', '/admin/activity', '/admin/catalogue'])

type Asked = Pick<IncomingMessage, 'method' | 'url' | 'headers'>

const pathOf = (url: string): string => url.replace(/[?#].*$/s, '')

/** A machine's request may, too: it can be granted an update. */
export const mayChangeUpdates = ({ method, url = '' }: Asked): boolean => method === 'POST' && !READS.has(pathOf(url))

/** Undefined: it changes nothing, the server will refuse it as it stands, or no action says the same. */
export function adminOrderOf({ method, url = '', headers }: Asked, sent: Buffer, topology: Topology): Step | undefined {
  const path = pathOf(url)
  const action = ACTIONS.get(path)
  if (method !== 'POST' || action === undefined || !JSON_TYPES.test(headers['content-type'] ?? '')) return undefined
  const query = new URLSearchParams(url.slice(path.length).replace(/#.*$/s, ''))
  const read = adminFields({ method, path, query, headers, body: new TextDecoder().decode(sent), isText: isUtf8(sent) })
  if ('wrong' in read) return undefined
  try {
    const body = new Body(read.asked)
    if (body.architecture() !== USUAL) return undefined // steps know of no other
    const order = action(body)
    body.unread() // throws where a field is misspelt
    return parseOrder(order, topology)
  } catch (error) {
    if (error instanceof BodyInvalid || error instanceof ScheduleInvalid) return undefined
    throw error
  }
}
