// Reads files of a container through the engine, so that the container needs no tool for it, and need not run.

import type Dockerode from 'dockerode'
import { entries, type ReadEntry } from 'tar'
import { z } from 'zod'
import { CannotDo } from '../../../containers/contract.ts'
import { type CommandFile, HEAD_BYTES } from '../../../containers/workload/executable.ts'
import { parseJson } from '../../../runtime/json.ts'
import { statusOf } from '../engine/errors.ts'

/** How the engine tells of a path: base64 of JSON. */
const STAT = z.object({
  'x-docker-container-path-stat': z
    .string()
    .transform((text) => parseJson(Buffer.from(text, 'base64').toString()))
    .pipe(z.object({ size: z.number(), mtime: z.string() })),
})

/** The kinds of entry that can be started. */
const COMMANDS: ReadonlySet<string> = new Set(['File', 'OldFile', 'Link', 'SymbolicLink'])

const isOutOfReach = (error: unknown): boolean => [404, 409].includes(statusOf(error) ?? 0)

/** What lies in this folder and in those in it, but not deeper. @throws CannotDo when there is none */
export async function filesIn(container: Dockerode.Container, folder: string): Promise<readonly CommandFile[]> {
  const files: CommandFile[] = []
  // with the dot a link to a folder is followed
  const archive = await archiveAt(container, `${folder}/.`)
  if (!archive) throw new CannotDo(`there is no folder ${folder} in the workload's container`)
  for await (const entry of archive) {
    const name = entry.path.replace(/^\.\//, '')
    if (name.split('/').length > 2 || !COMMANDS.has(entry.type)) continue
    const executable = ((entry.mode ?? 0) & 0o111) !== 0
    files.push({ name, executable, head: entry.type === 'File' ? await headOf(entry) : undefined })
  }
  return files
}

async function headOf({ body }: ReadEntry): Promise<Buffer> {
  let head = Buffer.alloc(0)
  for await (const piece of body) {
    head = Buffer.concat([head, piece.subarray(0, HEAD_BYTES - head.length)])
    if (head.length === HEAD_BYTES) break
  }
  return head
}

/** Another one after each change of the file; undefined: there is none, or the container cannot be read just now. */
export async function stampOf(container: Dockerode.Container, path: string): Promise<string | undefined> {
  try {
    const { headers } = z.object({ headers: STAT }).parse(await container.infoArchive({ path }))
    const { size, mtime } = headers['x-docker-container-path-stat']
    return `${size} ${mtime}`
  } catch (error) {
    if (isOutOfReach(error)) return undefined
    throw error
  }
}

/** What a file holds, or each file of a folder, by their names. Empty: there is none, or the container cannot be read just now. */
export async function contentsAt(container: Dockerode.Container, path: string): Promise<ReadonlyMap<string, Buffer>> {
  const files = new Map<string, Buffer>()
  for await (const entry of (await archiveAt(container, path)) ?? []) {
    if (entry.type === 'File') files.set(entry.path, Buffer.from(await entry.arrayBuffer()))
  }
  return files
}

/** Undefined: there is no such path, or the container cannot be read just now. */
async function archiveAt(container: Dockerode.Container, path: string): Promise<AsyncIterable<ReadEntry> | undefined> {
  try {
    return entries((await container.getArchive({ path })) as AsyncIterable<Buffer>)
  } catch (error) {
    if (isOutOfReach(error)) return undefined
    throw error
  }
}
