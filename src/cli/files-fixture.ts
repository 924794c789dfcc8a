// Files for a command to read, and what it says in this process.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { afterAll, jest } from '@jest/globals'

/** A folder that goes when the tests of the file are over. `saved` returns the path of what it has written there. */
export function folderForTests(about: string) {
  const folder = mkdtempSync(join(tmpdir(), `seatrial-${about}-`))
  afterAll(() => rmSync(folder, { recursive: true }))
  const saved = (name: string, text: string): string => {
    const path = join(folder, name)
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text)
    return path
  }
  return { folder, saved }
}

export async function heardOn<T>(stream: NodeJS.WriteStream, act: () => T | Promise<T>) {
  using write = jest.spyOn(stream, 'write').mockReturnValue(true)
  const exit = await act()
  return { exit, says: stripVTControlCharacters(write.mock.calls.map(([text]) => String(text)).join('')) }
}
