// Archives as engines save them, made here: one in Docker's own format, and one with a registry's blobs.

import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { createSync } from 'tar'

export const digestOf = (content: string | Buffer): string =>
  `sha256:${createHash('sha256').update(content).digest('hex')}`

/** A folder that is gone at the end. */
export function scratch(): Disposable & { readonly path: string } {
  const path = mkdtempSync(join(tmpdir(), 'images-'))
  return { path, [Symbol.dispose]: () => rmSync(path, { recursive: true }) }
}

/** Docker before 25: a layer that is there already is a link to it. */
export function savedImage(config: string, layers: readonly string[]): AsyncIterable<Buffer> {
  const files = new Map([[`${digestOf(config).slice(7)}.json`, config]])
  const links = new Map<string, string>()
  const paths = layers.map((layer, n) => {
    const first = layers.indexOf(layer)
    if (first === n) files.set(`layer${n}/layer.tar`, layer).set(`layer${n}/VERSION`, '1.0')
    else links.set(`layer${n}/layer.tar`, `../layer${first}/layer.tar`)
    return `layer${n}/layer.tar`
  })
  const manifest = [{ Config: `${digestOf(config).slice(7)}.json`, RepoTags: null, Layers: paths }]
  return archive(files.set('manifest.json', JSON.stringify(manifest)), links)
}

/** Docker from 25 on, or any that has containerd keep its images. */
export function savedLayout(manifest: string, others: readonly string[]): AsyncIterable<Buffer> {
  const path = (content: string): string => `blobs/sha256/${digestOf(content).slice(7)}`
  const index = { schemaVersion: 2, manifests: [{ digest: digestOf(manifest), size: manifest.length }] }
  const files = new Map([manifest, ...others].map((content) => [path(content), content]))
  files.set('index.json', JSON.stringify(index)).set('oci-layout', '{"imageLayoutVersion":"1.0.0"}')
  return archive(files.set('manifest.json', '[]'), new Map())
}

async function* archive(
  files: ReadonlyMap<string, string>,
  links: ReadonlyMap<string, string>,
): AsyncGenerator<Buffer> {
  yield packed(files, links)
}

function packed(files: ReadonlyMap<string, string>, links: ReadonlyMap<string, string>): Buffer {
  using folder = scratch()
  const at = (path: string): string => {
    mkdirSync(dirname(join(folder.path, path)), { recursive: true })
    return join(folder.path, path)
  }
  for (const [path, content] of files) writeFileSync(at(path), content)
  for (const [path, to] of links) symlinkSync(to, at(path))
  return Buffer.concat([...createSync({ cwd: folder.path }, [...links.keys(), ...files.keys()])])
}
