// `links: ["db:database"]`: another name by which a service finds one that it needs.

import type { Context } from './context.ts'
import type { Field } from './field.ts'
import type { Service } from './project.ts'

export interface Link {
  readonly field: Field
  readonly service: string
  readonly alias: string
}

export const linksOf = (service: Field): readonly Link[] =>
  (service.get('links')?.items() ?? []).map((field) => {
    const [name = '', alias = name] = field.text().split(':')
    return { field, service: name, alias }
  })

/** The services, each with the names that others have for it. All in its networks see them, so a name is for one service. */
export function withAliases(
  services: readonly Service[],
  links: readonly Link[],
  { note }: Context,
): readonly Service[] {
  const meant = new Map(services.map(({ name }) => [name, name]))
  for (const { field, service, alias } of links) {
    const first = meant.get(alias) ?? service
    if (first === service) meant.set(alias, service)
    else note(field.place, `${field.name} is left out: ${alias} is ${first} for all services`)
  }
  return services.map((service) => {
    if (service.network.kind !== 'networks') return service
    const more = [...meant].flatMap(([alias, name]) => (name === service.name ? [alias] : []))
    const networks = service.network.networks.map((each) => ({
      ...each,
      aliases: [...new Set([...each.aliases, ...more])],
    }))
    return { ...service, network: { kind: 'networks', networks } }
  })
}
