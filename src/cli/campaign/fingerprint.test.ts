import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { difference, fingerprintOf, loadedFor } from './fingerprint.ts'

const folder = mkdtempSync(join(tmpdir(), 'seatrial-fingerprint-'))
afterAll(() => rmSync(folder, { recursive: true }))

const PLATFORM = `import { name } from './name.ts'
export default { name, *proveBoot() {}, *lockDaemon() {} }
`

function platformIn(machine: string, helper: string, saved = (text: string): string => text): string {
  mkdirSync(join(folder, machine))
  writeFileSync(join(folder, machine, 'name.ts'), helper)
  writeFileSync(join(folder, machine, 'platform.ts'), saved(PLATFORM))
  return join(folder, machine, 'platform.ts')
}

test('a platform is the same wherever it lies and however its lines end, and another one if a file that it loads is', async () => {
  const helper = "export const name = 'mine'\n"
  const [here, there, other] = await Promise.all([
    loadedFor(platformIn('here', helper)),
    loadedFor(platformIn('there', helper, (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}`)),
    loadedFor(platformIn('other', `${helper}export const more = 1\n`)),
  ]).then(([a, b, c]) => [fingerprintOf(a), fingerprintOf(b), fingerprintOf(c)] as const)
  expect(difference(here, there)).toBeUndefined()
  expect(difference(here, other)).toMatch(
    /^its platform is mine \w{12}, and the one here mine \w{12}; expected the same/,
  )
  expect(difference(here, { ...here, seatrial: '9.0.0 x' })).toMatch(/^it runs seatrial 9\.0\.0 x, and this machine \d/)
})

test('a campaign is told where nothing of its platform would run', async () => {
  const platform = join(import.meta.dirname, '../../../platforms/seeded-bugs/no-fence.ts')
  const { untried } = await loadedFor(platform, { fleet: 'never' })
  expect(untried).toEqual([expect.stringContaining('nothing of "no-fence" runs here')])
})
