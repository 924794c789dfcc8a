// Turns an image as an engine saves it (`docker save`) into the blobs that a registry serves. Engines before version 25 write
// Docker's own format, which has no registry manifest, so it is created here. Newer ones write an OCI image layout, which has all
// blobs as they are.

import { posix } from 'node:path'
import { entries } from 'tar'
import { z } from 'zod'
import type { Blob, Blobs } from './blobs.ts'

const MANIFEST = 'application/vnd.docker.distribution.manifest.v2+json'
const CONFIG = 'application/vnd.docker.container.image.v1+json'
const LAYER = 'application/vnd.docker.image.rootfs.diff.tar'

const savedSchema = z.tuple([z.looseObject({ Config: z.string(), Layers: z.array(z.string()) })])
const layoutSchema = z.looseObject({ manifests: z.array(z.looseObject({ digest: z.string() })).min(1) })

/** Files that no manifest refers to. They are not kept. */
const UNUSED = /(?:^|\/)(?:VERSION|json|repositories|oci-layout)$/

/**
 * Stores all parts of the image.
 * @returns the digests of all parts, the manifest first
 * @throws when it is no archive of an image, or the stream is torn
 */
export async function importSavedImage(archive: AsyncIterable<Buffer>, blobs: Blobs): Promise<readonly string[]> {
  const files = await filesOf(archive, blobs).catch(explained)
  const fileAt = (path: string): Blob => {
    const found = files.get(path)
    if (!found) throw new Error(`the archive of the image lacks ${path}`)
    return found
  }
  const read = async (path: string): Promise<unknown> => JSON.parse(await blobs.text(fileAt(path).digest))
  const all = [...new Set([...files.values()].map(({ digest }) => digest))]
  if (files.has('index.json')) {
    const { digest } = layoutSchema.parse(await read('index.json')).manifests[0] as { readonly digest: string } // min(1)
    return [digest, ...all.filter((other) => other !== digest)]
  }
  const [{ Config, Layers }] = savedSchema.parse(await read('manifest.json'))
  const manifest = {
    schemaVersion: 2,
    mediaType: MANIFEST,
    config: { mediaType: CONFIG, ...fileAt(Config) },
    layers: Layers.map((path) => ({ mediaType: LAYER, ...fileAt(path) })),
  }
  const { digest } = await blobs.add([Buffer.from(JSON.stringify(manifest))])
  return [digest, ...all]
}

const manifestSchema = z.looseObject({
  schemaVersion: z.literal(2),
  mediaType: z.string().optional(),
  manifests: z.unknown().optional(),
})

/** The media type of a manifest, which its own text tells. Undefined: the text is none. */
export function manifestType(text: string): string | undefined {
  const { data } = manifestSchema.safeParse(parsed(text))
  return data && (data.mediaType ?? `application/vnd.oci.image.${data.manifests ? 'index' : 'manifest'}.v1+json`)
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** All files by their paths in the archive. Of equal layers only one is a file, the others are links to it. */
async function filesOf(archive: AsyncIterable<Buffer>, blobs: Blobs): Promise<ReadonlyMap<string, Blob>> {
  const files = new Map<string, Blob>()
  const links = new Map<string, string>()
  // Unless it is strict, tar passes over what it cannot read, and an image would lack it.
  for await (const entry of entries(archive, { strict: true })) {
    const { path, type, linkpath = '' } = entry
    if (type === 'SymbolicLink') links.set(path, posix.join(posix.dirname(path), linkpath))
    else if ((type === 'File' || type === 'OldFile') && !UNUSED.test(path)) files.set(path, await blobs.add(entry.body))
  }
  for (const [path, to] of links) {
    const file = files.get(to)
    if (file) files.set(path, file)
  }
  return files
}

function explained(cause: unknown): never {
  if (!(Error.isError(cause) && 'tarCode' in cause)) throw cause
  throw new Error(`it is no tar archive, or a torn one: ${cause.message}`, { cause })
}
