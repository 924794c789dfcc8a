// Files that were cut short, as by a full disk, a lost connection or a kill: at any byte they are read as what is whole of
// them, or refused in one line that says which file, and where.

import { mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, jest, test } from '@jest/globals'
import fc from 'fast-check'
import { formatHistory, formatLine } from '../history/codec.ts'
import { QUICK_FLEET, QUICK_UPDATES } from '../machine/tuning.ts'
import { formatResult } from '../reporting/result-codec.ts'
import { violatedSample } from '../reporting/sample-result.ts'
import { formatSchedule } from '../schedule/codec.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { UsageError } from './exit.ts'
import { readHistory, readPartialHistory, readResult, readSchedule } from './files.ts'
import { inRun, startsAs } from './run-files.ts'
import { LONGEST_TEXT } from './read-bytes.ts'
import { LONGEST_HISTORY } from './read-text.ts'
import { headerOf } from './run-directory.ts'

let folder: string
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'seatrial-files-'))
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const base = violatedSample()
const result = { ...base, schedule: { ...base.schedule, name: 'Café 東京 🚢' } }
const { schedule, events } = result

/** What comes of the first so many bytes of a file. */
async function cut<T>(name: string, text: Buffer, length: number, read: (file: string) => Promise<T>) {
  const file = join(folder, name)
  writeFileSync(file, text.subarray(0, length))
  try {
    return { read: await read(file) }
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    return { refused: error.message.replace(folder, '') }
  }
}

const cuts = (text: Buffer, holds: (length: number) => Promise<void>) =>
  fc.assert(
    fc.asyncProperty(fc.nat(text.length - 1), (length) => holds(length)),
    { seed: 1, numRuns: 60 },
  )

describe('a file that was cut short', () => {
  test.each<[string, string, (file: string) => Promise<unknown>]>([
    ['schedule.json', formatSchedule(schedule), readSchedule],
    ['result.json', formatResult(result), readResult],
    ['history.jsonl', formatHistory({ header: headerOf(result), events }), readHistory],
  ])('%s is refused, with its line, or lacks no more than its last line end', async (name, whole, read) => {
    const text = Buffer.from(whole)
    const wanted = await cut(name, text, text.length, read)
    expect(wanted).toHaveProperty('read')
    await cuts(text, async (length) => {
      const came = await cut(name, text, length, read)
      if (length === text.length - 1) expect(came).toEqual(wanted)
      else expect(came).toEqual({ refused: expect.stringMatching(new RegExp(`^/${name}: .*\\bline \\d+\\b[^\\n]*$`)) })
    })
  })

  test('is read as far as it is whole where a run was killed', async () => {
    const text = Buffer.from(formatHistory({ header: headerOf(result), events }))
    const header = text.indexOf('\n')
    await cuts(text, async (length) => {
      const came = await cut('history.jsonl', text, length, readPartialHistory)
      const lines =
        text
          .subarray(header + 1, length)
          .toString('latin1')
          .split('\n').length - 1
      if (length < header) expect(came).toHaveProperty('refused')
      else expect(came).toMatchObject({ read: { schedule } })
      const read = came.read?.events ?? []
      expect(read).toEqual(events.slice(0, read.length))
      expect(read.length).toBeGreaterThanOrEqual(Math.min(events.length, length < header ? 0 : lines))
    })
  })

  test.each<[string, string, Schedule['steps'][number]]>([
    [
      'web.service',
      '[Unit]\nDescription=Café\n\n[Service]\nExecStart=/usr/bin/app \\\n  --port 80\n\n[X-Fleet]\nGlobal=true\n',
      { when: { at: 0 }, do: 'submit-unit', machine: 'm0', unit: 'web.service', file: '@web.service' },
    ],
    [
      'update.conf',
      '# Grüße\nGROUP=beta\nREBOOT_STRATEGY="etcd-lock"\n',
      { when: { at: 0 }, do: 'configure', machine: 'm0', text: '@update.conf' },
    ],
  ])('%s is what it says now, or refused', async (name, whole, step) => {
    const machines = schedule.topology.machines.map((spec) => ({ ...spec, channel: 'alpha', fleet: { metadata: {} } }))
    const tuning = { ...QUICK_UPDATES, fleet: QUICK_FLEET }
    const naming = { ...schedule, topology: { machines }, tuning, steps: [step] }
    const outer = join(folder, 'naming.json')
    writeFileSync(outer, formatSchedule({ ...naming, expect: undefined }))
    const text = Buffer.from(whole)
    await cuts(text, async (length) => {
      const came = await cut(name, text, length, () => readSchedule(outer))
      const said = text.subarray(0, length).toString()
      const [read] = came.read?.steps ?? []
      if (read) expect([said]).toContainEqual('text' in read ? read.text : 'file' in read ? read.file : undefined)
      else expect(came.refused).toMatch(new RegExp(`steps\\[0\\].*/${name}: .*line \\d+[^\\n]*$`))
    })
  })
})

test('a file that is too long is refused before it is read', async () => {
  const file = join(folder, 'long')
  writeFileSync(file, '')
  truncateSync(file, LONGEST_TEXT + 1) // takes no room on the disk
  await expect(readSchedule(file)).rejects.toThrow(/long: 501 MB long, expected at most 500 MB$/)
  truncateSync(file, LONGEST_HISTORY + 1)
  await expect(readHistory(file)).rejects.toHaveProperty('message', `${file}: 1,001 MB long, expected at most 1,000 MB`)
})

describe('what a power cut or an editor has left', () => {
  const history = formatHistory({ header: headerOf(result), events })
  const put = (name: string, text: string | Buffer): string => {
    writeFileSync(join(folder, name), text)
    return join(folder, name)
  }

  test('a long history that ends in zeros is read as far as it is whole', async () => {
    const [header, line] = [formatLine(headerOf(result)), formatLine(events[0]!)]
    const file = put('zeros.jsonl', header + line.repeat(2_000) + '\0'.repeat(100))
    expect((await readPartialHistory(file)).events).toHaveLength(2_000)
  })

  test('a history is known for one in UTF-16 too', () => {
    expect(startsAs(put('wide.jsonl', Buffer.from(`\uFEFF${history}`, 'utf16le')), 'history')).toBe(true)
  })

  test('a field that is there twice is named, since the first is dropped', async () => {
    const text = formatSchedule(schedule).replace(/\n}\n$/, ',\n"steps": []\n}\n')
    using said = jest.spyOn(process.stderr, 'write').mockReturnValue(true)
    await readSchedule(put('twice.json', text))
    expect(said.mock.calls.join('')).toMatch(/twice\.json: line \d+: "steps" is there twice/)
  })

  test('a path that cannot be reached is refused in a line', async () => {
    symlinkSync('loop.json', join(folder, 'loop.json'))
    await expect(readResult(join(folder, 'loop.json'))).rejects.toThrow(/loop\.json: its links lead round in circles$/)
  })

  test('each file of a run stands for the run, and no other file does', () => {
    const [own, report, other] = [put('history.jsonl', history), put('report.html', ''), put('notes.txt', '')]
    expect([report, own, folder, other].map((path) => inRun(path, 'history.jsonl'))).toEqual([own, own, own, other])
  })
})
