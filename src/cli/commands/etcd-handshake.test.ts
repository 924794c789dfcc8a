import { spawn } from 'node:child_process'
import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { createServer } from 'node:tls'
import { fileURLToPath } from 'node:url'
import { expect, test } from '@jest/globals'
import type { EtcdAccess } from '../../worlds/docker/etcd/access.ts'
import { handshakeCauses, unusedTls } from './etcd-handshake.ts'

const pem = (name: string) => fileURLToPath(new URL(`../../../chaos/tls/${name}.pem`, import.meta.url))
const [authorities, certificate, key] = [
  readFileSync(pem('authority')),
  readFileSync(pem('client')),
  readFileSync(pem('client-key')),
]
const WITH_PAIR: EtcdAccess = { tls: { authorities, client: { certificate, key } } }
const FROM = Date.parse(new X509Certificate(certificate).validFrom)
const TO = Date.parse(new X509Certificate(certificate).validTo)

const grpc = (why: string) => `14: No connection established. Last error: ${why}. Resolution note: `
const alert = (number: number) => `40DD:error:0A00045C:SSL routines:ssl3_read_bytes:…:SSL alert number ${number}\n`

function said(url: string, why: string, access: EtcdAccess, now = FROM): readonly string[] {
  const lines: string[] = []
  handshakeCauses(
    access,
    (line) => lines.push(line),
    () => now,
  )(url, why)
  return lines
}

// What Node 24 says with etcd 3.4 and 3.6 at the other end.
test.each([
  ['certificate has expired', "etcd's certificate has expired"],
  ['certificate is not yet valid', "etcd's certificate is not yet valid"],
  [
    'unable to verify the first certificate; if the root CA is installed locally, try …',
    'not signed by an authority of --etcd-cafile',
  ],
  ['self-signed certificate in certificate chain', 'not signed by an authority of --etcd-cafile'],
  [
    "Hostname/IP does not match certificate's altnames: IP: 10.0.0.1 is not in the cert's list: ",
    'is not for 10.0.0.1',
  ],
  [alert(48), 'etcd does not know the authority'],
  [alert(42), 'etcd refuses the certificate of --etcd-certfile'],
  [alert(45), 'the certificate of --etcd-certfile has expired or is not yet valid'],
  [alert(70), 'TLS alert 70'],
  ['Client network socket disconnected before secure TLS connection was established', 'write http://'],
  ['40DD:error:0A00010B:SSL routines:ssl3_get_record:wrong version number:…', 'write http://'],
])('%s, from either store, is: %s', (why, cause) => {
  for (const each of [why, grpc(why)]) {
    expect(said('https://10.0.0.1:2379', each, WITH_PAIR)).toEqual([expect.stringContaining(cause)])
  }
})

test.each([
  ['wants a client certificate', {}, FROM],
  ['--etcd-certfile has expired', WITH_PAIR, TO + 1],
  ['--etcd-certfile is not yet valid', WITH_PAIR, FROM - 1],
])('where etcd 3.4 only calls a certificate bad, it is found out: %s', (cause, access, now) => {
  expect(said('https://a:1', alert(42), access, now)).toEqual([expect.stringContaining(cause)])
})

test.each([grpc('Failed to connect (2026-01-01T00:00:00.000Z)'), 'read ECONNRESET', 'socket hang up'])(
  'a hang-up on plain HTTP may be for want of TLS: %s',
  (why) => expect(said('http://a:1', why, {})).toEqual([expect.stringContaining('write https://')]),
)

test('an answer that is not gRPC is no hang-up', () => {
  expect(said('http://a:1', grpc('Protocol error (2026-01-01T00:00:00.000Z)'), {})).toEqual([
    "http://a:1: a server answers there, but not in the gRPC of etcd's v3 API: is this where etcd listens for clients?",
  ])
})

test.each([
  grpc('Error: connect ECONNREFUSED 127.0.0.1:1'),
  'no answer in time',
  '14: read ECONNRESET',
  '7: etcdserver: permission denied',
])('%s is not about a handshake', (why) => {
  expect([...said('http://a:1', why, {}), ...said('https://a:1', why, {})]).toEqual([])
})

test('a cause is said once for each member, no guess after it, and again when it comes back after long', () => {
  const lines: string[] = []
  let now = FROM
  const failed = handshakeCauses(
    {},
    (line) => lines.push(line),
    () => now,
  )
  for (let minute = 0; minute < 120; minute++, now += 60_000) {
    for (const url of ['https://a:1', 'https://b:1'])
      for (const why of [alert(116), 'read ECONNRESET']) failed(url, why)
  }
  expect(lines).toHaveLength(2)
  now += 86_400_000
  failed('https://a:1', alert(116))
  expect(lines).toEqual([lines[0], lines[1], lines[0]])
})

test('files for TLS are of no use on plain HTTP', () => {
  expect(unusedTls(['http://a:1'], {})).toBeUndefined()
  expect(unusedTls(['https://a:1'], WITH_PAIR)).toBeUndefined()
  expect(unusedTls(['https://a:1', 'http://b:1'], { tls: { authorities } })).toBe(
    'Warning: --etcd-cafile is not used for http://b:1, which is asked without TLS: write https:// in --endpoint',
  )
  expect(unusedTls(['http://a:1'], WITH_PAIR)).toContain('--etcd-cafile, --etcd-certfile, --etcd-keyfile are not used')
})

test('locksmithctl says both, and checks an address against the certificate without naming it in the handshake', async () => {
  const names: string[] = []
  const etcd = createServer({
    key,
    cert: certificate, // is for no address
    SNICallback: (name, done) => {
      names.push(name)
      done(null)
    },
  })
  await once(etcd.listen(0, '127.0.0.1'), 'listening')
  const address = `127.0.0.1:${(etcd.address() as AddressInfo).port}`
  const endpoints = [`https://${address}`, `http://${address}`]
  const main = fileURLToPath(new URL('../main.ts', import.meta.url))
  const flags = ['--endpoint', endpoints.join(), '--etcd-cafile', pem('authority'), '--timeout', '60000']
  const stderr = await text(spawn(process.execPath, [main, 'locksmithctl', 'status', ...flags]).stderr)
  etcd.close()
  expect(stderr.trimEnd().split('\n')).toEqual([
    expect.stringContaining(`is not used for http://${address}`),
    `no etcd endpoints available, tried: ${endpoints.join(', ')}`,
    expect.stringContaining(`https://${address}: etcd's certificate is not`),
    expect.stringContaining(`http://${address}: `),
  ])
  expect(names).not.toContain('127.0.0.1')
})
