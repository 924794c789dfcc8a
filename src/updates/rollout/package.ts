// A release as it is published: its payload, where that is, and the packages that belong to it. A value, checked here.

import { isVersion } from '../version.ts'

/** A file that machines download. A type, as an interface is no JSON to the compiler. */
export type PackageFile = {
  readonly name: string
  /** In bytes. */
  readonly size: number
  /** Base64 of the 20 bytes. */
  readonly sha1?: string
  /** Base64 of the 32 bytes. */
  readonly sha256?: string
}

export interface Package {
  readonly version: string
  /** In bytes. */
  readonly size: number
  /** Base64 of the 32 bytes. */
  readonly sha256: string
  /** Base64. Missing: the payload carries its own, as Flatcar's do. */
  readonly signature?: string
  /** Base64 of the 20 bytes; clients before SHA-256 went by it, and mirrors still do. */
  readonly sha1?: string
  /** The payload's file; missing: the server's own name for it. */
  readonly name?: string
  /** Where its files are, best first; missing: where the server has all of them. */
  readonly urls?: readonly string[]
  /** What machines install beside the payload: system extensions, and what their vendor needs. */
  readonly packages?: readonly PackageFile[]
  /** A machine from before this release has to pass through it, and why. */
  readonly floor?: string
  /** It is offered to nobody any more. */
  readonly withdrawn?: boolean
  /** Channels that must not offer it. */
  readonly blacklistedChannels?: readonly string[]
}

/** Why the value is no package that can be published; undefined when it is one. */
export function packageProblem(release: Package): string | undefined {
  const { version, size, sha256, signature, sha1, name, urls, packages = [] } = release
  if (!isVersion(version)) return `'${version}' is not a semantic version; write it as 3815.2.0.`
  if (!isSize(size)) return 'The size must be a whole number of bytes above 0.'
  if (!isSha256(sha256)) return 'The sha256 must be 32 bytes in base64.'
  if (signature !== undefined && !BASE64.test(signature)) return 'The signature must be base64.'
  if (sha1 !== undefined && !isSha1(sha1)) return 'The sha1 must be 20 bytes in base64.'
  if (name !== undefined && !isFileName(name)) return `'${shown(name)}' is not the name of a file below a URL.`
  if (urls !== undefined && urls.length === 0) return 'The list of URLs is empty.'
  const wrong = urls?.find((url) => !isWebUrl(url))
  if (wrong !== undefined) return `'${shown(wrong)}' is not a URL that begins with http:// or https://.`
  if (packages.length > MOST_PACKAGES) return `A release has at most ${MOST_PACKAGES} packages beside its payload.`
  const names = [name, ...packages.map((each) => each.name)]
  const twice = names.find((each, at) => each !== undefined && names.indexOf(each) !== at)
  if (twice !== undefined) return `The package ${shown(twice)} is listed twice.`
  return packages.map(fileProblem).find((problem) => problem !== undefined)
}

/** An answer has at most a megabyte, and a server that mirrors this one is told of several releases at once. */
const MOST_PACKAGES = 100

function fileProblem({ name, size, sha1, sha256 }: PackageFile): string | undefined {
  if (!isFileName(name)) return `'${shown(name)}' is not the name of a file below a URL.`
  if (!isSize(size)) return `The size of ${name} must be a whole number of bytes above 0.`
  if (sha1 !== undefined && !isSha1(sha1)) return `The sha1 of ${name} must be 20 bytes in base64.`
  if (sha256 !== undefined && !isSha256(sha256)) return `The sha256 of ${name} must be 32 bytes in base64.`
  return undefined
}

/**
 * What was published, with what the same release says when it is published again: another place, a package more. Undefined:
 * it has other bytes, and a version's bytes never change. So no package and no hash is forgotten: it could come back as another.
 */
export function republished(before: Package, again: Package): Package | undefined {
  const same = (a: string | undefined, b: string | undefined): boolean => a === undefined || b === undefined || a === b
  const isSame = (a: PackageFile | Package, b: PackageFile | Package): boolean =>
    a.size === b.size && same(a.sha256, b.sha256) && same(a.sha1, b.sha1)
  if (!isSame(before, again) || !same(before.signature, again.signature)) return undefined
  const isOther = (file: PackageFile): boolean =>
    before.packages?.some((old) => old.name === file.name && !isSame(old, file)) === true
  if (again.packages?.some(isOther)) return undefined
  return { ...before, ...again, ...(again.packages && { packages: joined(before.packages ?? [], again.packages) }) }
}

function joined(before: readonly PackageFile[], again: readonly PackageFile[]): readonly PackageFile[] {
  const byName = new Map<string, PackageFile>()
  for (const file of [...before, ...again]) byName.set(file.name, { ...byName.get(file.name), ...file })
  return [...byName.values()]
}

const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{4}|[A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{2}==)$/
const isSha256 = (text: string): boolean => /^[A-Za-z0-9+/]{43}=$/.test(text)
const isSha1 = (text: string): boolean => /^[A-Za-z0-9+/]{27}=$/.test(text)
const isSize = (size: number): boolean => Number.isSafeInteger(size) && size > 0
/** Clients append it to the URL as it is. */
const isFileName = (name: string): boolean => /^[^\s\p{C}/?#][^\s\p{C}?#]{0,199}$/u.test(name)
export const isWebUrl = (url: string): boolean =>
  /^https?:\/\/[^\s\p{C}]+$/iu.test(url) && url.length <= 2000 && URL.canParse(url)
const shown = (text: string): string => text.slice(0, 100)
