// What earlier releases left with those who use them. A folder is named after its release's commit, and holds a program
// against the public API, directories of runs, and the keys of an etcd. None of it is ever changed, but where what it says
// was wrong.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { extractSync } from 'tar'

const here = import.meta.dirname

export const releases: readonly string[] = readdirSync(here, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name)
  .toSorted()

export const sampleOf = (release: string, file: string): string => readFileSync(join(here, release, file), 'utf8')

/** Lays the directories of a release's runs into `folder/runs`. @returns their names */
export function unpackRuns(release: string, folder: string): readonly string[] {
  extractSync({ file: join(here, release, 'runs.tar.gz'), cwd: folder })
  return readdirSync(join(folder, 'runs')).toSorted()
}
