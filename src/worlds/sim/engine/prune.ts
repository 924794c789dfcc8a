// The commands that remove what is not in use. One that runs between two starts of an app takes its network or its image too.
//
// Source: docker-system-prune(1), and the pages of the other four.

import { flagSet, FlagsInvalid } from '../../docker-flags.ts'
import { isUnknown } from '../programs/unknown.ts'
import type { Engine } from './engine.ts'
import { hasLabel } from './filters.ts'
import { spanOf } from './flag-values.ts'
import { checkedFlags } from './flags.ts'
import { tagged } from './images.ts'
import type { Made } from './named.ts'
import { type Command, SAYS } from './replies.ts'

const FLAGS = {
  container: flagSet('filter', 'force', { f: 'force' }),
  network: flagSet('filter', 'force', { f: 'force' }),
  volume: flagSet('filter', 'all force', { a: 'all', f: 'force' }),
  image: flagSet('filter', 'all force', { a: 'all', f: 'force' }),
  system: flagSet('filter', 'all force volumes', { a: 'all', f: 'force' }),
} as const

type Filter = (made: Made) => boolean

export const pruneCommand =
  (kind: keyof typeof FLAGS): Command =>
  (client, args) => {
    const { on, rest, values } = checkedFlags(args, FLAGS[kind])
    if (rest.some((word) => !isUnknown(word))) throw new FlagsInvalid(`"docker ${kind} prune" accepts no arguments.`)
    // it asks first, and a unit's empty input is a no
    if (!on.has('force') && client.order.input !== 'piped' && !args.some(isUnknown)) return client.end(0)
    const { engine } = client
    const filters = (values.get('filter') ?? []).map((filter) => filterOf(filter, engine.now()))
    const passes: Filter = (made) => filters.every((filter) => filter(made))
    const takes = (what: typeof kind): boolean => kind === what || kind === 'system'
    removeStopped(engine, takes('container') ? passes : () => false, () => {
      if (takes('network')) engine.networks.prune(passes)
      if (kind === 'volume' || on.has('volumes')) engine.volumes.prune(passes)
      // neither the age of an image nor its labels are known, and none is dangling
      if (takes('image') && on.has('all') && filters.length === 0) removeImages(engine)
      client.end(0)
    })
  }

/** What it cannot tell is kept. @throws FlagsInvalid */
function filterOf(filter: string, now: number): Filter {
  if (isUnknown(filter)) return () => false
  const [, name = filter, value = ''] = /^(.*?)=(.*)$/s.exec(filter) ?? []
  switch (name) {
    case 'label':
    case 'label!':
      return ({ labels }) => hasLabel(labels, value) === (name === 'label')
    case 'dangling':
      return () => false
    case 'until': {
      const ageMs = spanOf(value)
      if (ageMs !== undefined) return ({ madeAt }) => now - madeAt >= ageMs
      if (/^\d[\d.:+TZ-]*$/.test(value)) return () => false // a date
      throw new FlagsInvalid(`${SAYS}failed to parse value as time or duration: "${value}" (the longest unit is h)`)
    }
    default:
      throw new FlagsInvalid(`${SAYS}Invalid filter '${name}'`)
  }
}

function removeStopped(engine: Engine, passes: Filter, then: () => void): void {
  const stopped = engine.containers.filter(
    ({ comesBack, isUpOrStarting, made, madeAt }) =>
      !isUpOrStarting && !comesBack && passes({ labels: made.labels, madeAt }),
  )
  let open = stopped.length
  if (open === 0) return then()
  for (const container of stopped) {
    engine.remove(container, false, () => {
      if (--open === 0) then()
    })
  }
}

function removeImages({ containers, images }: Engine): void {
  const used = new Set(containers.map(({ made }) => tagged(made.image)))
  for (const image of images.all) if (!used.has(image)) images.remove(image)
}
