// Who sent an Omaha request: a machine of which architecture, or another update server; and what it says of itself.

import { type Architecture, architectureNamed, USUAL } from '../architecture.ts'
import type { Request, RequestApp } from '../omaha/messages.ts'
import type { Traits } from '../rollout/instance.ts'
import type { CheckInRequest } from './evaluation.ts'

/** Undefined: one that nobody has a release for. Go's clients have no board, and old ones name it in the service pack alone. */
export function architectureOf({ os }: Request, { board = '' }: RequestApp): Architecture | undefined {
  const arch = os?.arch ?? ''
  const named =
    architectureNamed(board) ??
    architectureNamed(arch) ??
    architectureNamed(os?.servicePack.replace(/^[^_]*_/, '') ?? '')
  return named ?? (board.trim() === '' && arch.trim() === '' ? USUAL : undefined)
}

/** A nebraska that offers what this server does. Before it knew of floors it called itself as CoreOS's machines did. */
export function mirrorIn({ version }: Request, app: RequestApp): CheckInRequest['mirror'] {
  if (app.multiManifestOk) return { knowsFloors: true }
  const isOld = version === 'CoreOSUpdateEngine-0.1.0.0' && /^\{.*\}$/.test(app.machineId ?? '')
  return isOld ? { knowsFloors: false } : undefined
}

const TRAITS = ['machineAlias', 'oem', 'oemVersion', 'alephVersion'] as const

export function traitsOf(app: RequestApp): Traits {
  const traits: { -readonly [Name in keyof Traits]: Traits[Name] } = {}
  for (const name of TRAITS) {
    const text = app[name]
    if (text !== undefined) traits[name] = text.slice(0, MOST_CHARACTERS).toWellFormed()
  }
  return traits
}

/** They are stored with every machine, and anybody may send them. */
const MOST_CHARACTERS = 200
