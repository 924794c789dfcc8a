// Why a client and an etcd do not come to trust each other, in an operator's words. gRPC hands on no more than the text of
// Node's error, so that is what is read.

import { X509Certificate } from 'node:crypto'
import { printableLine } from '../../reporting/printable.ts'
import type { EtcdAccess, EtcdTls } from '../../worlds/docker/etcd/access.ts'

/** A failure that has not been heard of for so long is news when it comes back. */
const FORGOTTEN_AFTER_MS = 3_600_000

const isSecure = (url: string): boolean => url.startsWith('https:')

/** A warning; undefined: no files for TLS were named, or all endpoints use them. */
export function unusedTls(endpoints: readonly string[], { tls }: EtcdAccess): string | undefined {
  const plain = endpoints.filter((url) => !isSecure(url))
  if (tls === undefined || plain.length === 0) return undefined
  const flags = [
    ...(tls.authorities ? ['--etcd-cafile'] : []),
    ...(tls.client ? ['--etcd-certfile', '--etcd-keyfile'] : []),
  ]
  const unused = `${flags.join(', ')} ${flags.length === 1 ? 'is' : 'are'} not used`
  const asked = `which ${plain.length === 1 ? 'is' : 'are'} asked without TLS`
  return printableLine(`Warning: ${unused} for ${plain.join(', ')}, ${asked}: write https:// in --endpoint`)
}

/** Takes every failure of a store, and says of each member once what is wrong with the handshake, however often it is tried. */
export function handshakeCauses(
  { tls = {} }: EtcdAccess,
  say: (line: string) => void,
  now: () => number = Date.now,
): (url: string, why: string) => void {
  const members = new Map<string, { readonly said: ReadonlySet<string>; readonly heardAt: number }>()
  return (url, why) => {
    if (AFTER_HANDSHAKE.test(why)) return
    const heardAt = now()
    const cause = isSecure(url) ? (ofTheirs(why, url, tls) ?? ofOurs(why, tls, heardAt)) : undefined
    const words = cause ?? guessOf(why, url)
    if (words === undefined) return
    const before = members.get(url)
    const said = new Set(before && heardAt - before.heardAt < FORGOTTEN_AFTER_MS ? before.said : [])
    // the hang-up that follows an alert may overtake it, and says less
    if (cause === undefined ? said.size === 0 : !said.has(cause)) say(printableLine(`${url}: ${words}`))
    members.set(url, { said: said.add(words), heardAt })
  }
}

/** A status of gRPC that came over a connection. */
const AFTER_HANDSHAKE = /^\d+: (?!No connection established)/

/** What we hold against etcd's certificate. */
function ofTheirs(why: string, url: string, { authorities }: EtcdTls): string | undefined {
  const [, when] = /certificate (has expired|is not yet valid)/.exec(why) ?? []
  if (when !== undefined) return `etcd's certificate ${when}, or that of its authority`
  if (why.includes("does not match certificate's altnames")) {
    return `etcd's certificate is not for ${URL.parse(url)?.hostname ?? url}: name the member as its certificate does`
  }
  if (/unsu(pported|itable) certificate purpose/.test(why)) return "etcd's certificate is not one for a server"
  if (
    !/unable to (verify the first|get (local )?issuer) cert|self.signed cert|certificate signature failure/.test(why)
  ) {
    return undefined
  }
  return authorities
    ? "etcd's certificate is not signed by an authority of --etcd-cafile"
    : "etcd's certificate is not signed by a known authority: name its own with --etcd-cafile"
}

/** TLS's alerts, by RFC 8446, section 6. */
const ALERT = { handshakeFailure: 40, badCertificate: 42, expired: 45, unknownAuthority: 48, required: 116 } as const
const ABOUT_CERTIFICATE: readonly number[] = Object.values(ALERT)

/** What etcd holds against our certificate. Those built with an older Go, as 3.4 is, call it bad whatever is wrong with it. */
function ofOurs(why: string, { client }: EtcdTls, now: number): string | undefined {
  const [, digits] = /SSL alert number (\d+)/.exec(why) ?? []
  if (digits === undefined) return undefined
  const alert = Number(digits)
  if (!ABOUT_CERTIFICATE.includes(alert)) return `etcd ends the handshake with TLS alert ${alert}`
  if (!client) {
    const wants = alert === ALERT.handshakeFailure ? 'ends the handshake, and may want' : 'wants'
    return `etcd ${wants} a client certificate: give --etcd-certfile and --etcd-keyfile`
  }
  const ours = 'the certificate of --etcd-certfile'
  const { validFrom, validTo } = new X509Certificate(client.certificate)
  if (now > Date.parse(validTo)) return `${ours} has expired (${validTo})`
  if (now < Date.parse(validFrom)) return `${ours} is not yet valid (${validFrom})`
  if (alert === ALERT.handshakeFailure) return `etcd ends the handshake with TLS alert ${alert}`
  if (alert === ALERT.expired) return `${ours} has expired or is not yet valid by etcd's clock, or its authority's`
  if (alert === ALERT.unknownAuthority) return `etcd does not know the authority that signed ${ours}`
  return `etcd refuses ${ours}: is it one for a client, and from an authority that etcd knows?`
}

const NO_TLS = /before secure TLS connection|wrong version number|packet length too long/
const HUNG_UP = /Last error: (Failed to connect|Protocol error|Connection closed)|ECONNRESET|EPIPE|socket hang up/

/** To the wrong scheme etcd hangs up without a word. So does a proxy with nobody behind it, hence the "if". */
function guessOf(why: string, url: string): string | undefined {
  if (NO_TLS.test(why)) return 'no TLS was answered: if etcd serves plain HTTP there, write http://'
  if (!isSecure(url) && why.includes('Last error: Protocol error')) {
    return "a server answers there, but not in the gRPC of etcd's v3 API: is this where etcd listens for clients?"
  }
  if (!HUNG_UP.test(why)) return undefined
  return isSecure(url)
    ? 'the connection was closed at once: if etcd is there, it may want another client certificate'
    : 'the connection was closed at once: if etcd serves TLS there, write https://'
}
