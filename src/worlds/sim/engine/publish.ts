// The ports that a container publishes: `-p 80:8080`, `-p 127.0.0.1::53/udp`, `-p 7000-7001:7000-7001`.
//
// Source: docker run --help; github.com/docker/go-connections/nat.

import { FlagsInvalid } from '../../docker-flags.ts'
import { ANY } from '../programs/ports.ts'
import { isUnknown } from '../programs/unknown.ts'
import { IP_ADDRESS } from './flag-values.ts'

export interface Publish {
  readonly address: string
  /** On the machine; undefined: any that is free. */
  readonly port: number | undefined
  /** In the container. */
  readonly inside: number
  readonly protocol: string
}

/** @throws FlagsInvalid */
export function parsePublish(text: string): readonly Publish[] {
  if (text.includes('target=')) return [longForm(text)]
  const [, mapping = '', protocol = 'tcp'] = /^(.*?)(?:\/([^/:]*))?$/s.exec(text) ?? []
  const parts = /^(?:(?:(\[[^\]]*\]|.*):)?([^:]*):)?([^:]*)$/s.exec(mapping)
  const [, address = '', outside = '', inside = ''] = parts ?? []
  const isAddress = address.includes(':')
    ? address.startsWith('[')
    : address === '' || isUnknown(address) || IP_ADDRESS.test(address)
  if (!isAddress) throw new FlagsInvalid(`invalid IP address: ${address}`)
  if (!/^(?:tcp|udp|sctp|)$/i.test(protocol) && !isUnknown(text)) throw new FlagsInvalid(`invalid proto: ${protocol}`)
  if (isUnknown(inside)) return []
  const to = range('containerPort', inside)
  const from = outside === '' || isUnknown(outside) ? undefined : range('hostPort', outside)
  if (from && from.length !== to.length && to.length > 1) {
    throw new FlagsInvalid(`invalid ranges specified for container and host Ports: ${inside} and ${outside}`)
  }
  const on = address === '' ? ANY : address
  return to.map((port, i) => ({ address: on, port: from?.[i], inside: port, protocol: protocol.toLowerCase() }))
}

function longForm(text: string): Publish {
  const fields = new Map(text.split(',').map((field) => field.split('=', 2) as [string, string | undefined]))
  const [inside] = range('containerPort', fields.get('target') ?? '') as readonly [number]
  const published = fields.get('published')
  const port = published === undefined ? undefined : range('hostPort', published)[0]
  return { address: ANY, port, inside, protocol: fields.get('protocol') ?? 'tcp' }
}

function range(what: string, text: string): readonly number[] {
  const [, first, last = first] = /^(\d{1,5})(?:-(\d{1,5}))?$/.exec(text) ?? []
  const [from, to] = [Number(first), Number(last)]
  if (first === undefined || to < from || to > 65_535) throw new FlagsInvalid(`invalid ${what}: ${text}`)
  return Array.from({ length: to - from + 1 }, (_, i) => from + i)
}
