import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'

const folder = mkdtempSync(join(tmpdir(), 'seatrial-platforms-'))
afterAll(() => rmSync(folder, { recursive: true }))

// in a process of its own: here jest would load the modules, and not Node
test('a module that Node takes for CommonJS is refused with the remedy, and no other', () => {
  const modules = { 'imports.ts': "import 'node:fs'", 'exports.js': 'export default {}', 'throws.ts': 'throw 1' }
  for (const [name, text] of Object.entries({ ...modules, 'package.json': '{ "type": "commonjs" }' })) {
    writeFileSync(join(folder, name), text)
  }
  const program = `const { loadPlatform } = await import(${JSON.stringify(new URL('platforms.ts', import.meta.url))})
    for (const path of process.argv.slice(1)) await loadPlatform(path).catch(({ message }) => console.log(message))`
  const args = ['--input-type=module', '--eval', program, ...Object.keys(modules)]
  const { stdout } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' })
  expect(stdout.trimEnd().split('\n')).toEqual([
    expect.stringMatching(/^imports\.ts: .*npm pkg set type=module/),
    expect.stringMatching(/^exports\.js: .*npm pkg set type=module/),
    'throws.ts: cannot be loaded as a platform (1)',
  ])
})
