// Builds the releases of a run: the metadata that is published, and the payload that is served. For faulty releases they do not
// match.

import { createHash, generateKeyPairSync, type KeyObject, sign } from 'node:crypto'
import type { Behaviour, DeclaredRelease } from '../../world.ts'
import type { PodPlatform } from '../in-container/config.ts'
import { releaseArchive } from './archive.ts'
import { alter, UNCHECKED_BYTE } from './payload-files.ts'

export interface BuiltRelease {
  readonly declared: DeclaredRelease
  /** Undefined: the server is given no file. */
  readonly served: Buffer | undefined
}

const OTHER_HASH = createHash('sha256').update('another release').digest('base64')

/** Signs releases with a key of its own. */
export class Releases {
  /** What machines must be told: base64 of the key in DER (SPKI). */
  readonly publicKey: string
  readonly #key: KeyObject
  /** A key that machines do not trust, for bad signatures. */
  readonly #otherKey = generateKeyPairSync('ed25519').privateKey
  readonly #platform: PodPlatform | undefined

  constructor(platform: PodPlatform | undefined) {
    const { publicKey, privateKey } = generateKeyPairSync('ed25519')
    this.publicKey = publicKey.export({ format: 'der', type: 'spki' }).toString('base64')
    this.#key = privateKey
    this.#platform = platform
  }

  async build(version: string, behaviour: Behaviour): Promise<BuiltRelease> {
    const packed = await releaseArchive(version, behaviour, this.#platform)
    const archive = behaviour === 'no-archive' ? packed.reverse() : packed
    const digest = createHash('sha256').update(archive).digest()
    const declared = {
      version,
      size: behaviour === 'wrong-size' ? archive.length + 1 : archive.length,
      sha256: behaviour === 'wrong-hash' ? OTHER_HASH : digest.toString('base64'),
      ...(behaviour !== 'unsigned' && { signature: this.#signed(digest, behaviour) }),
    }
    return { declared, served: servedFor(behaviour, archive) }
  }

  #signed(digest: Buffer, behaviour: Behaviour): string {
    return sign(null, digest, behaviour === 'bad-signature' ? this.#otherKey : this.#key).toString('base64')
  }
}

function servedFor(behaviour: Behaviour, archive: Buffer): Buffer | undefined {
  switch (behaviour) {
    case 'corrupt': {
      const altered = Buffer.from(archive)
      alter(altered, UNCHECKED_BYTE)
      return altered
    }
    case 'truncated':
      return archive.subarray(0, Math.floor((archive.length * 3) / 4))
    case 'missing':
      return undefined
    default:
      return archive
  }
}
