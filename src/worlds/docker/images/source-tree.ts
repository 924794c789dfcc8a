// The program of a machine: the code tree without tests, and a package.json reduced to what Node reads. Its content
// decides the machine image's tag, so an edited file is a new image and an untouched tree is the old one.
import { createHash } from 'node:crypto'
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join, posix, relative, sep } from 'node:path'
import { readManifest, type PackageRoot } from './package-root.ts'

export interface SourceFile {
  /** Below the package root, with forward slashes. */
  readonly path: string
  readonly content: Buffer
}

/** Every file of the program, sorted by path; the reduced package.json among them. */
export async function sourceFiles(root: PackageRoot): Promise<readonly SourceFile[]> {
  const entries = await readdir(join(root.folder, root.code), { recursive: true, withFileTypes: true })
  const paths = entries
    .filter((entry) => entry.isFile())
    .map((entry) => relative(root.folder, join(entry.parentPath, entry.name)).split(sep).join('/'))
    .filter((path) => isProgram(path) && !isForTests(path))
  const files = paths.map(async (path) => ({ path, content: await readFile(join(root.folder, path)) }))
  const { name, version, type, imports, exports: built } = readManifest(root.folder)
  // a platform imports 'seatrial', and the image of a checkout has nothing that was built
  const exports =
    root.code === 'src' ? { '.': { default: './src/index.ts' }, './package.json': './package.json' } : built
  const manifest = {
    path: 'package.json',
    content: Buffer.from(JSON.stringify({ name, version, type, imports, exports })),
  }
  return [manifest, ...(await Promise.all(files))].toSorted((a, b) => (a.path < b.path ? -1 : 1))
}

/**
 * Those files that a module needs, itself among them, in their order. It goes by the text, so an import that only a comment
 * names counts too.
 */
export function neededBy(files: readonly SourceFile[], module: string): readonly SourceFile[] {
  const byPath = new Map(files.map((file) => [file.path, file]))
  const needed = new Set([module])
  for (const path of needed) {
    for (const [, imported] of (byPath.get(path)?.content.toString() ?? '').matchAll(RELATIVE_IMPORT)) {
      needed.add(posix.join(posix.dirname(path), imported ?? ''))
    }
  }
  return files.filter(({ path }) => needed.has(path))
}

const RELATIVE_IMPORT = /\b(?:from|import)\s*\(?\s*['"](\.{1,2}\/[^'"]+)['"]/g

/** Tests, declarations and source maps never run in a machine. */
export function isProgram(fileName: string): boolean {
  return !/\.test\.[jt]s$|\.d\.ts$|\.map$/.test(fileName)
}

const FOR_TESTS = /\.test\.[jt]s$|(?:^|[-/])fixture\.[jt]s$|\/(?:sample-[^/]+|_template)\.[jt]s$|\/worlds\/contracts\//

/**
 * What is in src/ only for tests and for whoever copies it, by its name. tsconfig.build.json leaves the same out of the
 * package, and .dependency-cruiser.js keeps the rest from importing it.
 */
export function isForTests(path: string): boolean {
  return FOR_TESTS.test(path)
}

/** Writes the files below a folder. */
export async function stage(files: readonly SourceFile[], folder: string): Promise<void> {
  await Promise.all(
    [...new Set(files.map((file) => dirname(file.path)))].map((path) => mkdir(join(folder, path), { recursive: true })),
  )
  await Promise.all(files.map((file) => writeFile(join(folder, file.path), file.content)))
}

/** Twelve hex digits over parts in their order; a part's length goes in, so that no two lists read the same. */
export function contentHash(parts: readonly (string | Buffer)[]): string {
  const hash = createHash('sha256')
  for (const part of parts) hash.update(`${Buffer.byteLength(part)}:`).update(part)
  return hash.digest('hex').slice(0, 12)
}
