// Reads compose files by the Compose Specification. Start here.

import type { Context, HostFiles } from './context.ts'
import { Field } from './field.ts'
import type { Variables } from './interpolate.ts'
import { noteUnknownAtTop } from './left-out.ts'
import { linksOf, withAliases } from './links.ts'
import { load, nameIn, variablesIn } from './load.ts'
import { ordered } from './order.ts'
import { namesOfCopies, type Project, type Service } from './project.ts'
import { networksOf, volumesOf } from './resources.ts'
import { serviceOf } from './service.ts'
import { ComposeInvalid } from './tree.ts'
import { inProfiles, noteUnreadFiles } from './unread.ts'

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
export function readProject(options: ReadOptions): Project {
  const notes = new Set<string>()
  try {
    return projectOf(options, notes)
  } catch (error) {
    // the notes are never printed then, and one about the same line may be the cause: a variable that is not set
    if (error instanceof ComposeInvalid) {
      const place = `${error.place}: `
      for (const note of notes) if (note.startsWith(place)) error.message += ` (${note.slice(place.length)})`
    }
    throw error
  }
}

function projectOf({ paths, files, variables: given, profiles = [] }: ReadOptions, notes: Set<string>): Project {
  const folder = files.resolve(paths[0], '..')
  const keep: Context['note'] = ({ source, line }, text) => void notes.add(`${source.file}, line ${line}: ${text}`)
  const found = variablesIn(envFilesOf(folder, given, files), given, { files, note: keep })
  const folderName = folder.split(/[\\/]/).findLast((part) => part !== '') ?? ''
  const nameWith = (written: string | undefined): string =>
    plain(found['COMPOSE_PROJECT_NAME'] || written || folderName)
  const context = (name: string, note: Context['note']): Context => ({
    files,
    variables: { ...found, COMPOSE_PROJECT_NAME: name },
    note,
  })
  // the project's name is a variable too, so it is read first
  const unnamed = context(nameWith(undefined), () => {})
  const name = nameWith(nameIn(paths, folder, unnamed))
  const reading = context(name, keep)
  noteUnreadFiles(paths, folder, reading)
  const root = new Field('', load(paths, folder, reading))
  const wanted = [...profiles, ...(found['COMPOSE_PROFILES'] ?? '').split(',')]
    .map((profile) => profile.trim())
    .filter(Boolean)
  const services = servicesOf(root, wanted, reading)
  return {
    name,
    services,
    profiles: wanted,
    networks: networksOf(root, services, reading),
    volumes: volumesOf(root, services, reading),
    notes: [...notes],
  }
}

/** `.env`, unless whoever starts it names others, which are seen from where they are, or wants none. */
function envFilesOf(folder: string, given: Variables, files: HostFiles): readonly string[] {
  const named = (given['COMPOSE_ENV_FILES'] ?? '').split(',').flatMap((path) => (path ? files.resolve('.', path) : []))
  const missing = named.find((path) => files.kindOf(path) !== 'file')
  if (missing !== undefined) throw new ComposeInvalid(missing, 'there is no such file, and COMPOSE_ENV_FILES names it')
  const wantsNone = /^(?:1|t|true)$/i.test(given['COMPOSE_DISABLE_ENV_FILE'] ?? '')
  return named.length > 0 || wantsNone ? named : [files.resolve(folder, '.env')]
}

function servicesOf(root: Field, profiles: readonly string[], context: Context): readonly Service[] {
  const all = root.get('services')
  if (all === undefined) {
    throw new ComposeInvalid(root.place, 'this file has no services:, below which each service has its name')
  }
  noteUnknownAtTop(root, context)
  const running = inProfiles(all, profiles, context)
  const links = running.flatMap(([, field]) => linksOf(field))
  const enabled = running.map(([name, field]) => serviceOf(name, field, root, context))
  if (!enabled.some(({ copies }) => copies > 0)) {
    return all.refuse('has none that runs: look at their profiles and replicas')
  }
  refuseNamesakes(enabled, all)
  return ordered(withAliases(enabled, links, context), all)
}

/** Faults, logs and other services go by one name, and would take one of the two for both. */
function refuseNamesakes(services: readonly Service[], all: Field): void {
  const started = services.filter(({ copies }) => copies > 0)
  for (const { name } of started) {
    const other = started.find((each) => each.name !== name && namesOfCopies(each).includes(name))
    if (other) (all.get(name) ?? all).refuse(`is also the name of a replica of ${other.name}: rename one of the two`)
  }
}

/** As Compose makes a name of any text. */
const plain = (text: string): string =>
  text
    .toLowerCase()
    .replaceAll(/[^\da-z_-]/g, '')
    .replace(/^[_-]+/, '') || 'project'
