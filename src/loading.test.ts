// What is loaded, and so how long everybody waits: counted in modules, which are the same on every machine.

import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { expect, test } from '@jest/globals'

const path = (file: string): string => fileURLToPath(new URL(file, import.meta.url))

/**
 * Says at the end of a process, on its standard error, which rooms and packages were loaded; but for the few lines that all
 * texts go through.
 */
const LISTING = `data:text/javascript,${encodeURIComponent(`
  import { registerHooks } from 'node:module'
  const loaded = new Set()
  registerHooks({
    load(url, context, next) {
      const [, name] = /.*\\/node_modules\\/((?:@[^/]+\\/)?[^/]+)/.exec(url) ?? /(\\/src\\/[^/]+)\\//.exec(url) ?? []
      if (name && !url.endsWith('/reporting/printable.ts')) loaded.add(name)
      return next(url, context)
    },
  })
  process.on('exit', () => console.error('\\n' + JSON.stringify([...loaded].sort())))
`)}`

function listedBy(listing: string, args: readonly string[]): readonly string[] {
  const env = { ...process.env, NODE_OPTIONS: '' }
  const { stderr } = spawnSync(process.execPath, ['--import', listing, ...args], { encoding: 'utf8', env })
  return JSON.parse(stderr.trimEnd().split('\n').at(-1) ?? '') as readonly string[]
}

const loadedBy = (...args: readonly string[]): readonly string[] => listedBy(LISTING, args)

const LIGHT = ['/src/cli', 'commander', 'picocolors']

test.each(['--version', '--help', 'hunt --help'])('seatrial %s loads nothing but the command line', (typed) => {
  expect(loadedBy(path('cli/main.ts'), ...typed.split(' '))).toEqual(LIGHT)
})

const LOCKS = ['/src/locksmith', '/src/machine', '/src/runtime', '/src/store']

test.each([
  ['help', LOCKS],
  ['status --store v2 --endpoint http://127.0.0.1:1', [...LOCKS, '/src/worlds']],
  // and no compiler of Protocol Buffers either, which takes as long as all the rest
  ['status --endpoint http://127.0.0.1:1', [...LOCKS, '/src/worlds', '@grpc/grpc-js', '@js-sdsl/ordered-map']],
])('locksmithctl %s has no schedules, no simulation and no reports: a command loads no other', (typed, loads) => {
  const loaded = loadedBy(path('cli/main.ts'), 'locksmithctl', ...typed.split(' '))
  expect(loaded.filter((name) => !LIGHT.includes(name))).toEqual(loads)
})

const command = (words: string) => [path('cli/main.ts'), ...words.split(' '), '--endpoint', 'http://127.0.0.1:1']

test.each([
  ['locksmithctl status', command('locksmithctl status')],
  ['fleetctl list-units', command('fleetctl list-units')],
  ['the boot of a machine', [path('worlds/docker/in-container/machine-main.ts')]],
  ['the app of a unit', [path('worlds/docker/in-container/app-main.ts')]],
])('%s does not load the client behind fetch', (_, args) => {
  const says = `process.on('exit', () => console.error('\\n' + JSON.stringify(process.moduleLoadList)))`
  const loaded = listedBy(`data:text/javascript,${encodeURIComponent(says)}`, args)
  expect(loaded).toContain('NativeModule http')
  expect(loaded.filter((name) => name.includes('undici'))).toEqual([])
})

test('the package loads what a simulation needs: neither clients of Docker and etcd nor what makes reports', () => {
  const loaded = loadedBy(
    '--input-type=module',
    '--eval',
    `console.log(Object.keys(await import('${path('index.ts')}')))`,
  )
  expect(loaded).toContain('/src/worlds')
  expect(loaded).toContain('fast-check')
  const heavy = ['@grpc/grpc-js', 'dockerode', 'toxiproxy-node-client', 'tar', 'preact', '/src/reporting']
  expect(heavy.filter((name) => loaded.includes(name))).toEqual([])
})
