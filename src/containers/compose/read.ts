// Reads compose files by the Compose Specification. Start here.

import type { Context, HostFiles } from './context.ts'
import { extended } from './extends.ts'
import { Field } from './field.ts'
import type { Variables } from './interpolate.ts'
import { noteUnknownAtTop } from './left-out.ts'
import { linksOf, withAliases } from './links.ts'
import { fileAt, load, variablesIn } from './load.ts'
import { ordered } from './order.ts'
import type { Project, Service } from './project.ts'
import { networksOf, volumesOf } from './resources.ts'
import { serviceOf } from './service.ts'
import { ComposeInvalid } from './tree.ts'

export { ComposeInvalid }
export type { HostFiles } from './context.ts'

export interface ReadOptions {
  /** Later ones override earlier ones. */
  readonly paths: readonly [string, ...string[]]
  readonly files: HostFiles
  /** The variables of whoever starts it. Those of `.env` beside the first file come after them. */
  readonly variables: Variables
  /** Besides those that COMPOSE_PROFILES names. */
  readonly profiles?: readonly string[]
}

/** @throws ComposeInvalid in one line that begins with file and line */
export function readProject({ paths, files, variables: given, profiles = [] }: ReadOptions): Project {
  const folder = files.resolve(paths[0], '..')
  const notes = new Set<string>()
  const keep: Context['note'] = ({ source, line }, text) => void notes.add(`${source.file}, line ${line}: ${text}`)
  const found = variablesIn([files.resolve(folder, '.env')], given, { files, note: keep })
  const folderName = folder.split(/[\\/]/).findLast((part) => part !== '') ?? ''
  const nameWith = (written: string | undefined): string =>
    plain(found['COMPOSE_PROJECT_NAME'] || written || folderName)
  const context = (name: string, note: Context['note']): Context => ({
    files,
    variables: { ...found, COMPOSE_PROJECT_NAME: name },
    note,
  })
  // the project's name is a variable too, so it is read first
  const first = load(
    paths,
    folder,
    context(nameWith(undefined), () => {}),
  )
  const name = nameWith(new Field('', first).get('name')?.text())
  const reading = context(name, keep)
  const root = new Field('', load(paths, folder, reading))
  const wanted = [...profiles, ...(found['COMPOSE_PROFILES'] ?? '').split(',')].map((profile) => profile.trim())
  const services = servicesOf(root, new Set(wanted), reading)
  return {
    name,
    services,
    networks: networksOf(root, services, reading),
    volumes: volumesOf(root, services, reading),
    notes: [...notes],
  }
}

function servicesOf(root: Field, profiles: ReadonlySet<string>, context: Context): readonly Service[] {
  const all = root.get('services')
  if (all === undefined) {
    throw new ComposeInvalid(root.place, 'this file has no services:, below which each service has its name')
  }
  noteUnknownAtTop(root, context)
  const read = (path: string) => fileAt(path, context.files.resolve(path, '..'), context)
  const running = all.entries().flatMap(([name, field]) => {
    const whole = extended(field, all, read, context)
    const own = whole.get('profiles')?.texts() ?? []
    const runs = own.length === 0 || profiles.has('*') || own.some((profile) => profiles.has(profile))
    return runs ? [{ name, whole }] : []
  })
  const links = running.flatMap(({ whole }) => linksOf(whole))
  const enabled = running.map(({ name, whole }) => serviceOf(name, whole, root, context))
  if (!enabled.some(({ copies }) => copies > 0)) {
    return all.refuse('has none that runs: look at their profiles and replicas')
  }
  return ordered(withAliases(enabled, links, context), all)
}

/** As Compose makes a name of any text. */
const plain = (text: string): string =>
  text
    .toLowerCase()
    .replaceAll(/[^\da-z_-]/g, '')
    .replace(/^[_-]+/, '') || 'project'
