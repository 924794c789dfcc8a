// Hunts on the reference for hours, one hunt on each core: every combination of a hunt's options in turn, each with new seeds.
// What was hunted is in reports/soak/state.json, and the next soak goes on from there. A signal stops it, and it may be killed.
//
//   npm run soak -- --hours 8           or --core-hours 8, for all cores together
//   npm run soak -- --cores 1 --slice 60        one hunt at a time, of a minute each
import { execFileSync, spawn } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { parseResult } from '../src/reporting/result-codec.ts'
import { costIn, COUNTED } from './process-cost.ts'
import { type Ended, finds, heldFor, nextTurn, table, type Turn, withTurn } from './soak-plan.ts'

const root = join(import.meta.dirname, '..')
const folder = join('reports', 'soak')
const stateFile = join(root, folder, 'state.json')

const { values } = parseArgs({
  options: {
    hours: { type: 'string' },
    'core-hours': { type: 'string' },
    cores: { type: 'string', default: String(availableParallelism()) },
    slice: { type: 'string', default: '120' },
  },
})

function above0(name: string, text: string): number {
  const value = Number(text)
  if (value > 0 && Number.isFinite(value)) return value
  console.error(`--${name} ${text}: expected a number above 0`)
  process.exit(2)
}

const cores = Math.ceil(above0('cores', values.cores))
const sliceSeconds = above0('slice', values.slice)
const coreHours = values['core-hours']
const hours = coreHours === undefined ? above0('hours', values.hours ?? '1') : above0('core-hours', coreHours) / cores
const until = Date.now() + hours * 3_600_000

const ASIDE = ['cli', 'containers', 'planning', 'reporting', 'testing', 'worlds/docker']

const git = (...args: readonly string[]): string => execFileSync('git', args, { cwd: root, encoding: 'utf8' }).trim()
/** What is drawn, simulated and judged: a change of anything else takes nothing from the hours before it. */
const ON_TRIAL = ['--', 'src', 'package-lock.json', ':!*.test.ts', ...ASIDE.map((room) => `:!src/${room}`)]
const isChanged = git('status', '--porcelain', ...ON_TRIAL) !== ''
const commit = `${git('log', '-1', '--format=%h', ...ON_TRIAL)}${isChanged ? ' and changes' : ''}`

/** Of a soak that goes on from none: in a new checkout it would look at the same schedules as every soak before it. */
const firstSeed = randomInt(2 ** 30)

let turns = existsSync(stateFile) ? (JSON.parse(readFileSync(stateFile, 'utf8')) as readonly Turn[]) : []
const before = new Set(turns.filter(({ ended }) => ended).map(({ seed }) => seed))
const underWay = new Set<number>()
const stopped = new AbortController()

/** Whole or not at all: a soak may be killed while it writes. */
function keep(turn: Turn): void {
  turns = withTurn(turns, turn)
  mkdirSync(join(root, folder), { recursive: true })
  writeFileSync(`${stateFile}.new`, `${JSON.stringify(turns, undefined, 1)}\n`)
  renameSync(`${stateFile}.new`, stateFile)
}

/** What killed soaks left behind: all but the runs of finds. */
function tidy(): void {
  const kept = new Set(finds(turns).map(({ ended }) => ended?.directory))
  if (!existsSync(join(root, folder))) return
  for (const name of readdirSync(join(root, folder))) {
    const path = join(folder, name)
    if (name.startsWith('seed-') && !kept.has(path)) rmSync(join(root, path), { recursive: true, force: true })
  }
}

/** Undefined: it was stopped before its time. */
async function take(turn: Turn, seconds: number): Promise<Ended | undefined> {
  const { seed, pace, updates, fleet } = turn
  const directory = join(folder, `seed-${seed}-${process.pid}`) // a hunt may outlive a soak that was killed
  const options = { seed, seconds, pace, updates, fleet, workers: 1, out: directory }
  const typed = Object.entries(options).flatMap(([name, value]) => [`--${name}`, String(value)])
  const child = spawn(process.execPath, [...COUNTED, join(root, 'src/cli/main.ts'), 'hunt', ...typed], {
    cwd: root,
    stdio: ['ignore', 'ignore', 'pipe'],
    detached: true, // Ctrl-C is for the soak, which passes it on
  })
  let errors = ''
  child.stderr.on('data', (text) => (errors += String(text)))
  const stop = (): void => void child.kill('SIGTERM')
  stopped.signal.addEventListener('abort', stop)
  const began = Date.now()
  const code = await new Promise<number | null>((done) => child.on('close', done))
  stopped.signal.removeEventListener('abort', stop)
  // on a busy machine a hunt has less than a core
  const took = Math.min((Date.now() - began) / 1000, costIn(errors) ?? Infinity)
  const file = join(root, directory, 'result.json')
  if (!existsSync(file)) {
    if (stopped.signal.aborted) return undefined
    return {
      seconds: took,
      schedules: 0,
      virtualMs: 0,
      found: `a hunt that ended with ${code}: ${errors.trim()}`,
      directory,
    }
  }
  const { hunt, judgement } = parseResult(readFileSync(file, 'utf8'))
  const hunted = { seconds: took, schedules: hunt?.runs ?? 0, virtualMs: hunt?.virtualMs ?? 0 }
  const found = judgement.verdict === 'harness-fault' ? 'a harness fault' : hunt?.violated.join(', ')
  if (found !== undefined && found !== '') return { ...hunted, found, directory }
  rmSync(join(root, directory), { recursive: true })
  return stopped.signal.aborted ? undefined : hunted
}

async function work(): Promise<void> {
  for (;;) {
    const seconds = Math.min(sliceSeconds, (until - Date.now()) / 1000)
    if (seconds < 1 || stopped.signal.aborted) return
    const turn = nextTurn(turns, underWay, commit, firstSeed)
    underWay.add(turn.seed)
    keep(turn)
    const ended = await take(turn, seconds)
    underWay.delete(turn.seed)
    if (ended) keep({ ...turn, ended })
    if (ended?.found !== undefined) console.log(`found  ${ended.found}: ${ended.directory}`)
  }
}

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => stopped.abort())
tidy()
await Promise.all(Array.from({ length: cores }, work))
const now = turns.filter(({ seed }) => !before.has(seed))
if (now.some(({ ended }) => ended)) console.log(`${table(now)}\n${heldFor(turns, commit)}`)
if (stopped.signal.aborted) console.log('interrupted: what was under way is hunted again next time')
process.exitCode = finds(now).length > 0 ? 1 : stopped.signal.aborted ? 130 : 0
