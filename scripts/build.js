// `npm run build`: makes dist/ of src/, which is what the published package runs and what its users' types come from. Plain
// JavaScript for Node 18, since prepare.js runs it too.
//
// The programs are bundled, and what they share lies in chunks beside them: Node takes twice as long for the 500 small files
// that `import 'seatrial'` would load otherwise. Packages stay outside, and each module is still there only once; but for what
// is used of zod, which has another 95 files, most of them translations that nobody sees.
import { spawnSync } from 'node:child_process'
import { copyFileSync, readFileSync, rmSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'

const root = dirname(dirname(fileURLToPath(import.meta.url)))
const source = join(root, 'src')
const zod = join(root, 'node_modules/zod')

/** What is started or loaded by its path, below src/. */
const PROGRAMS = [
  'index.ts',
  'cli/main.ts',
  'cli/hunting/thread.ts',
  'cli/campaign/fingerprint-thread.ts',
  'cli/commands/plan-thread.ts',
  'worlds/docker/in-container/main.ts',
  'worlds/docker/in-container/release-main.ts',
  'worlds/docker/in-container/app-main.ts',
]

/** A module that looks for files beside itself finds them from wherever its code has gone. */
const ownPlace = {
  name: 'own-place',
  setup({ onLoad }) {
    onLoad({ filter: /\.ts$/ }, ({ path }) => {
      const place = relative(source, path).split(sep).join('/').replace(/ts$/, 'js')
      const here = `(import.meta.url.replace(/(.*[/]dist[/]).*/, '$1') + '${place}')`
      const code = readFileSync(path, 'utf8').replaceAll('import.meta.url', () => here)
      // only this way does esbuild see what of zod is used
      return { contents: code.replace(`import { z } from 'zod'`, `import * as z from 'zod'`), loader: 'ts' }
    })
  },
}

const withZod = {
  name: 'with-zod',
  setup({ onResolve }) {
    onResolve({ filter: /^zod$/ }, () => ({ path: join(zod, 'index.js'), sideEffects: false }))
  },
}

// what is left of a deleted source must not be published
rmSync(join(root, 'dist'), { recursive: true, force: true })
const tsc = join(root, 'node_modules/@typescript/native/bin/tsc')
const { status, error } = spawnSync(process.execPath, [tsc, '--project', 'tsconfig.build.json'], {
  cwd: root,
  stdio: 'inherit',
})
if (error) console.error(error.message)
process.exitCode = status ?? 1
if (status === 0) {
  await build({
    absWorkingDir: root,
    entryPoints: PROGRAMS.map((path) => join(source, path)),
    outbase: source,
    outdir: join(root, 'dist'),
    chunkNames: 'chunks/[name]-[hash]',
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    packages: 'external',
    logLevel: 'warning',
    plugins: [ownPlace, withZod],
  })
  // its licence asks for that wherever its code goes
  copyFileSync(join(zod, 'LICENSE'), join(root, 'dist', 'LICENSE.zod'))
}
