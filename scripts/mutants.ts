// Puts small mistakes into the reference implementation, one at a time, and hunts each: what nobody finds shows which promise is
// missing, what is never drawn, or where the simulation is too kind.
//
//   npm run mutants                       forty of them
//   npm run mutants -- --count 200 --seed 7 --only src/locksmith
//   npm run mutants -- --mistake 'guard|step|outcome'      only what is called so
//   npm run mutants -- --again            those that survived the last time
//   npm run mutants -- --from mine.json   those that are written there
import { spawn } from 'node:child_process'
import { existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join, relative, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { RandomStream } from '../src/runtime/random.ts'
import { mutantsByHand } from './mutants/by-hand.ts'
import type { Difference } from './mutants/compare.ts'
import { type Mutant, mutantsOf } from './mutants/mutate.ts'
import { reachedBy } from './mutants/reached.ts'

const root = join(import.meta.dirname, '..')
const { values } = parseArgs({
  options: {
    count: { type: 'string', default: '40' },
    seed: { type: 'string', default: '1' },
    only: { type: 'string', default: 'src/{locksmith,updates,fleet,machine,store}' },
    mistake: { type: 'string', default: '' },
    again: { type: 'boolean', default: false },
    from: { type: 'string' },
    runs: { type: 'string', default: '4000' },
    seconds: { type: 'string', default: '60' },
    cores: { type: 'string', default: String(availableParallelism()) },
  },
})
const seed = Number(values.seed)

/** Not programs of a cluster, the model of somebody else's, or words about people's files. */
const LEFT_OUT =
  /\.test\.|fixture|sample-|fleet\/(?:ctl|api|manager)\/|locksmith\/ctl|openapi|template|remark|conf\/(?:check|misread|written)/

/** `moot`: the schedule that was found breaks a promise without the mistake too, and says nothing of it. `hung`: see LONGEST_MS. */
type Fate = 'found' | 'survived' | 'stillborn' | 'moot' | 'hung'

export interface Tried extends Mutant {
  readonly fate: Fate
  readonly invariant?: string | undefined
  readonly run?: number | undefined
  /** What it did to the histories of the first schedules, where no promise spoke. */
  readonly difference?: Difference | undefined
}

const stopped = new AbortController()

/** A hunt stops a platform that computes for ever, but trusts the reference, which is where these mistakes are. Shrinking takes time too. */
const LONGEST_MS = 1_000 * (2 * Number(values.seconds) + 120)

/** Started in a process of its own, with the mistake in the code; undefined: as the code is. */
async function started(mutant: Mutant | undefined, script: string, args: readonly string[]) {
  const hook = mutant ? ['--import', pathToFileURL(join(root, 'scripts/mutants/hook.ts')).href] : []
  const env = { ...process.env, ...(mutant && { SEATRIAL_MUTANT: JSON.stringify(mutant) }) }
  const child = spawn(process.execPath, [...hook, join(root, script), ...args], {
    env,
    stdio: ['ignore', 'pipe', 'ignore'],
    ...(mutant && { timeout: LONGEST_MS, killSignal: 'SIGKILL' }),
  })
  let said = ''
  child.stdout.on('data', (text) => (said += String(text)))
  const stop = (): void => void child.kill('SIGTERM')
  if (stopped.signal.aborted) stop()
  stopped.signal.addEventListener('abort', stop)
  const code = await new Promise<number | null>((done) => child.on('close', done))
  stopped.signal.removeEventListener('abort', stop)
  return { code, said, isOverdue: child.killed && !stopped.signal.aborted }
}

async function hunted(mutant: Mutant, out: string): Promise<Tried> {
  const budget = [
    '--seed',
    String(seed),
    '--runs',
    values.runs,
    '--seconds',
    values.seconds,
    '--workers',
    '1',
    '--first',
  ]
  const { code, said, isOverdue } = await started(mutant, 'src/cli/main.ts', [
    'hunt',
    '--json',
    '--out',
    out,
    ...budget,
  ])
  if (isOverdue) return { ...mutant, fate: 'hung' }
  if (code === 0 || code === 4) return { ...mutant, fate: 'survived', difference: await compared(mutant) }
  if (code !== 1) return { ...mutant, fate: 'stillborn' }
  const result = JSON.parse(said) as { hunt: { violated: string[] }; origin?: { run: number } }
  const drawn = [join(out, 'drawn.json'), join(out, 'schedule.json')].find(existsSync) ?? ''
  const without = await started(undefined, 'src/cli/main.ts', ['run', drawn, '--out', `${out}-without`])
  return {
    ...mutant,
    fate: without.code === 1 ? 'moot' : 'found',
    invariant: result.hunt.violated[0],
    run: result.origin?.run,
  }
}

/** So many schedules are played with and without a mistake that no promise spoke of. */
const COMPARED = 300
let sound: Promise<unknown> | undefined

async function compared(mutant: Mutant): Promise<Difference | undefined> {
  const args = [join(folder, 'sound'), String(seed), String(COMPARED)]
  await (sound ??= started(undefined, 'scripts/mutants/compare.ts', args))
  const { code, said } = await started(mutant, 'scripts/mutants/compare.ts', args)
  return code === 0 ? (JSON.parse(said) as Difference) : undefined
}

const WIDTH = 160

function reasonOf({ difference }: Tried): string {
  if (difference === undefined) return 'survived; its runs did not end'
  const { runs, changed, undecided, first } = difference
  if (first === undefined)
    return `survived: nothing changed in ${runs} schedules, so it is right too, or its moment is not drawn`
  const open = undecided === 0 ? '' : `, ${undecided} of them left undecided`
  return [
    `survived: no promise speaks of it; ${changed} of ${runs} schedules went another way${open}`,
    `       first in schedule ${first.run}, with ${first.is.slice(0, WIDTH) || 'the end'}`,
    `       where there was          ${first.was.slice(0, WIDTH) || 'the end'}`,
  ].join('\n')
}

const report = join(root, 'reports', 'mutants.json')

async function draw(): Promise<readonly Mutant[]> {
  const isReached = await reachedBy(seed, 600)
  const named = new RegExp(values.mistake)
  const possible = globSync(`${values.only}/**/*.ts`, { cwd: root })
    .filter((file) => !LEFT_OUT.test(file))
    .toSorted()
    .map((file) => join(root, file))
    .flatMap((file) => mutantsOf(file, readFileSync(file, 'utf8')))
    .filter(({ mistake }) => named.test(mistake))
  const all = possible.filter(({ file, start }) => isReached(file, start))
  const count = Math.min(Number(values.count), all.length)
  const never = possible.length - all.length
  console.error(
    `${all.length} mistakes could be made where hunts go, and ${never} where they never go; ${count} are tried`,
  )
  const random = new RandomStream(seed, 'mutants')
  return Array.from({ length: count }, () => all.splice(random.below(all.length), 1)).flat()
}

/** Their places in the text are those of the last time: the code must not have changed since. */
const survivors = (): readonly Mutant[] =>
  (JSON.parse(readFileSync(report, 'utf8')) as readonly Tried[])
    .filter(({ fate }) => fate === 'survived')
    .map((each) => ({ ...each, file: resolve(root, each.file) }))

/** With the files as they are called in any checkout. */
const written = (): string =>
  JSON.stringify(
    tried.map((each) => ({ ...each, file: relative(root, each.file) })),
    undefined,
    2,
  )

function byHand(file: string): readonly Mutant[] {
  const read = (path: string): string => readFileSync(path, 'utf8')
  try {
    return mutantsByHand(read(file), root, read)
  } catch (error) {
    console.error(`${file}: ${error instanceof Error ? error.message : String(error)}`)
    process.exit(2)
  }
}

const chosen = values.again ? survivors() : values.from === undefined ? await draw() : byHand(values.from)
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => stopped.abort())
mkdirSync(join(root, 'reports'), { recursive: true })
const folder = mkdtempSync(join(tmpdir(), 'seatrial-mutants-'))
const tried: Tried[] = []
const waiting = chosen.entries()
async function work(): Promise<void> {
  for (const [index, mutant] of waiting) {
    const ended = await hunted(mutant, join(folder, String(index)))
    if (stopped.signal.aborted) return
    tried.push(ended)
    writeFileSync(report, written())
    const where = `${relative(root, mutant.file)}:${mutant.line}`
    const what = {
      found: `found by ${ended.invariant} in schedule ${ended.run}`,
      survived: reasonOf(ended),
      stillborn: 'stillborn',
      hung: `not judged: the hunt had not ended after ${LONGEST_MS / 1_000} s`,
      moot: `not judged: schedule ${ended.run} breaks ${ended.invariant} without it too`,
    }[ended.fate]
    console.log(`${String(index + 1).padStart(3)}  ${where}  ${mutant.mistake}: ${what}`)
  }
}
await Promise.all(Array.from({ length: Number(values.cores) }, work))
rmSync(folder, { recursive: true, force: true })
const of = (fate: Fate): number => tried.filter((each) => each.fate === fate).length
console.log(
  `${of('found')} found, ${of('survived')} survived, ${of('stillborn')} never began, ${of('moot') + of('hung')} not judged; reports/mutants.json has them`,
)
if (stopped.signal.aborted) process.exitCode = 130
