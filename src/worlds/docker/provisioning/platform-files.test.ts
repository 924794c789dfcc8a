import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, expect, test } from '@jest/globals'
import { reference } from '../../../machine/reference.ts'
import { temporaryFolder } from '../images/tools.ts'
import { platformFiles, relativeImports } from './platform-files.ts'

describe('what a platform module needs beside it', () => {
  test('relative imports and re-exports are found, in every form', () => {
    const source = [
      `import { a } from './a.ts'`,
      `import type { B } from "../b.ts"`,
      `import './c.ts'`,
      `export { d } from './d.ts'`,
      `export * from './e/e.ts'`,
      `const f = await import('./f.ts')`,
      `import {\n  g,\n} from '../../g.ts'`,
      `import { a2 } from './a.ts'`,
    ].join('\n')
    expect(relativeImports(source)).toEqual([
      './a.ts',
      '../b.ts',
      './c.ts',
      './d.ts',
      './e/e.ts',
      './f.ts',
      '../../g.ts',
    ])
  })

  test('an import that is commented out may name a file that is gone', async () => {
    await using folder = await temporaryFolder()
    const module = join(folder.path, 'mine.mjs')
    await writeFile(module, "// import './old.mjs'\nexport default { name: 'mine' }")
    expect((await platformFiles({ ...reference, name: 'mine' }, module, reference.name))?.files).toHaveLength(1)
  })

  test('packages are not files', () => {
    expect(
      relativeImports(`import fc from 'fast-check'\nimport { x } from 'node:fs'\nexport {} from 'seatrial'`),
    ).toEqual([])
  })
})
