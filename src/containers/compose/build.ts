// How the image of a service is built.

import { type Context, pathOf } from './context.ts'
import type { Field } from './field.ts'
import { hostsOf } from './networks.ts'
import type { Build } from './project.ts'
import { labelsOf, valuesOf } from './variables.ts'

/** What the trial is the same without: it is about speed, or about where the image goes. */
const HARMLESS =
  /^(?:x-.*|cache_from|cache_to|tags|provenance|sbom|pull|platforms|isolation|shm_size|ulimits|entitlements)$/
const READ = /^(?:context|dockerfile|dockerfile_inline|args|target|network|labels|extra_hosts|no_cache)$/

export function buildOf(field: Field | undefined, context: Context): Build | undefined {
  if (field === undefined) return undefined
  if (field.kind === 'text') return { ...PLAIN, ...placesOf(folderOf(field, context), undefined, context) }
  for (const [key, inner] of field.entries()) {
    if (!READ.test(key) && !HARMLESS.test(key)) {
      context.note(inner.place, `${inner.name} is left out: a Dockerfile that needs it will not build`)
    }
  }
  return {
    ...placesOf(folderOf(field.get('context') ?? field, context), field.get('dockerfile')?.text(), context),
    inline: field.get('dockerfile_inline')?.text(),
    args: valuesOf(field.get('args'), context),
    target: field.get('target')?.text(),
    network: field.get('network')?.text(),
    labels: labelsOf(field.get('labels')),
    extraHosts: hostsOf(field.get('extra_hosts')),
    noCache: field.get('no_cache')?.flag() ?? false,
  }
}

const PLAIN = { args: {}, labels: {}, extraHosts: [], noCache: false }

/** Where there is no `Dockerfile`, `docker build` takes a `dockerfile` too. */
function placesOf(
  folder: string,
  named: string | undefined,
  { files }: Context,
): Pick<Build, 'context' | 'dockerfile'> {
  const usual = named ?? 'Dockerfile'
  const small = usual.replace(/(?<=^|[\\/])Dockerfile$/, 'dockerfile')
  const isThere = (name: string): boolean => files.kindOf(files.resolve(folder, name)) === 'file'
  return { context: folder, dockerfile: !isThere(usual) && isThere(small) ? small : usual }
}

function folderOf(field: Field, context: Context): string {
  const text = field.text('a folder')
  return /^(?:\w+:\/\/|git@|github\.com\/)/.test(text)
    ? field.fail('a folder of this host: clone the repository first')
    : pathOf(field, context, text)
}
