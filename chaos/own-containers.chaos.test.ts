// The example of docs/OWN-CONTAINERS.md, as its reader types it: two counters lose a count when one cannot reach the other, and
// the report says so.

import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { findEngine } from '../src/worlds/docker/engine/find-engine.ts'
import { ensureImages } from '../src/worlds/docker/images/ensure-images.ts'
import { temporaryFolder } from '../src/worlds/docker/images/tools.ts'

const root = join(import.meta.dirname, '..')
const example = (file: string): string => join(root, 'docs/own-containers', file)

test('a cut loses a count, and the report names it', async () => {
  await using folder = await temporaryFolder()
  // The example names an image of a registry, which is not reached everywhere.
  const { machine } = await ensureImages(await findEngine(), { fleet: false })
  const services = Object.fromEntries(['a', 'b', 'test'].map((name) => [name, { image: machine, entrypoint: [] }]))
  const images = join(folder.path, 'images.yaml')
  writeFileSync(images, JSON.stringify({ services }))
  const out = join(folder.path, 'run')
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [
      ...[join(root, 'src/cli/main.ts'), 'run', example('cut.yaml'), '--out', out],
      ...['--compose', example('compose.yaml'), '--compose', images, '--workload', 'test:/test'],
    ],
    { encoding: 'utf8' },
  )
  expect(stderr).toBe('')
  expect(stdout).toMatch(
    /^✘ VIOLATED {2}When a is cut off from b for 4s, eventually_agree ended with code 1: a has counted/,
  )
  expect(status).toBe(1)
  expect(readFileSync(join(out, 'report.html'), 'utf8')).toContain('was not told')
})
