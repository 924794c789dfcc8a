import { describe, expect, test } from '@jest/globals'
import { type Catalogue, FRESH, packageOf } from './catalogue.ts'
import { done, release } from './decision-fixture.ts'
import type { Package } from './package.ts'
import { publish } from './release.ts'

const hash = (letter: string): string => `${letter.repeat(43)}=`
const AZURE = { name: 'oem-azure.gz', size: 5, sha256: hash('B') }
const GCE = { name: 'oem-gce.gz', size: 6 }

const again = (catalogue: Catalogue, more: Partial<Package>) => publish(catalogue, 'alpha', release('2.0.0', more))

describe('a release that is published again', () => {
  const first = done(again(FRESH, { packages: [AZURE] }))

  test('keeps the packages that it had, and their bytes', () => {
    const both = done(again(first, { packages: [GCE] }))
    expect(packageOf(both, '2.0.0')?.packages).toEqual([AZURE, GCE])
    expect(again(both, { packages: [{ ...AZURE, sha256: hash('C') }] })).toMatchObject({ status: 409 })
    for (const packages of [[], [AZURE], [GCE, AZURE]]) expect(again(both, { packages })).toEqual({ kind: 'already' })
  })

  test('keeps a hash that is left out, and learns one that is new', () => {
    const sha1 = `${'D'.repeat(27)}=`
    const learnt = done(again(first, { packages: [{ name: AZURE.name, size: AZURE.size, sha1 }] }))
    expect(packageOf(learnt, '2.0.0')?.packages).toEqual([{ ...AZURE, sha1 }])
  })

  test.each<[string, Partial<Package>]>([
    ['twice', { name: AZURE.name }],
    ['at most 100', { packages: Array.from({ length: 100 }, (_, i) => ({ name: `${i}.gz`, size: 1 })) }],
  ])('is refused where the catalogue could not be read with the whole of it: %s', (says, more) =>
    expect(again(first, more)).toEqual({ kind: 'refused', status: 409, why: expect.stringContaining(says) }),
  )
})
