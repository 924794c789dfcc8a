import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from '@jest/globals'
import { ETCD_VERSION } from './etcd.ts'
import { planMachine } from './machine.ts'
import { packageRoot } from './package-root.ts'
import { contentHash, isForTests, isProgram } from './source-tree.ts'
import { TOXIPROXY_VERSION } from './toxiproxy.ts'

describe("the machine image's plan", () => {
  test('is the same twice and names both tags by twelve hex digits', async () => {
    const [first, second] = [await planMachine(), await planMachine()]
    expect(first.name).toBe(second.name)
    expect(first.name).toMatch(/^seatrial\/machine:[0-9a-f]{12}$/)
    expect(first.baseName).toMatch(/^seatrial\/machine-base:[0-9a-f]{12}$/)
    expect(first.entry).toBe('/opt/seatrial/src/worlds/docker/in-container/main.ts')
  })

  test('holds the program and a package.json, and nothing that is only for tests', async () => {
    const files = (await planMachine()).files
    const paths = files.map((file) => file.path)
    expect(paths).toContain('package.json')
    expect(paths).toContain('src/worlds/docker/images/machine.ts')
    expect(paths.filter((path) => /\.test\.|fixture|sample-|contracts|_template/.test(path))).toEqual([])
    // whatever it is called
    expect(files.filter(({ content }) => content.includes("from '@jest/globals'"))).toEqual([])
  })

  test("has what a platform imports as 'seatrial', also where it is made from a checkout", async () => {
    const files = new Map((await planMachine()).files.map(({ path, content }) => [`./${path}`, content.toString()]))
    const { exports } = JSON.parse(files.get('./package.json')!) as { exports: { '.': { default: string } } }
    expect(files.has(exports['.'].default)).toBe(true)
  })

  test.each([
    'src/runtime/live.test.ts',
    'src/store/store-fixture.ts',
    'src/fleet/ctl/fixture.ts',
    'src/reporting/sample-run.ts',
    'src/reporting/formats/_template.ts',
    'src/worlds/contracts/store/bench.ts',
    'dist/store/store-fixture.js',
  ])('%s is only for tests', (path) => expect(isForTests(path)).toBe(true))

  test.each(['src/store/contract.ts', 'src/schedule/arbitrary.ts', 'src/invariants/fleet/no-template-active.ts'])(
    '%s is not',
    (path) => expect(isForTests(path)).toBe(false),
  )

  test('what is left out are tests, declarations and maps', () => {
    expect(['a.ts', 'a.js', 'a.json'].filter(isProgram)).toHaveLength(3)
    expect(['a.test.ts', 'a.d.ts', 'a.js.map', 'a.test.js'].filter(isProgram)).toEqual([])
  })

  test('a hash tells apart what merely reads the same when joined', () => {
    expect(contentHash(['ab', 'c'])).not.toBe(contentHash(['a', 'bc']))
    expect(contentHash(['ab', 'c'])).toBe(contentHash([Buffer.from('ab'), 'c']))
  })
})

describe('pinned versions', () => {
  test.each([
    ['etcd', `go.etcd.io/etcd/server/v3 v${ETCD_VERSION}`],
    ['toxiproxy', `github.com/Shopify/toxiproxy/v2 v${TOXIPROXY_VERSION}`],
  ])('the Go module of %s requires the release that is pulled', (image, requirement) => {
    expect(readFileSync(join(packageRoot().folder, 'images', image, 'go.mod'), 'utf8')).toContain(requirement)
  })
})
