import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals'
import { formats } from '../reporting/formats/index.ts'
import { parseResult } from '../reporting/result-codec.ts'
import { passingSample } from '../reporting/sample-result.ts'
import { parseSchedule } from '../schedule/codec.ts'
import { ContainerDirectory } from './containers/directory.ts'
import { UsageError } from './exit.ts'
import { headerOf, openDirectory } from './run-directory.ts'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'seatrial-directory-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const result = passingSample()
const about = { startedAt: new Date(0), world: 'sim', called: 'sample' } as const
const open = (path = folder) => openDirectory(path, about)
const at = (name: string) => join(folder, name)

describe('the directory of a run', () => {
  test('is made for it, and has all that it left', async () => {
    using directory = open(at('new/one'))
    const { lost } = await directory.write(result)
    expect(lost.size).toBe(0)
    const known = [
      'history.jsonl',
      'junit.xml',
      'report.html',
      'report.md',
      'result.json',
      'schedule.json',
      'summary.txt',
    ]
    const files = new Set(['.seatrial', ...known, ...formats.map(({ fileName }) => fileName)])
    expect(readdirSync(at('new/one')).toSorted()).toEqual([...files].toSorted())
  })

  test('has a find as it was drawn, also in its result', async () => {
    using directory = open()
    const drawn = { ...result.schedule, seed: 77 }
    await directory.write({ ...result, origin: { seed: 1, run: 1, drawn } })
    expect(parseSchedule(readFileSync(at('drawn.json'), 'utf8'))).toEqual(drawn)
    expect(parseResult(readFileSync(at('result.json'), 'utf8')).origin?.drawn).toEqual(drawn)
  })

  test('has nothing of an earlier run from the moment that the next begins, and keeps what is no run’s', async () => {
    {
      using directory = open()
      await directory.write(result)
    }
    writeFileSync(at('notes.txt'), 'mine')
    using directory = open()
    expect(readdirSync(folder).toSorted()).toEqual(['.seatrial', 'notes.txt'])
    directory.begin(headerOf(result))
    for (const event of result.events.slice(0, 2)) directory.add(event)
    expect(readFileSync(at('history.jsonl'), 'utf8').trimEnd().split('\n')).toHaveLength(3)
    expect(existsSync(at('result.json'))).toBe(false)
  })

  test('has nothing of an earlier run of another kind either', async () => {
    {
      using directory = open()
      await directory.write(result)
    }
    writeFileSync(at('services.log'), 'mine')
    open()[Symbol.dispose]()
    expect(readdirSync(folder).toSorted()).toEqual(['.seatrial', 'services.log'])
    {
      using directory = open()
      await directory.write(result)
    }
    using _next = new ContainerDirectory(folder)
    expect(readdirSync(folder)).toEqual(['.seatrial'])
  })

  test('is known as a run’s where an earlier version wrote it', () => {
    writeFileSync(at('history.jsonl'), '{"seatrial":"history","version":1}\n')
    writeFileSync(at('report.md'), 'of that run')
    using _directory = open()
    expect(readdirSync(folder)).toEqual(['.seatrial'])
  })

  test('is refused where a file would be lost that no run wrote', () => {
    writeFileSync(at('report.md'), 'mine')
    expect(() => open()).toThrow(
      new UsageError(`${at('report.md')}: is there, and no run wrote it; expected another folder`),
    )
    expect(readdirSync(folder)).toEqual(['report.md'])
  })

  test('is refused where there can be none', () => {
    writeFileSync(at('file'), '')
    expect(() => open(at('file/below'))).toThrow(/below: cannot be written \(part of its path is no folder\)$/)
    expect(() => open(at('file'))).toThrow(/file: cannot be written \(a file of that name is in the way\)$/)
  })

  test('has one writer at a time', () => {
    {
      using _first = open()
      expect(() => open()).toThrow(new UsageError(`${folder}: another run writes there, expected another folder`))
    }
    using _next = open()
  })

  test('is free again when its writer was killed', async () => {
    const lock = JSON.stringify(new URL('./run-lock.ts', import.meta.url))
    const program = `const { lockFile } = await import(${lock})
      globalThis.held = lockFile(${JSON.stringify(at('.seatrial'))})
      setInterval(() => {}, 1000)
      console.log('held')`
    const writer = spawn(process.execPath, ['--input-type=module', '--eval', program], {
      env: { ...process.env, NODE_OPTIONS: '' },
      stdio: ['ignore', 'pipe', 'inherit'],
      timeout: 60_000,
      killSignal: 'SIGKILL',
    })
    await once(writer.stdout, 'data')
    expect(() => open()).toThrow(/another run writes there/)
    const ended = once(writer, 'exit')
    writer.kill('SIGKILL')
    await ended
    using _directory = open()
  })

  test('has all that could be written, and says what could not', async () => {
    using directory = open()
    mkdirSync(at('result.json'))
    const { lost } = await directory.write(result)
    expect([...lost.keys()]).toEqual(['result.json'])
    expect(readdirSync(folder).filter((name) => name.endsWith('.partial'))).toEqual([])
    expect(existsSync(at('report.html'))).toBe(true)
  })
})
