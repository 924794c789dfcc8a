// The networks and volumes that services use. A trial has its own, also of those that others have made: what it does stays in it.

import type { Context } from './context.ts'
import type { Field } from './field.ts'
import { DEFAULT_NETWORK } from './networks.ts'
import { isExternal } from './outer-names.ts'
import type { Network, Service, Volume } from './project.ts'
import { valuesOf } from './variables.ts'

export function networksOf(root: Field, services: readonly Service[], context: Context): readonly Network[] {
  const memberships = services.flatMap(({ name, network }) =>
    network.kind === 'networks' ? network.networks.map((each) => ({ ...each, service: name })) : [],
  )
  const all = declared(root, 'networks')
  return [...new Set(memberships.map(({ network }) => network))].map((name) => {
    const field = all.get(name)
    const members = memberships.filter(({ network }) => network === name)
    if (!field && name !== DEFAULT_NETWORK) {
      const user = root.get('services')?.get(members[0]?.service ?? '') ?? root
      user.refuse(`uses the network ${name}, which has to stand below networks:`)
    }
    if (field && isExternal(field)) {
      context.note(
        field.place,
        `${field.name} is one of the trial's own: what else is in yours is not reached (add it to the file if it is needed)`,
      )
    }
    const driver = field?.get('driver')?.text()
    if (field && driver !== undefined && driver !== 'bridge') {
      context.note(field.place, `${field.name} is a bridge on this host, and no ${driver}`)
    }
    const ipam = field?.get('ipam')?.get('config')?.items() ?? []
    return {
      name,
      options: driver === undefined || driver === 'bridge' ? valuesOf(field?.get('driver_opts'), context) : {},
      internal: field?.get('internal')?.flag() ?? false,
      ipv6: field?.get('enable_ipv6')?.flag() ?? false,
      subnets: ipam.flatMap((each) => {
        const subnet = each.get('subnet')?.text()
        if (subnet === undefined) return []
        const [gateway, range] = [each.get('gateway')?.text(), each.get('ip_range')?.text()]
        return [{ subnet, gateway, range, reserved: valuesOf(each.get('aux_addresses'), context) }]
      }),
      hasFixedAddresses: members.some(({ ipv4, ipv6 }) => ipv4 !== undefined || ipv6 !== undefined),
    }
  })
}

export function volumesOf(root: Field, services: readonly Service[], context: Context): readonly Volume[] {
  const all = declared(root, 'volumes')
  const used = new Map(
    services.flatMap(({ name, mounts }) =>
      mounts.flatMap((mount) => (mount.kind === 'volume' && mount.source !== undefined ? [[mount.source, name]] : [])),
    ) as [string, string][],
  )
  return [...used].map(([name, service]) => {
    const field = all.get(name)
    if (!all.has(name)) {
      const user = root.get('services')?.get(service) ?? root
      user.refuse(`uses the volume ${name}, which has to stand below volumes:`)
    }
    if (field && (isExternal(field) || isElsewhere(field))) {
      context.note(
        field.place,
        `${field.name} is empty and the trial's own, so that nothing happens to what is in yours`,
      )
      return { name, options: {} }
    }
    return { name, driver: field?.get('driver')?.text(), options: valuesOf(field?.get('driver_opts'), context) }
  })
}

const declared = (root: Field, key: string): ReadonlyMap<string, Field> => new Map(root.get(key)?.entries())

/** Whether a volume stands for data that is there already: a folder of the host, a share, or what another driver keeps. */
function isElsewhere(volume: Field): boolean {
  const options = volume.get('driver_opts')?.pairs()
  if ((volume.get('driver')?.text() ?? 'local') !== 'local') return true
  return options?.has('device') === true && options.get('type') !== 'tmpfs'
}
