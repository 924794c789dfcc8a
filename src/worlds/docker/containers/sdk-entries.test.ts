import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { readSdkLines } from '../../../containers/workload/sdk-output.ts'
import { SdkEntries } from './sdk-entries.ts'

const entry = (message: string, indent = 0): string =>
  JSON.stringify(
    { antithesis_assert: { assert_type: 'always', message, condition: false, details: { antithesis_run: 7 } } },
    undefined,
    indent,
  )

const messagesIn = (entries: readonly string[]) =>
  entries.flatMap((one) => readSdkLines([one], 0)).map((said) => said.kind === 'assertion' && said.assertion.message)

test('each assertion is told once, however it is written and whenever the file is looked at', () => {
  const written = fc.record({
    indent: fc.constantFrom(0, 2),
    before: fc.constantFrom('', '', '\uFEFF', '\0\0', '{"antithesis_assert":{"assert_ty'),
    after: fc.constantFrom('\n', '\r\n', '', '\nno JSON\n'),
  })
  fc.assert(
    fc.property(fc.array(written), fc.array(fc.nat(600)), (all, looks) => {
      const file = Buffer.from(
        all.map(({ indent, before, after }, n) => before + entry(`Süd ${n}`, indent) + after).join(''),
      )
      const entries = new SdkEntries()
      const sizes = [...looks.toSorted((a, b) => a - b), file.length, file.length]
      const told = sizes.flatMap((size) => entries.news(file.subarray(0, size)))
      expect(messagesIn(told)).toEqual(all.map((_, n) => `Süd ${n}`))
    }),
  )
})

test.each(['b', 'as long as it', 'much longer than the one before'])(
  'a file that is begun anew is read anew: %s',
  (next) => {
    const entries = new SdkEntries()
    entries.news(Buffer.from(`${entry('the first one')}\n`))
    expect(messagesIn(entries.news(Buffer.from(`${entry(next)}\n`)))).toEqual([next])
  },
)
