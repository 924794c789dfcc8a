// The networks of a service, and under which names others find it there.

import type { Context } from './context.ts'
import type { Field } from './field.ts'
import { type OuterNames, outerNames } from './outer-names.ts'
import type { Attachment, Membership } from './project.ts'

/** The one for services that name none. */
export const DEFAULT_NETWORK = 'default'

export function attachmentOf(service: Field, name: string, root: Field, context: Context): Attachment {
  const mode = service.get('network_mode')
  const [kind = '', other = ''] = mode?.text().split(':') ?? []
  switch (kind) {
    case '':
    case 'bridge':
      return { kind: 'networks', networks: membershipsOf(service, name, outerNames(root, 'networks', context)) }
    case 'none':
      return { kind }
    case 'host':
      context.note(service.place, `services.${name} has the network of this host: no fault of the network can reach it`)
      return { kind }
    case 'service':
      return { kind, service: other }
    default:
      return (mode ?? service).fail('none, host, or service:NAME, since a trial has networks of its own')
  }
}

function membershipsOf(service: Field, name: string, { keyOf, nameOf }: OuterNames): readonly Membership[] {
  const container = service.get('container_name')?.text()
  const always = container === undefined ? [name] : [name, container]
  return [...Map.groupBy(namedIn(service.get('networks')), ([key]) => keyOf(key))].map(([network, same]) => {
    const all = (key: string): readonly string[] => same.flatMap(([, field]) => field?.get(key)?.texts() ?? [])
    return {
      network,
      domain: nameOf(network),
      aliases: [...always, ...all('aliases')],
      ipv4: all('ipv4_address')[0],
      ipv6: all('ipv6_address')[0],
    }
  })
}

/** Each with what the service says of it. */
function namedIn(networks: Field | undefined): readonly (readonly [string, Field?])[] {
  const named =
    networks?.kind === 'mapping' ? networks.entries() : (networks?.texts() ?? []).map((key) => [key] as const)
  return named.length > 0 ? named : [[DEFAULT_NETWORK]]
}

/** The `extra_hosts` of a service or of its build, each as `name:address`. */
export const hostsOf = (field: Field | undefined): readonly string[] =>
  field?.kind === 'mapping'
    ? field.entries().flatMap(([name, inner]) => inner.texts().map((address) => `${name}:${address}`))
    : (field?.texts() ?? []).map((text) => text.replace(/^([^:=]+)[:=]\[?([^\]]*)\]?$/, '$1:$2'))
