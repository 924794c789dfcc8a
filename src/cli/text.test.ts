import { gzipSync } from 'node:zlib'
import { describe, expect, test } from '@jest/globals'
import fc from 'fast-check'
import { textOf, TextUnreadable } from './text.ts'

const TEXT = '[Unit]\nDescription=Café “zur Post” – 東京 🚢\n'

const utf16 = (text: string, bigEndian = false): Buffer => {
  const bytes = Buffer.from(text, 'utf16le')
  return bigEndian ? bytes.swap16() : bytes
}
const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1')

function refusal(bytes: Uint8Array): string {
  try {
    return `read: ${textOf(bytes)}`
  } catch (error) {
    if (error instanceof TextUnreadable) return error.message
    throw error
  }
}

describe('a text', () => {
  test.each([
    ['in UTF-8', Buffer.from(TEXT)],
    ['in UTF-8, with a byte-order mark', Buffer.from(`\ufeff${TEXT}`)],
    ['in UTF-16, as Windows saves it', utf16(`\ufeff${TEXT}`)],
    ['in UTF-16, the other way round', utf16(`\ufeff${TEXT}`, true)],
  ])('%s is read', (_, bytes) => expect(textOf(bytes)).toBe(TEXT))

  test('may be empty, or a mark alone', () => {
    expect(textOf(Buffer.from(''))).toBe('')
    expect(textOf(Buffer.from('\ufeff'))).toBe('')
  })

  test('keeps its line ends, unless no line would end', () => {
    expect(textOf(Buffer.from('a\r\nb\rc\n'))).toBe('a\r\nb\rc\n')
    expect(textOf(Buffer.from('a\rb\r'))).toBe('a\nb\n')
  })

  test('is the same however it was saved', () =>
    fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), (drawn) => {
        const text = `# ${drawn.replaceAll('\0', '')}\n`
        for (const bytes of [Buffer.from(text), Buffer.from(`\ufeff${text}`), utf16(`\ufeff${text}`)]) {
          expect(textOf(bytes)).toBe(text)
        }
      }),
    ))
})

describe('what is not UTF-8 is refused, with its line and what it looks like', () => {
  test.each([
    ['Latin-1', latin1('[Unit]\nDescription=Caf\u00e9\n'), 'not UTF-8: line 2 looks like Latin-1'],
    ['Latin-1 in the last line', latin1('a\nb\nGr\u00f6\u00dfe'), 'not UTF-8: line 3 looks like Latin-1'],
    ['a Latin-1 line in UTF-8', Buffer.concat([Buffer.from('é\n'), latin1('\u00e9\n')]), /line 2 looks like Latin-1$/],
    ['Windows-1252', latin1('a\n\u0093so\u0094 \u0080 5\n'), 'not UTF-8: line 2 looks like Windows-1252'],
    ['a Cyrillic code page', latin1('\u00cf\u00f0\u00e8\u00e2\u00e5\u00f2\n'), /line 1 looks like an old code page$/],
    ['that of MS-DOS', latin1('caf\u0082\n'), /line 1 looks like an old code page$/],
    ['UTF-16 without a mark', utf16('[Service]\n'), /line 1 looks like UTF-16 without a byte-order mark$/],
    ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0]), 'saved as UTF-32, expected UTF-8'],
    ['half of UTF-16', utf16('\ufeffab').subarray(0, 5), 'marked as UTF-16, and is not: is the file whole?'],
    ['no text at all', Buffer.from([0x1e, 0x8b, 8, 0, 0, 0, 0xe9, 0xff]), /line 1 looks like no text$/],
    [
      'a file that was cut short',
      Buffer.from('a\né').subarray(0, 3),
      'line 2 ends in the middle of a character: is the file whole?',
    ],
  ])('%s', (_, bytes, says) => expect(refusal(bytes)).toMatch(says))
})

test.each([
  ['zip', latin1('PK\x03\x04\x14\0\0\0\n\xff')],
  ['gzip', gzipSync(TEXT)],
  ['tar', latin1(`${'run/'.padEnd(257, '\0')}ustar\0`)],
  ['tar', latin1(`${'run/'.padEnd(257, '\0')}ustar  \0`)],
  ['xz', latin1('\xfd7zXZ\0\0')],
  ['zstd', latin1('\x28\xb5\x2f\xfd\x04')],
  ['bzip2', latin1('BZh91AY&SY\xc1')],
  ['7z', latin1("7z\xbc\xaf'\x1c")],
])('an archive (%s) is told as one', (kind, bytes) =>
  expect(refusal(bytes)).toBe(`is an archive (${kind}): unpack it, and name what was in it`),
)

test.each(['PK is a name\n', 'BZh9\n', `${' '.repeat(257)}ustar is a format\n`])('%j is no archive', (text) =>
  expect(textOf(Buffer.from(text))).toBe(text),
)
