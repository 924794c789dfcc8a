// Serves the images of the host's engine to machines. An image that it does not have it pulls.

import type Dockerode from 'dockerode'
import { statusOf } from '../engine/errors.ts'
import type { FindCredentials } from '../images/credentials.ts'
import { pull } from '../images/registry.ts'
import type { Blobs } from './blobs.ts'
import { importSavedImage } from './saved-image.ts'

/** The image cannot be had. The message is the engine's own. */
export class ImageRefused extends Error {
  override readonly name = 'ImageRefused'
}

export class HostImages {
  readonly #docker: Dockerode
  readonly #blobs: Blobs
  readonly #credentials: FindCredentials
  /** Images that are being saved. Further requests for one wait for the same result. */
  readonly #saving = new Map<string, Promise<string>>()

  /** @param credentials for what has to be pulled */
  constructor(docker: Dockerode, blobs: Blobs, credentials: FindCredentials) {
    this.#docker = docker
    this.#credentials = credentials
    this.#blobs = blobs
  }

  /**
   * Copies all parts of an image into the cache.
   * @returns the digest of its manifest
   * @throws ImageRefused where the engine neither has it nor can pull it
   */
  async manifestOf(name: string): Promise<string> {
    const id = (await this.#idOf(name)) ?? (await this.#pulled(name))
    const known = await this.#blobs.manifestOf(id)
    if (known !== undefined) return known
    return this.#saving.getOrInsertComputed(id, () => this.#save(id).finally(() => this.#saving.delete(id)))
  }

  async #idOf(name: string): Promise<string | undefined> {
    try {
      return (await this.#docker.getImage(name).inspect()).Id
    } catch (error) {
      if (statusOf(error) === 404) return undefined
      throw error
    }
  }

  async #pulled(name: string): Promise<string> {
    const outcome = await pull({ docker: this.#docker }, name, { credentials: this.#credentials })
    if (outcome.kind !== 'pulled') throw new ImageRefused(outcome.why)
    const id = await this.#idOf(name)
    if (id === undefined) throw new ImageRefused(`${name} was removed while it was pulled`)
    return id
  }

  async #save(id: string): Promise<string> {
    const archive = await this.#docker.getImage(id).get()
    const parts = await importSavedImage(archive as AsyncIterable<Buffer>, this.#blobs) // a body of HTTP has no strings
    await this.#blobs.remember(id, parts)
    return parts[0] as string // the manifest
  }
}
