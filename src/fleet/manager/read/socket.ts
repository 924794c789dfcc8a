// What a socket must have for systemd to take it.
//
// Source: systemd.socket(5); src/core/socket.c, socket_verify.

import { BadSetting } from './command-line.ts'
import { checkStrict } from './refused.ts'
import type { Settings } from './settings.ts'
import type { Expand } from './specifiers.ts'

const PATH = /^\//
const LOCAL = /^[/@]./
const OCTET = String.raw`(?:25[0-5]|2[0-4]\d|1?\d?\d)`
/** A path, a name without one, or a port, perhaps of an address. */
const ADDRESS = new RegExp(
  String.raw`^(?:[/@].+|vsock:.+|(?:${OCTET}(?:\.${OCTET}){3}:|\[[\da-fA-F:.]+\]:)?([1-9]\d{0,4})(?:%.+)?)$`,
)

const LISTENS: Readonly<Record<string, RegExp>> = {
  ...{
    ListenStream: ADDRESS,
    ListenDatagram: ADDRESS,
    ListenSequentialPacket: LOCAL,
    ListenNetlink: /^[a-z\d-]+(?: \d+)?$/,
  },
  ...{ ListenFIFO: PATH, ListenSpecial: PATH, ListenMessageQueue: PATH, ListenUSBFunction: PATH },
}

const WITH_CONNECTIONS: ReadonlySet<string> = new Set(['ListenStream', 'ListenSequentialPacket'])

/** @throws BadSetting */
export function checkSocket(settings: Settings, expand: Expand): void {
  checkStrict('Socket', settings, expand)
  const kinds = settings.all('Socket', LISTENS, (text, name) => (fits(text, name) ? name : undefined), expand)
  if (kinds.length === 0) throw new BadSetting('the socket listens nowhere: it has no ListenStream or the like')
  if (settings.flag('Socket', 'Accept') !== true) return
  if (!kinds.every((kind) => WITH_CONNECTIONS.has(kind)))
    throw new BadSetting('Accept=yes takes a socket with connections')
  if (settings.list('Socket', 'Service').length > 0) throw new BadSetting('with Accept=yes it may not name a Service')
}

function fits(text: string, name: string): boolean {
  const address = LISTENS[name]?.exec(text)
  return Boolean(address) && Number(address?.[1] ?? 0) <= 65_535
}
