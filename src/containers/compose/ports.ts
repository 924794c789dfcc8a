// Ports that a service publishes: `8080:80`, ranges of them, or a mapping.

import type { Field } from './field.ts'
import type { Port } from './project.ts'

const EXPECTED = 'a port like "8080:80"'
/** An address before them only says where on the host, and a trial publishes on this host alone. */
const SHORT = /^(?:(?:\[[^\]]+\]|[^:]*):(?=[^:]*:))?(?:([\d-]*):)?([\d-]+)(?:\/(\w+))?$/

/** Each once. One port has many spellings, and may be in a range too: only what is read of them tells that two are one. */
export function portsOf(field: Field | undefined): readonly Port[] {
  const ports = (field?.items() ?? []).flatMap(portOf)
  return [...new Map(ports.map((port) => [`${port.host}:${port.container}/${port.protocol}`, port])).values()]
}

function portOf(field: Field): readonly Port[] {
  if (field.kind === 'mapping') {
    const target = field.get('target') ?? field.fail('one with its target')
    const [wanted] = rangeOf(field.get('published')?.text() ?? '', field)
    return [{ container: target.count(), protocol: field.get('protocol')?.text() ?? 'tcp', host: wanted }]
  }
  const [, published = '', target = '', protocol = 'tcp'] = SHORT.exec(field.text(EXPECTED)) ?? []
  const containers = rangeOf(target, field)
  const hosts = rangeOf(published, field)
  if (containers.length === 0) return field.fail(EXPECTED)
  return containers.map((container, at) => ({ container, protocol: protocol.toLowerCase(), host: hosts[at] }))
}

function rangeOf(text: string, field: Field): readonly number[] {
  if (text === '') return []
  const [first = 0, last = first] = text.split('-').map(Number)
  if (!(first >= 0 && last >= first && last <= 65_535)) return field.fail(`${EXPECTED}, up to 65535`)
  // 0 is any
  return first === 0 ? [] : Array.from({ length: last - first + 1 }, (_, at) => first + at)
}
