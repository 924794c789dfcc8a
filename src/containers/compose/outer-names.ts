// What Compose calls a network or a volume on the engine. Two keys of the file that are called the same are one.

import type { Context } from './context.ts'
import type { Field } from './field.ts'

export interface OuterNames {
  readonly nameOf: (key: string) => string
  /** The key that stands for all of the same name: one that makes it, before one that expects it to be there. */
  readonly keyOf: (key: string) => string
}

export function outerNames(root: Field, kind: 'networks' | 'volumes', { variables }: Context): OuterNames {
  const all = new Map(root.get(kind)?.entries())
  const isOthers = (key: string): boolean => isExternal(all.get(key))
  const nameOf = (key: string): string => {
    const external = all.get(key)?.get('external')
    const written = all.get(key)?.get('name') ?? (external?.kind === 'mapping' ? external.get('name') : undefined)
    return written?.text() || (isOthers(key) ? key : `${variables['COMPOSE_PROJECT_NAME']}_${key}`)
  }
  const keyOf = (key: string): string => {
    const same = [...all.keys()].filter((other) => nameOf(other) === nameOf(key))
    return same.find((other) => !isOthers(other)) ?? same[0] ?? key
  }
  return { nameOf, keyOf }
}

/** Early releases of Compose had its name below `external`. */
export function isExternal(field: Field | undefined): boolean {
  const external = field?.get('external')
  return external !== undefined && (external.kind === 'mapping' || external.flag())
}
