// Other people's tools, built from their Go modules as they released them. Each has a folder here with a go.mod that names
// its version. A machine without Go leaves their tests out, and says so.

import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe } from '@jest/globals'
import { runTool } from '../src/worlds/docker/images/tools.ts'

/** For one build: its modules may have to be downloaded first. */
const BUILD_WITHIN_MS = 240_000

/** Go's cache goes by `-trimpath`: with it, what was compiled for the images of etcd and Toxiproxy is not compiled again. */
const AS_IMAGES = ['-trimpath', '-buildvcs=false', '-ldflags', '-s -w']

const hasGo = spawnSync('go', ['version']).status === 0
if (!hasGo) process.stderr.write('the real tools were not tried: there is no Go here to build them\n')

export const whereGoIs: typeof describe.skip = hasGo ? describe : describe.skip

/**
 * Called inside a `describe`: before its tests it builds a package of the module in `chaos/<folder>`.
 * @param env for Go; it builds without a C compiler unless told otherwise
 * @returns what tells the program's path; it is gone after the tests
 */
export function goTool(folder: string, packagePath: string, env: Readonly<Record<string, string>> = {}): () => string {
  const out = mkdtempSync(join(tmpdir(), 'seatrial-go-'))
  const program = join(out, basename(packagePath))
  beforeAll(async () => {
    await runTool('go', ['build', ...AS_IMAGES, '-o', program, packagePath], {
      cwd: fileURLToPath(new URL(folder, import.meta.url)),
      env: { CGO_ENABLED: '0', GOWORK: 'off', ...env },
      timeoutMs: BUILD_WITHIN_MS,
    })
  }, BUILD_WITHIN_MS)
  afterAll(() => rmSync(out, { recursive: true, force: true }))
  return () => program
}
