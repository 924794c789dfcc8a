// The folder in which a run on services was typed. The paths of its compose files and its workload count from there, and so may
// those that these name themselves: a replay goes there.

import { realpathSync } from 'node:fs'
import { dirname, isAbsolute, relative, resolve } from 'node:path'
import { z } from 'zod'
import { jsonOf } from '../../containers/trial/codec.ts'
import type { TriedServices } from '../../containers/trial/result.ts'
import { printableLine } from '../../reporting/printable.ts'
import { UsageError } from '../exit.ts'
import { statOf } from '../read-text.ts'
import { hostFiles } from './host-files.ts'
import { placeOf } from './services.ts'

/** What a result has as `typedIn`. From the run's directory, so that a project may move with its runs. */
export const wayTo = (folder: string, directory: string): string => relative(real(directory), real(folder)) || '.'

/** `..` leads up from where a link leads. What is gone has no links. */
const real = (path: string): string => (statOf(path) ? realpathSync(path) : resolve(path))

const whereabouts = z.looseObject({ typedIn: z.string().optional(), replay: z.string().optional() })

/**
 * The folder from which all that a stored run names is found: its own, or this one.
 * @param file its result, which has this text
 * @throws UsageError that says what was looked for
 */
export function folderOfRun(file: string, text: string, { compose, workload }: TriedServices): string {
  const { typedIn, replay = '' } = whereabouts.safeParse(jsonOf(text, 'a result')).data ?? {}
  const [here, directory] = [process.cwd(), dirname(real(file))]
  const folders = typedIn === undefined ? [here, ...impliedBy(replay, directory)] : [resolve(directory, typedIn), here]
  const paths = placeOf(workload).service === undefined ? [...compose, workload] : compose
  const missing = new Set<string>()
  for (const folder of folders) {
    const lacks = [...paths, '.'].map((path) => hostFiles.resolve(folder, path)).find((path) => !statOf(path))
    if (lacks === undefined) return folder
    missing.add(lacks)
  }
  const why = `ran with ${paths.join(' and ')}, and there is no ${[...missing].join(', nor ')}`
  throw new UsageError(printableLine(`${file}: ${why}; expected a replay in the folder where they are`))
}

/** A result without `typedIn` has the way from there to its directory in the command that replays it. */
function impliedBy(replay: string, directory: string): readonly string[] {
  const [, way] = /^npx seatrial replay '?([^']+)'?$/.exec(replay) ?? []
  if (way === undefined || isAbsolute(way) || way.startsWith('..')) return []
  return [resolve(directory, relative(way, '.'))]
}

/** Does the work as if it was typed in that folder. */
export async function inFolder<T>(folder: string, work: () => Promise<T>): Promise<T> {
  const [here, pwd = here] = [process.cwd(), process.env['PWD']]
  if (folder === here) return work()
  process.chdir(folder)
  process.env['PWD'] = folder // compose files name it
  try {
    return await work()
  } finally {
    process.chdir(here)
    process.env['PWD'] = pwd
  }
}
