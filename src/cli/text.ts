// Text as people save it, read in one place. A byte-order mark says what a file is; without one it has to be UTF-8, and
// what is not is refused: whoever guesses a code page changes somebody's text without a word.

/** The bytes are no text that can be read without a guess. The message is one line: where, and what it looks like. */
export class TextUnreadable extends Error {
  readonly code = 'TEXT_UNREADABLE'
}

interface Encoding {
  readonly mark: readonly number[]
  readonly name: string
  readonly label: string
}

const MARKED: readonly Encoding[] = [
  { mark: [0xef, 0xbb, 0xbf], name: 'UTF-8', label: 'utf-8' },
  { mark: [0xff, 0xfe], name: 'UTF-16', label: 'utf-16le' },
  { mark: [0xfe, 0xff], name: 'UTF-16', label: 'utf-16be' },
]

/**
 * The text of a file, without its byte-order mark. Line ends are as they are in the file, unless all of them are single
 * carriage returns, as old Macs wrote them.
 * @throws TextUnreadable
 */
export function textOf(bytes: Uint8Array): string {
  if (begins(bytes, [0xff, 0xfe, 0, 0]) || begins(bytes, [0, 0, 0xfe, 0xff])) {
    throw new TextUnreadable('saved as UTF-32, expected UTF-8')
  }
  const archive = archiveOf(bytes)
  if (archive !== undefined) throw new TextUnreadable(`is an archive (${archive}): unpack it, and name what was in it`)
  const marked = MARKED.find(({ mark }) => begins(bytes, mark))
  const text = marked === undefined ? unmarked(bytes) : decoded(bytes.subarray(marked.mark.length), marked)
  return text.includes('\n') ? text : text.replaceAll('\r', '\n')
}

const begins = (bytes: Uint8Array, mark: readonly number[]): boolean => mark.every((byte, at) => bytes[at] === byte)

/** How archives begin, in hexadecimal. A tar has the name of its first file before its mark. */
const ARCHIVES = Object.entries({
  zip: /^504b(?:0304|0506)/,
  gzip: /^1f8b/,
  xz: /^fd377a585a00/,
  zstd: /^28b52ffd/,
  bzip2: /^425a683.314159265359/,
  '7z': /^377abcaf271c/,
  tar: /^.{514}7573746172(?:00|202000)/,
})

function archiveOf(bytes: Uint8Array): string | undefined {
  const start = Buffer.from(bytes.subarray(0, LOOKED_AT)).toString('hex')
  return ARCHIVES.find(([, mark]) => mark.test(start))?.[0]
}

function decoded(bytes: Uint8Array, { label, name }: Pick<Encoding, 'label' | 'name'>): string {
  try {
    return new TextDecoder(label, { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch (cause) {
    if (label === 'utf-8') throw new TextUnreadable(foreign(bytes), { cause })
    throw new TextUnreadable(`marked as ${name}, and is not: is the file whole?`, { cause })
  }
}

function unmarked(bytes: Uint8Array): string {
  // Letters of most languages and all signs of a configuration have a zero beside them in UTF-16.
  const [even, odd] = zeros(bytes.subarray(0, LOOKED_AT))
  if (Math.max(even, odd) > Math.min(bytes.length, LOOKED_AT) / 5 && Math.min(even, odd) === 0) {
    throw new TextUnreadable('not UTF-8: line 1 looks like UTF-16 without a byte-order mark')
  }
  return decoded(bytes, { label: 'utf-8', name: 'UTF-8' })
}

const LOOKED_AT = 1_000

/** How many bytes at even and at odd places are zero. */
function zeros(bytes: Uint8Array): readonly [number, number] {
  const count: [number, number] = [0, 0]
  for (const [at, byte] of bytes.entries()) if (byte === 0) count[at % 2 === 0 ? 0 : 1]++
  return count
}

/** Says which line is the first that is not UTF-8, and what it looks like. */
function foreign(bytes: Uint8Array): string {
  for (let start = 0, number = 1; start < bytes.length; number++) {
    const newline = bytes.indexOf(0x0a, start)
    const end = newline === -1 ? bytes.length : newline
    const line = bytes.subarray(start, end)
    if (!isUtf8(line)) {
      const cut = newline === -1 && isUtf8(line, true)
      return cut
        ? `line ${number} ends in the middle of a character: is the file whole?`
        : `not UTF-8: line ${number} looks like ${looksLike(line)}`
    }
    start = end + 1
  }
  return 'not UTF-8'
}

/** @param open the end may be missing */
function isUtf8(bytes: Uint8Array, open = false): boolean {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes, { stream: open })
    return true
  } catch {
    return false
  }
}

/** What Windows-1252 has where Latin-1 has control characters, as far as people type it: €, …, quotes, •, dashes, ™, Š, Œ, Ž, Ÿ. */
const TYPOGRAPHY: ReadonlySet<number> = new Set([
  ...[0x80, 0x85, 0x8a, 0x8c, 0x8e, 0x91, 0x92, 0x93, 0x94, 0x95, 0x96, 0x97, 0x99, 0x9a, 0x9c, 0x9e, 0x9f],
])

/** Latin letters stand alone or in twos among ASCII: a run of more is a word of another script. */
const MOST_TOGETHER = 3

function looksLike(line: Uint8Array): string {
  if (line.some((byte) => byte < 0x09 || (byte > 0x0d && byte < 0x20 && byte !== 0x1b))) return 'no text'
  let together = 0
  let most = 0
  for (const byte of line) {
    together = byte >= 0x80 ? together + 1 : 0
    most = Math.max(most, together)
  }
  const controls = line.filter((byte) => byte >= 0x80 && byte < 0xa0)
  if (most > MOST_TOGETHER || controls.some((byte) => !TYPOGRAPHY.has(byte))) return 'an old code page'
  return controls.length > 0 ? 'Windows-1252' : 'Latin-1'
}
