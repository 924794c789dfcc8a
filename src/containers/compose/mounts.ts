// What a service has of folders and volumes: `data:/var/lib/data:ro`, or a mapping.

import { type Context, pathOf } from './context.ts'
import type { Field } from './field.ts'
import { outerNames } from './outer-names.ts'
import type { Mount } from './project.ts'

export function mountsOf(service: Field, root: Field, context: Context): readonly Mount[] {
  const { keyOf } = outerNames(root, 'volumes', context)
  const volumes = (service.get('volumes')?.items() ?? []).flatMap((field) =>
    field.kind === 'mapping' ? long(field, context) : short(field, context),
  )
  const tmpfs = (service.get('tmpfs')?.items() ?? []).map(tmpfsOf)
  return [...volumes, ...tmpfs].map((mount) =>
    mount.kind === 'volume' && mount.source !== undefined ? { ...mount, source: keyOf(mount.source) } : mount,
  )
}

/** A path of Windows has a colon of its own. */
const SHORT = /^(?:((?:[A-Za-z]:[\\/])?[^:]*):)?((?:[A-Za-z]:[\\/])?[^:]+)(?::([^:/\\]*))?$/

/** The key by which one overrides another: where it is in the container. */
export function targetOf(text: string): string {
  const { source, target } = parts(text)
  return target || source || text
}

function parts(text: string): { source: string | undefined; target: string; options: readonly string[] } {
  const [, source, target = '', options = ''] = SHORT.exec(text) ?? []
  return { source, target, options: options.split(',').filter((option) => option !== '') }
}

const isPath = (source: string): boolean => /^(?:[./~\\]|[A-Za-z]:[\\/])/.test(source)

const OPTIONS = /^(?:r[ow]|readonly|nocopy|z|Z|r?shared|r?slave|r?private|cached|delegated|consistent)$/

function short(field: Field, context: Context): Mount {
  const { source, target, options } = parts(field.text('a volume like "data:/var/lib/data"'))
  if (!/^(?:\/|[A-Za-z]:[\\/])/.test(target)) return field.fail('a volume with a whole path in the container')
  for (const option of options.filter((each) => !OPTIONS.test(each))) {
    context.note(field.place, `${field.name}: its option ${option} is left out: expected one such as ro`)
  }
  const readOnly = options.includes('ro') || options.includes('readonly')
  if (source && isPath(source)) {
    const kept = options.filter((option) => /^(?:z|Z|r?shared|r?slave|r?private)$/.test(option))
    return bind(field, { source: pathOf(field, context, source), target, readOnly, options: kept }, context)
  }
  return { kind: 'volume', source: source || undefined, target, readOnly, noCopy: options.includes('nocopy') }
}

function long(field: Field, context: Context): readonly Mount[] {
  const type = field.get('type')?.text() ?? 'volume'
  const target = (field.get('target') ?? field.fail('one with its target')).text()
  const readOnly = field.get('read_only')?.flag() ?? false
  const source = field.get('source')
  if (type === 'bind') {
    if (source === undefined) return field.fail('one with its source')
    const inner = field.get('bind')
    const [path, label] = [pathOf(source, context), inner?.get('selinux')?.text()]
    const options = [inner?.get('propagation')?.text(), label].filter((it) => it !== undefined)
    const isMade = inner?.get('create_host_path')?.flag() ?? true
    // the engine knows best what is there, since it may be another machine; but what it labels, it also makes
    if (!isMade && label && context.files.kindOf(path) === undefined) source.fail('a path that is there')
    return [
      bind(
        field,
        { source: path, target, readOnly, options, ...(!isMade && !label && { mustBeThere: true }) },
        context,
      ),
    ]
  }
  if (type === 'volume') {
    const volume = field.get('volume')
    if (volume?.get('subpath')) {
      context.note(field.place, `${field.name}.volume.subpath is left out: the service sees the whole volume`)
    }
    return [
      { kind: 'volume', source: source?.text(), target, readOnly, noCopy: volume?.get('nocopy')?.flag() ?? false },
    ]
  }
  if (type === 'tmpfs') {
    const tmpfs = field.get('tmpfs')
    return [{ kind: 'tmpfs', target, readOnly, bytes: tmpfs?.get('size')?.bytes(), mode: tmpfs?.get('mode')?.mode() }]
  }
  context.note(
    field.place,
    `${field.name} is left out: nothing is mounted at ${target}, since ${type} is not supported`,
  )
  return []
}

function tmpfsOf(field: Field): Mount {
  const [target = '', options = ''] = field.text('a path').split(':')
  const given = new Map(options.split(',').map((option) => option.split('=') as [string, string | undefined]))
  const [, count, unit = 'b'] = /^(\d+)([bkmg]?)b?$/i.exec(given.get('size') ?? '') ?? []
  const mode = given.get('mode')
  const read = count === undefined ? /^(?:|r[ow]|mode=.*)$/ : /^(?:|r[ow]|(?:mode|size)=.*)$/
  return {
    kind: 'tmpfs',
    target,
    readOnly: given.has('ro'),
    bytes:
      count === undefined ? undefined : Number(count) * 1024 ** Math.max(0, 'bkmg'.indexOf(unit.toLowerCase() || 'b')),
    mode: mode === undefined ? undefined : Number.parseInt(mode, 8),
    options: options.split(',').filter((option) => !read.test(option)),
  }
}

function bind(field: Field, mount: Omit<Extract<Mount, { kind: 'bind' }>, 'kind'>, { note }: Context): Mount {
  if (!mount.readOnly) {
    const means = 'what the service writes there stays, for you and for the next trial'
    note(field.place, `${field.name} is your own ${mount.source}: ${means} (end it with :ro if it need not write)`)
  }
  return { kind: 'bind', ...mount }
}
