// `npm test [-- [--set-up] jest arguments]`: unit tests, properties and what was released, then the chaos tests where a Docker
// engine answers. The hunts run beside all of these, on the processor time that is left over.
//
// --set-up                  first `docker:setup` and `redis:setup`, which wait for downloads much of their time; each counts as a test
// SEATRIAL_DOCKER=required  no engine is a failure (what CI uses)
// SEATRIAL_DOCKER=off       no engine is looked for
//
// The last line is `N passed, N failed`, summed over all runs. A test file that cannot be run counts as failed, and so
// does a run in which no test ran at all.
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { FLAGS_FOR_TRIALS } from '../src/v8/flags.ts'
import { probeEngine } from '../src/worlds/docker/engine/find-engine.ts'
import { raisePriority } from '../src/worlds/docker/trial/cpu-priority.ts'
import { runChild } from './run-child.ts'
import type { Tally } from './tally-reporter.ts'

const root = dirname(import.meta.dirname)
const jest = join(root, 'node_modules', 'jest', 'bin', 'jest.js')
const docker = process.env['SEATRIAL_DOCKER'] ?? 'auto'
const SET_UP = '--set-up'
const given = process.argv.slice(2)
const forJest = given.filter((argument) => argument !== SET_UP)
const NONE: Tally = { passed: 0, failed: 0, skipped: 0 }

const FLAGS = [
  '--experimental-vm-modules',
  '--disable-warning=ExperimentalWarning',
  ...FLAGS_FOR_TRIALS, // each test file has its modules anew, and so warms up as a short hunt does
  '--min-semi-space-size=64', // room for trials and modules to end before they are collected as old
]

/** A signal ends what runs (see run-child.ts), and nothing is begun after it. */
let isStopped = false
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => (isStopped = true))

/**
 * One jest process. Whatever way it fails, the tally says so.
 * @param aside it hunts: it may wait for everything else, and what it prints comes at its end
 */
async function runJest(args: readonly string[], aside = false): Promise<Tally> {
  if (isStopped) return NONE
  const folder = mkdtempSync(join(tmpdir(), 'seatrial-tally-'))
  try {
    const file = join(folder, 'tally.json')
    // a flag that takes no list comes last, or the list would swallow the caller's first pattern
    const ours = ['--reporters=default', `--reporters=${join(root, 'scripts/tally-reporter.ts')}`, '--passWithNoTests']
    const { code, output } = await runChild(process.execPath, [...FLAGS, jest, ...args, ...ours, ...forJest], {
      cwd: root,
      output: aside ? 'kept' : 'shown',
      env: { SEATRIAL_TALLY: file },
      aside,
    })
    if (aside) console.log(output)
    const tally = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Tally) : NONE
    if (code === 0 || tally.failed > 0) return tally
    console.error(`jest ended with code ${code} although no test failed`)
    return { ...tally, failed: 1 }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

async function setUp(script: string): Promise<Tally> {
  if (isStopped) return NONE
  const { code } = await runChild(process.execPath, [join(root, 'scripts', script)], { cwd: root, output: 'shown' })
  if (code !== 0) console.error(`${script} ended with code ${code}`)
  return code === 0 ? { ...NONE, passed: 1 } : { ...NONE, failed: 1 }
}

/** @param hunts have to be over before what runs alone */
async function runChaos(hunts: Promise<Tally>): Promise<readonly Tally[]> {
  if (docker === 'off') {
    console.error('chaos tests not run: SEATRIAL_DOCKER=off')
    return []
  }
  const engine = await probeEngine()
  if (engine.kind !== 'answers') {
    console.error(`chaos tests not run: ${engine.why} (npm run docker:setup prepares this machine for them)`)
    return docker === 'required' ? [{ ...NONE, failed: 1 }] : []
  }
  using _priority = raisePriority() // for all that runs side by side
  // a trial waits half of its time; with more than two at once the machines in them are late for each other
  const [chaos] = await Promise.all([runJest(['--selectProjects', 'chaos', '--maxWorkers', '2']), hunts])
  // a client looks every 50 ms, a seeded bug that keeps machines waiting is blamed on a busy host,
  // and Go's compiler takes all processors
  return [chaos, await runJest(['--selectProjects', 'alone', '--runInBand'])]
}

if (!['auto', 'required', 'off'].includes(docker)) {
  console.error(`SEATRIAL_DOCKER is ${docker}; it may be auto, required or off`)
  process.exit(2)
}

// a hunt stands still for as long as others take all processors
const hunts = runJest(['--selectProjects', 'hunts', '--testTimeout', String(60 * 60_000)], true)
const prepared = given.includes(SET_UP) ? [await setUp('docker-setup.ts'), await setUp('redis-setup.ts')] : []
const ran = [
  await runJest(['--selectProjects', 'unit', 'properties']),
  // installs packages, which would take the processors from tests that measure time
  await runJest(['--selectProjects', 'released']),
  ...(await runChaos(hunts)),
  await hunts,
]
const tallies = [...prepared, ...ran]
const sum = (count: keyof Tally): number => tallies.reduce((total, tally) => total + tally[count], 0)
const ranNone = ran.every(({ passed, failed }) => passed + failed === 0)
if (ranNone) console.error('no test ran: nothing matches these arguments')
const failed = sum('failed') + (ranNone || isStopped ? 1 : 0)
const skipped = sum('skipped')
console.log(`${sum('passed')} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`)
process.exitCode = failed > 0 ? 1 : 0
