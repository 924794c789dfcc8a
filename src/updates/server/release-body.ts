// A release as an operator publishes it, in JSON. Hashes may be written as `sha1sum` and `sha256sum` print them.

import type { Package, PackageFile } from '../rollout/package.ts'
import { type Body, BodyInvalid } from './body.ts'

/** @throws BodyInvalid for a field of the wrong type; what it says is judged where it is published. */
export function releaseIn(body: Body): Package {
  const [version, size, sha256] = [body.text('version'), body.number('size'), hash(body.text('sha256'))]
  const [signature, name, url] = [body.maybeText('signature'), body.maybeText('name'), body.maybeText('url')]
  const several = body.maybe('urls', () => body.texts('urls'))
  if (url !== undefined && several)
    throw new BodyInvalid("There are the fields 'url' and 'urls': expected one of them.")
  const urls = url === undefined ? several : [url]
  const packages = body.maybe('packages', () => body.objects('packages').map(fileIn))
  return {
    ...{ version, size, sha256 },
    ...(signature !== undefined && { signature }),
    ...sha1In(body),
    ...(name !== undefined && { name }),
    ...(urls && { urls }),
    ...(packages && { packages }),
  }
}

function fileIn(body: Body): PackageFile {
  const sha256 = body.maybeText('sha256')
  return {
    ...{ name: body.text('name'), size: body.number('size') },
    ...sha1In(body),
    ...(sha256 !== undefined && { sha256: hash(sha256) }),
  }
}

/** Omaha and nebraska call it `hash`. */
function sha1In(body: Body): { readonly sha1?: string } {
  const sha1 = body.maybeText('sha1') ?? body.maybeText('hash')
  return sha1 === undefined ? {} : { sha1: hash(sha1) }
}

/** In base64, as everywhere else. What is no hash stays as it is, and is refused by its name. */
function hash(text: string): string {
  const written = text.trim()
  if (!/^(?:[\da-f]{40}|[\da-f]{64})$/i.test(written)) return written
  return btoa(written.replace(/../g, (byte) => String.fromCharCode(parseInt(byte, 16))))
}
