import { spawnSync } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterEach, beforeEach, describe, expect, jest, test } from '@jest/globals'
import { faultScheduleOf } from '../../containers/trial/codec.ts'
import { runTrial } from '../../containers/trial/conductor.ts'
import { shop } from '../../containers/trial/shop-fixture.ts'
import { replayCommand } from '../commands/replay.ts'
import { reportCommand } from '../commands/report.ts'
import { replayContainers } from '../commands/run-containers.ts'
import { UsageError } from '../exit.ts'
import { ContainerDirectory } from './directory.ts'
import { conclude } from './results.ts'
import { projectOf } from './services.ts'

let folder = ''
const at = (path: string): string => join(folder, path)
const read = (path: string): string => readFileSync(at(path), 'utf8')
const RESULT = 'shop/runs/1/result.json'

function change(fields: object): void {
  writeFileSync(at(RESULT), JSON.stringify({ ...(JSON.parse(read(RESULT)) as object), ...fields }))
}

/** Its workload has no commands: a replay that finds it says so, before anything starts. */
function project(name: string): void {
  mkdirSync(at(`${name}/test`), { recursive: true })
  writeFileSync(at(`${name}/compose.yaml`), 'services: { web: { image: w } }')
  writeFileSync(at(`${name}/test/of-${name}`), '', { mode: 0o755 })
}

beforeEach(async () => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'seatrial-stored-')))
  project('shop')
  const world = shop({})
  const steps = [{ at: '4.8s', do: 'cut', service: 'a', peer: 'b', for: '700ms' }]
  const schedule = faultScheduleOf({ seatrial: 'container-schedule', version: 1, steps })
  const trial = await world.clock.through(runTrial(schedule, { ...world, signal: new AbortController().signal }))
  const found = { trial, schedule, from: schedule, fingerprint: '', promise: '', run: 2, seen: 3, of: 4, runs: 5 }
  const hunt = {
    runs: 7,
    ms: 1,
    ended: 'found',
    faults: { cut: 7 },
    refused: {},
    checked: 6,
    unchecked: 0,
    goals: [],
  } as const
  const tried = { compose: ['compose.yaml'], workload: 'test', typedIn: at('shop') }
  using directory = new ContainerDirectory(at('shop/runs/1'))
  using _quiet = jest.spyOn(process.stdout, 'write').mockReturnValue(true)
  await conclude(
    trial,
    { ...tried, id: '1', startedAt: new Date(), json: true, hunt: { ...hunt, untried: {}, promises: [], found } },
    directory,
  )
})
afterEach(() => rmSync(folder, { recursive: true }))

describe('a report of a run on services', () => {
  const report = (format: string, out = 'shown') => reportCommand(at('shop/runs/1'), { format, out: at(out) })

  test.each([
    ['terminal', 'summary.txt'],
    ['html', 'report.html'],
    ['json', 'result.json'],
  ])('as %s is what the run wrote', async (format, file) => {
    await report(format)
    expect(read('shown')).toBe(read(`shop/runs/1/${file}`))
  })

  test('names the formats that it has not', () =>
    expect(report('junit')).rejects.toThrow(/has no format junit or markdown, expected one of terminal, json, html$/))

  test('is not written over the result', () =>
    expect(report('html', RESULT)).rejects.toThrow('what a run has recorded'))

  test('says where the result is damaged', async () => {
    change({ events: [{ kind: 'command.ended', at: 1, run: 1, command: 'x' }] })
    await expect(report('html')).rejects.toThrow(/result\.json: events\.0\.output: /)
  })
})

describe('a replay of it', () => {
  const main = fileURLToPath(new URL('../main.ts', import.meta.url))
  const env = { ...process.env, NODE_OPTIONS: '' }
  const replay = (from: string, run: string): string =>
    spawnSync(process.execPath, [main, 'replay', run], { cwd: at(from), encoding: 'utf8', env }).stderr

  test('finds its own files from anywhere, also where all has moved', () => {
    project('other')
    renameSync(at('shop'), at('moved'))
    expect(replay('other', '../moved/runs/1')).toContain('it has only of-shop')
  })

  test('takes those that are here where the run has moved alone, and else says where it looked', () => {
    mkdirSync(at('kept/runs'), { recursive: true })
    renameSync(at('shop/runs/1'), at('kept/runs/1'))
    expect(replay('shop', '../kept/runs/1')).toContain('it has only of-shop')
    expect(replay('.', 'kept/runs/1')).toContain(
      `ran with compose.yaml and test, and there is no ${at('kept/compose.yaml')}, nor ${at('compose.yaml')};`,
    )
  })

  test('that does not say where it was typed takes those that are here, or else goes by its command', () => {
    change({ typedIn: undefined, replay: 'npx seatrial replay runs/1' })
    project('other')
    expect(replay('other', '../shop/runs/1')).toContain('it has only of-other')
    expect(replay('shop/runs', '1')).toContain('it has only of-shop')
  })
})

describe('a replay that would be another run', () => {
  const shell = process.env
  let said = ''
  beforeEach(() => {
    said = ''
    process.env = { PATH: shell['PATH'] }
    jest.spyOn(process.stderr, 'write').mockImplementation((text) => Boolean((said += String(text))))
    change({ workload: 'a:/test' })
    writeFileSync(at('taken'), '')
    writeFileSync(
      at('shop/compose.yaml'),
      `services:
        a: { image: 'w:\${TAG:-1}', environment: [TOKEN, DEBUG=1, 'MODE=\${MODE:-}'] } # not $HOME
        b: { image: w }
        c: { image: w, profiles: [full] }`,
    )
  })
  afterEach(() => {
    process.env = shell
    jest.restoreAllMocks()
  })
  /** One that is not refused ends at its directory, before anything starts. */
  const replay = (options = {}) => replayContainers(at(RESULT), { out: at('taken/run'), ...options })
  const BEGINS = /taken.run: cannot be written/

  test('takes any file of the run for it', async () => {
    const schedule = at(RESULT.replace('result.json', 'schedule.json'))
    await expect(replayCommand(schedule, { world: 'sim' })).rejects.toThrow('--world')
  })

  test.each(['shop/runs/1', 'shop/runs/1/schedule.json', 'copied.json'])(
    'of %s without a result says so, and how the schedule is played',
    async (path) => {
      rmSync(at(RESULT))
      writeFileSync(at('copied.json'), read('shop/runs/1/schedule.json'))
      await expect(replayCommand(at(path), {})).rejects.toThrow(
        /no result.*: npx seatrial run --compose <file> --workload <folder> \S*(?:schedule|copied)\.json/,
      )
    },
  )

  test('is refused where it would leave a service out', async () => {
    await expect(replay()).rejects.toThrow(UsageError)
    await expect(replay()).rejects.toThrow(
      /the run had the service c, which would not be started now.*COMPOSE_PROFILES/,
    )
    process.env['COMPOSE_PROFILES'] = 'full'
    await expect(replay()).rejects.toThrow(BEGINS)
  })

  test('has the profiles of its run, whatever the shell says', async () => {
    change({ profiles: ['full'] })
    await expect(replay()).rejects.toThrow(BEGINS)
    expect(said).toBe('')
    process.env['COMPOSE_PROFILES'] = 'other'
    await expect(replay()).rejects.toThrow(BEGINS)
    expect(said).toContain('COMPOSE_PROFILES is passed over: a replay has the profiles of its run (full)')
  })

  test('knows the variables of the shell that made a difference, by their names alone', async () => {
    Object.assign(process.env, { COMPOSE_PROFILES: 'full', TAG: '2', TOKEN: 'secret', DEBUG: '0', HOME: '/h' })
    const { shell: kept } = await projectOf({ compose: [at('shop/compose.yaml')], workload: 'a:/test' })
    expect(kept).toEqual({ profiles: ['full'], variables: ['TAG', 'TOKEN'] })
    change(kept)
    process.env = { TOKEN: 'another', MODE: 'fast' }
    await expect(replay()).rejects.toThrow(BEGINS)
    expect(said).toMatch(/set in the shell of the run, and not in this one: TAG\n/)
    expect(said).toMatch(/set in this shell, and not taken from that of the run: MODE\n/)
    expect(said).toMatch(/may have had other values, which are not kept: TOKEN\n/)
  })

  test('takes no other world and no platform', async () => {
    change({ profiles: ['full'] })
    await expect(replay({ world: 'sim' })).rejects.toThrow(/^--world with a run of --compose: .* as they are$/)
    await expect(replay({ platform: 'nope.ts' })).rejects.toThrow(/^--platform with a run of --compose: /)
    await expect(replay({ world: 'docker' })).rejects.toThrow(BEGINS)
  })

  const SCHEDULE = 'shop/runs/1/schedule.json'
  const edit = () => writeFileSync(at(SCHEDULE), read(SCHEDULE).replace('700ms', '900ms'))

  test('says that an edit of the schedule is not played, and how it is', async () => {
    change({ profiles: ['full'] })
    writeFileSync(at(SCHEDULE), JSON.stringify(JSON.parse(read(SCHEDULE))))
    await expect(replay()).rejects.toThrow(BEGINS)
    expect(said).toBe('')
    edit()
    await expect(replay()).rejects.toThrow(BEGINS)
    expect(said).toMatch(
      /schedule\.json: differs .* COMPOSE_PROFILES=full npx seatrial run --compose compose\.yaml --workload a:\/test runs.1.schedule\.json/,
    )
  })

  test.each([
    ['700ms', true],
    ['900ms', false],
  ])('and a run of %s that is written there keeps the edit, unless it plays it', (lasts, isKept) => {
    edit()
    const played = faultScheduleOf(JSON.parse(read(SCHEDULE).replace('900ms', lasts)))
    using _directory = new ContainerDirectory(at('shop/runs/1'), played)
    expect(existsSync(at('shop/runs/1/schedule.edited.json'))).toBe(isKept)
    expect(said.includes('schedule.edited.json')).toBe(isKept)
  })
})
