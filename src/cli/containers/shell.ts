// What a run takes from the shell in which it is typed, and a replay needs again. The values of variables may be secrets, so
// only their names are kept.

import { isDeepStrictEqual } from 'node:util'
import type { Variables } from '../../containers/compose/interpolate.ts'
import type { Project } from '../../containers/compose/project.ts'
import { ComposeInvalid, type HostFiles, readProject, type ReadOptions } from '../../containers/compose/read.ts'
import type { FromShell } from '../../containers/trial/result.ts'
import { hostFiles } from './host-files.ts'

export const PROFILES = 'COMPOSE_PROFILES'
/** A replay sets these as the run had them. */
const RESTORED = [PROFILES, 'PWD']

export interface ReadProject {
  readonly project: Project
  readonly shell: FromShell
}

/**
 * @param profiles in place of those that the variables or `.env` name
 * @throws ComposeInvalid
 */
export function readInShell(paths: ReadOptions['paths'], own: Variables, profiles?: readonly string[]): ReadProject {
  const variables = profiles === undefined ? own : { ...own, [PROFILES]: profiles.join(',') || undefined }
  const texts = new Map<string, string | undefined>()
  const files: HostFiles = {
    ...hostFiles,
    read(path) {
      if (!texts.has(path)) texts.set(path, hostFiles.read(path)) // what is read of a pipe is gone
      return texts.get(path)
    },
  }
  const project = readProject({ paths, files, variables })
  const words = new Set([...texts.values()].flatMap((text) => text?.match(/\w+/g) ?? []))
  const matters = (name: string): boolean => {
    try {
      const { [name]: _, ...others } = variables
      return !isDeepStrictEqual(started(readProject({ paths, files, variables: others })), started(project))
    } catch (error) {
      if (error instanceof ComposeInvalid) return true
      throw error
    }
  }
  const named = Object.keys(own).filter((name) => words.has(name) || name.startsWith('COMPOSE_'))
  const taken = named.filter((name) => !RESTORED.includes(name) && matters(name))
  return { project, shell: { profiles: project.profiles, variables: taken.toSorted() } }
}

const started = ({ services, networks, volumes }: Project) => ({ services, networks, volumes })
