// A cache of image layers and manifests, by their digests, in a folder that is kept between runs. Several registries may use it at
// once: a file gets its final name only when it is complete, and what was used recently is not removed.

import { createHash, randomUUID } from 'node:crypto'
import { createReadStream, createWriteStream, mkdirSync, type ReadStream } from 'node:fs'
import { readdir, readFile, rename, rm, stat, utimes, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Transform } from 'node:stream'
import { pipeline } from 'node:stream/promises'

export interface Blob {
  /** `sha256:` and its hash. */
  readonly digest: string
  readonly size: number
}

/** What was used in the last hour is not removed: a pull may need it that is still running. */
const IN_USE_MS = 3_600_000

export class Blobs {
  readonly #folder: string
  readonly #images: string

  constructor(folder: string) {
    this.#folder = join(folder, 'blobs')
    this.#images = join(folder, 'images')
    for (const each of [this.#folder, this.#images]) mkdirSync(each, { recursive: true })
  }

  async add(content: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<Blob> {
    const unfinished = join(this.#folder, `${randomUUID()}.new`)
    const hash = createHash('sha256')
    let size = 0
    const read = new Transform({
      transform(chunk: Buffer, _encoding, done) {
        hash.update(chunk)
        size += chunk.length
        done(null, chunk)
      },
    })
    try {
      await pipeline(content, read, createWriteStream(unfinished))
      const digest = `sha256:${hash.digest('hex')}`
      await rename(unfinished, this.#path(digest))
      return { digest, size }
    } catch (error) {
      await rm(unfinished, { force: true })
      throw error
    }
  }

  /** Undefined: it is not in the cache. */
  async find(digest: string): Promise<Blob | undefined> {
    const found = await stat(this.#path(digest)).catch(() => undefined)
    return found && { digest, size: found.size }
  }

  read(digest: string, from = 0): ReadStream {
    return createReadStream(this.#path(digest), { start: from })
  }

  text(digest: string): Promise<string> {
    return readFile(this.#path(digest), 'utf8')
  }

  /** @param parts the digests of all that the image is made of, its manifest first */
  async remember(image: string, parts: readonly string[]): Promise<void> {
    await writeFile(join(this.#images, fileOf(image)), parts.join('\n'))
  }

  /** The digest of an image's manifest, if all of its parts are in the cache. Marks them as used. */
  async manifestOf(image: string): Promise<string | undefined> {
    const parts = await readFile(join(this.#images, fileOf(image)), 'utf8').catch(() => '')
    if (parts === '') return undefined
    const now = new Date()
    try {
      await Promise.all(parts.split('\n').map((digest) => utimes(this.#path(digest), now, now)))
      return parts.split('\n')[0]
    } catch {
      return undefined // a part was removed to make room
    }
  }

  /** Removes what was not used for longest, until the rest is small enough. */
  async shrinkTo(bytes: number): Promise<void> {
    const files = await Promise.all(
      (await readdir(this.#folder)).map(async (name) => {
        const path = join(this.#folder, name)
        const found = await stat(path).catch(() => undefined)
        return { path, size: found?.size ?? 0, usedAt: found?.mtimeMs ?? 0 }
      }),
    )
    let left = files.reduce((sum, { size }) => sum + size, 0)
    for (const { path, size, usedAt } of files.toSorted((a, b) => a.usedAt - b.usedAt)) {
      if (left <= bytes || usedAt > Date.now() - IN_USE_MS) return
      await rm(path, { force: true })
      left -= size
    }
  }

  #path(digest: string): string {
    return join(this.#folder, fileOf(digest))
  }
}

const fileOf = (digest: string): string => digest.replace(':', '-')
