// Folders of unit files, and schedules that name them, as they lie on disk.

import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, jest, test } from '@jest/globals'
import { formatSchedule } from '../schedule/codec.ts'
import { QUICK, QUICK_FLEET, QUICK_UPDATES } from '../machine/tuning.ts'
import type { Step } from '../schedule/schedule.ts'
import { UsageError } from './exit.ts'
import { readSchedule, readSetting } from './files.ts'
import { readUnits } from './units-folder.ts'

const APP = '[Service]\nExecStart=/usr/bin/app\n'
let folder = ''
let warned = ''

async function put(files: Readonly<Record<string, string | Buffer>>): Promise<void> {
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true })
    await writeFile(join(folder, path), content)
  }
}

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'units-'))
  warned = ''
  jest.spyOn(process.stderr, 'write').mockImplementation((text) => {
    warned += String(text)
    return true
  })
})

afterEach(async () => {
  jest.restoreAllMocks()
  await rm(folder, { recursive: true })
})

describe('a folder of units', () => {
  test('is warned of where its units wait for each other', async () => {
    await put({ 'job.timer': '[Unit]\nAfter=job.service\n[Timer]\nOnActiveSec=1\n', 'job.service': APP })
    expect(readUnits(folder)).toHaveLength(2)
    expect(warned).toContain('job.service waits for job.timer waits for job.service')
  })

  test('leaves out the template of a socket that accepts connections, whose instances nobody else is to start', async () => {
    const socket = (accept: string): string => `[Socket]\nListenStream=7\nAccept=${accept}\n`
    await put({ 'echo.socket': socket('Yes'), 'echo@.service': APP, 'web.socket': socket('no'), 'web@.service': APP })
    expect(readUnits(folder).map(({ name }) => name)).toEqual(['echo.socket', 'web.socket', 'web@.service'])
    expect(warned).toMatch(/echo@.service: echo.socket is to start it for each connection/)
  })

  test('is read with its sub-folders, and every file that is left out is named with the reason', async () => {
    await put({
      'web@.service': `\ufeff${APP}`,
      'data/db.service': APP.replaceAll('\n', '\r\n'),
      'data/broken.service': '[Service]\nExecStart\n',
      'data/cafe.service': Buffer.from('[Unit]\nDescription=Caf\u00e9\n', 'latin1'),
      'old/db.service': '[Service]\nExecStart=/usr/bin/old\n',
      'old/web@.service': APP,
      'both.service': '[X-Fleet]\nGlobal=true\nMachineOf=a.service\n',
      'README.md': 'units',
      '.git/index.service': 'none',
    })
    expect(readUnits(folder)).toEqual([
      { name: 'db.service', text: APP.replaceAll('\n', '\r\n') },
      { name: 'web@.service', text: APP },
    ])
    const lines = warned.replaceAll(folder, '').trim().split('\n')
    expect(lines).toEqual([
      expect.stringMatching(/both\.service: Global cannot be used with Peers$/),
      expect.stringMatching(/data\/broken\.service: unexpected newline .*: line 2$/),
      expect.stringMatching(/data\/cafe\.service: not UTF-8: line 2 looks like Latin-1$/),
      expect.stringMatching(/old\/db\.service: .*data\/db\.service has the same name, and another text$/),
      expect.stringMatching(/: README\.md, /),
    ])
  })

  test('says what of a unit fleet passes over', async () => {
    await put({
      'a.service': `${APP}[X-Fleet]\nConflict=b.service\nMachineMetadata=role:db\n`,
      'a.service.d/10-more.conf': APP,
      'b.service': `${APP}[X-fleet]\nGlobal=true\n`,
    })
    expect(readUnits(folder)).toHaveLength(2)
    expect(warned.trim().split('\n')).toEqual(
      ['"Conflict"', 'role:db requires nothing', 'b.service: [X-fleet]', '10-more.conf: fleet takes no drop-ins'].map(
        (text) => expect.stringContaining(text),
      ),
    )
  })

  test('may be a single file', async () => {
    await put({ 'db.service': APP })
    expect(readUnits(join(folder, 'db.service'))).toEqual([{ name: 'db.service', text: APP }])
  })

  test('without a valid one is refused', async () => {
    expect(() => readUnits(folder)).toThrow(/is empty, expected/)
    expect(() => readUnits(join(folder, 'none'))).toThrow(/none: there is no such folder$/)
    await put({ 'a.txt': '' })
    expect(() => readUnits(folder)).toThrow(UsageError)
  })
})

describe('a schedule that names files', () => {
  const machine = 'm0'
  async function scheduled(step: Step): Promise<string> {
    const fleet = { metadata: {} }
    const spec = { id: machine, roles: ['etcd'], group: '', strategy: 'off', channel: 'alpha', fleet } as const
    const tuning = { ...QUICK, ...QUICK_UPDATES, fleet: QUICK_FLEET }
    const about = { seatrial: 'schedule', version: 1, seed: 1 } as const
    await put({ 's.json': formatSchedule({ ...about, topology: { machines: [spec] }, tuning, steps: [step] }) })
    return join(folder, 's.json')
  }
  const start = (unit: string, file: string): Step => ({ when: { at: 0 }, do: 'start-unit', machine, unit, file })

  test.each([
    ['a file', 'web@1.service', '@units/web@.service'],
    ['a folder, for an instance of a template', 'web@1.service', '@units'],
    ['a folder, for a unit of its own', 'web@2.service', '@units/'],
  ])('%s, has its text', async (_, unit, file) => {
    const own = APP.replace('app', 'other')
    await put({ 'units/web@.service': APP, 'units/web@2.service': own })
    const [step] = (await readSchedule(await scheduled(start(unit, file)))).steps
    expect(step).toEqual(start(unit, unit === 'web@2.service' ? own : APP))
  })

  test('also that of an update.conf, with its line ends', async () => {
    await put({ 'update.conf': 'GROUP=beta\r\n' })
    const configure = (text: string): Step => ({ when: { at: 0 }, do: 'configure', machine, text })
    expect((await readSchedule(await scheduled(configure('@update.conf')))).steps).toEqual([
      configure('GROUP=beta\r\n'),
    ])
  })

  test('is refused with the place where one is not there or is wrong, unless only its cluster is wanted', async () => {
    const path = await scheduled(start('a.service', '@a.service'))
    await expect(readSchedule(path)).rejects.toThrow(/s\.json: steps\[0\]\.file: .*a\.service: there is no such file$/)
    await put({ 'a.service': '[Service\n' })
    await expect(readSchedule(path)).rejects.toThrow(
      /s\.json: steps\[0\]\.file: .*a\.service: .*end of section: line 1$/,
    )
    expect((await readSetting(path)).topology.machines).toHaveLength(1)
  })
})
