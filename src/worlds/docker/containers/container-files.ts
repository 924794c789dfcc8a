// Reads files of a container through the engine, so that the container needs no tool for it, and need not run.

import type Dockerode from 'dockerode'
import { Parser, type ReadEntry } from 'tar'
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

const isOutOfReach = (error: unknown): boolean => [404, 409].includes(statusOf(error) ?? 0)

/** What lies in this folder and in those in it, but not deeper. @throws CannotDo when there is none */
export async function filesIn(container: Dockerode.Container, folder: string): Promise<readonly CommandFile[]> {
  const files: CommandFile[] = []
  // with the dot a link to a folder is followed
  const found = await readArchive(container, `${folder}/.`, (entry) => {
    const name = entry.path.replace(/^\.\//, '')
    const isFile = entry.type === 'File' || entry.type === 'OldFile' || entry.type === 'Link'
    if (name.split('/').length > 2 || (!isFile && entry.type !== 'SymbolicLink')) return entry.resume()
    let head: Buffer = Buffer.alloc(0)
    entry.on('data', (piece: Buffer) => {
      if (head.length < HEAD_BYTES) head = Buffer.concat([head, piece.subarray(0, HEAD_BYTES - head.length)])
    })
    entry.on('end', () =>
      files.push({
        name,
        executable: ((entry.mode ?? 0) & 0o111) !== 0,
        head: entry.type === 'File' ? head : undefined,
      }),
    )
  })
  if (found) return files
  throw new CannotDo(`there is no folder ${folder} in the workload's container`)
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
  await readArchive(container, path, (entry) => {
    const pieces: Buffer[] = []
    entry.on('data', (piece: Buffer) => pieces.push(piece))
    entry.on('end', () => entry.type === 'File' && files.set(entry.path, Buffer.concat(pieces)))
  })
  return files
}

/** @returns false: there is no such path, or the container cannot be read just now */
async function readArchive(
  container: Dockerode.Container,
  path: string,
  onEntry: (entry: ReadEntry) => unknown,
): Promise<boolean> {
  let archive: NodeJS.ReadableStream
  try {
    archive = await container.getArchive({ path })
  } catch (error) {
    if (isOutOfReach(error)) return false
    throw error
  }
  await new Promise<void>((resolve, reject) => {
    const parser = new Parser({ onReadEntry: (entry) => void onEntry(entry) })
    parser.on('end', () => resolve())
    parser.on('error', reject)
    archive.on('error', reject)
    archive.pipe(parser)
  })
  return true
}
