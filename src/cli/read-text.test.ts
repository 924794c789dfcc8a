import { execFileSync, spawn } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from '@jest/globals'
import { bytesOf } from './read-bytes.ts'
import { linesOf, readText } from './read-text.ts'

const folder = mkdtempSync(join(tmpdir(), 'seatrial-read-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** A pipe that gives these bytes, once. */
function pipeOf(bytes: Buffer): string {
  const own = mkdtempSync(join(folder, 'pipe-'))
  writeFileSync(join(own, 'bytes'), bytes)
  execFileSync('mkfifo', ['pipe'], { cwd: own })
  spawn('sh', ['-c', 'exec cat bytes > pipe'], { cwd: own, stdio: 'ignore', timeout: 60_000 })
  return join(own, 'pipe')
}

/** Longer than what is read at a time, and so is one of them. */
const lines = [...Array.from({ length: 20_000 }, (_, index) => `Süd ${index}`), 'ö'.repeat(200_000), 'end']
const text = lines.join('\n')

describe('a pipe', () => {
  test.each([
    ['UTF-8', Buffer.from(text)],
    ['UTF-16', Buffer.from(`\ufeff${text}`, 'utf16le')],
  ])('of %s is read whole, in one piece and line by line', (_, bytes) => {
    expect(readText(pipeOf(bytes))).toBe(text)
    expect([...linesOf(pipeOf(bytes))]).toEqual(lines)
  })

  test('that turns into Latin-1 is refused, and not read on from there', () => {
    const pipe = pipeOf(Buffer.concat([Buffer.from(`${text}\n`), Buffer.from('Süd\nmore\n', 'latin1')]))
    expect(() => [...linesOf(pipe)]).toThrow(/pipe: not UTF-8: line 20001, or one after it$/)
  })
})

test('what has no end is refused at the limit', () => {
  expect(() => bytesOf('/dev/zero', 2_000_000)).toThrow('more than 2 MB long, expected at most 2 MB')
})
