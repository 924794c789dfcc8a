// `seatrial merge RUN…`: joins the results of hunts, such as the shards of one, into one result with one report.

import { existsSync, realpathSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import type { Command } from 'commander'
import { causeOf } from '../../invariants/fingerprint.ts'
import { type Hunted, joinHunts, runOf } from '../../reporting/hunted.ts'
import { unknownIn } from '../../reporting/missing.ts'
import type { HuntShare, RunResult } from '../../reporting/result.ts'
import { endsIn, HuntsOverlap, joinShares, mismatchesIn, overlapsIn, unequalRunsIn } from '../../reporting/shares.ts'
import { EXIT, exitOf, type ExitCode, UsageError } from '../exit.ts'
import { notice } from '../notice.ts'
import { earlyFindsIn, FINDS, OF_A_RUN } from '../run-files.ts'
import { writeHunt } from '../hunt-directory.ts'
import { huntsIn } from '../hunting/hunts-in.ts'
import { printCutShort, printJoined } from '../hunting/print.ts'
import { ownPromises } from '../own-promises.ts'
import { runId } from '../results.ts'
import { openDirectory } from '../run-directory.ts'
import { show, showFiles } from '../show.ts'
import { paint, warn } from '../terminal.ts'
import { readWholeResult } from '../whole-result.ts'

export interface MergeOptions {
  readonly out?: string
  readonly json?: boolean
}

interface Read extends Hunted {
  readonly directory: string
}

export const mergeOptions = (command: Command): Command =>
  command.argument('<hunt...>', "the hunts' directories, or a folder that has them all")

export async function mergeCommand(given: readonly string[], { out, json = false }: MergeOptions): Promise<ExitCode> {
  const directories = await huntsIn(given)
  if (out !== undefined && existsSync(out) && directories.some((path) => isTakenAway(path, out))) {
    throw new UsageError(`--out ${out}: is one of the hunts, expected another directory`)
  }
  const about = { startedAt: new Date(), world: 'sim', called: 'merged' } as const
  // first of all: if nothing comes of this, the verdict of an earlier one must not be taken for it
  using merged = openDirectory(out, about)
  const hunts: Read[] = []
  const lost: string[] = []
  const salvaged: RunResult[] = []
  for (const directory of directories) {
    try {
      hunts.push({ ...(await readHunt(directory, lost)), directory })
    } catch (error) {
      lost.push(reasonIn(error))
      salvaged.push(...(await readFinds(earlyFindsIn(directory), []))) // it is missing as a whole already
    }
  }
  const joined = joinedFrom(hunts, lost, salvaged.map(known))
  const { counted } = joinShares(hunts)
  const unequal = unequalRunsIn(counted.flatMap(({ hunt }) => hunt.shares ?? []))
  const { shares = [] } = joined.hunt
  const inVain = hunts.flatMap((read) => [
    ...(counted.includes(read) ? [] : leftOut(read, shares)),
    ...stillUnread(read),
  ])
  for (const why of [...mismatchesIn(shares), ...overlapsIn(shares), ...unequal, ...inVain]) {
    notice('mind', why)
  }
  const [first] = joined.runs
  if (!first) {
    for (const why of lost) warn(`${paint.red('missing')}  ${why}`)
    return EXIT['harness-fault']
  }
  const id = runId(about)
  const { result, written } = await writeHunt(merged, {
    ...joined,
    runs: joined.runs.map((run) => ({ ...run, id })),
  })
  if (json) return show(result, written, true)
  await ownPromises() // for kinds of step of one's own: no result names those that were never applied
  const invariants = hunts.flatMap(({ runs }) => runs).flatMap(({ judgement }) => judgement.invariants)
  printJoined(result, hunts.length, { invariants })
  for (const { hunt, directory } of counted) if (hunt.asked !== undefined) printCutShort(hunt.asked, directory)
  showFiles(result, written)
  return exitOf(result.judgement.verdict)
}

/** The beginning of a share cannot be taken out of a merge's sums again, and would count twice beside the whole. */
const leftOut = ({ hunt, directory }: Read, joined: readonly HuntShare[]): readonly string[] =>
  endsIn(hunt.shares ?? [], joined).map(
    (which) =>
      `${directory}: left out, since another result has the beginning of ${which} in its sums; join the hunts themselves`,
  )

const stillUnread = ({ hunt, directory }: Read): readonly string[] =>
  unknownIn(hunt).length === 0
    ? []
    : [`${directory}: what could not be read for it may be any hunt, and stays missing; join the hunts themselves`]

function joinedFrom(hunts: readonly Hunted[], lost: readonly string[], salvaged: readonly RunResult[]): Hunted {
  try {
    return joinHunts(hunts, lost, salvaged)
  } catch (error) {
    throw error instanceof HuntsOverlap ? new UsageError(error.message, { cause: error }) : error
  }
}

/** @throws UsageError where it is no hunt's. @param lost gets the finds that cannot be read */
async function readHunt(path: string, lost: string[]): Promise<Hunted> {
  const shown = await readWholeResult(path)
  const { hunt } = shown
  if (!hunt) throw new UsageError(`${path}: is no result of a hunt`)
  const folders = (hunt.finds ?? []).flatMap(({ folder }) => (folder === undefined ? [] : join(path, folder)))
  return { hunt, runs: [runOf(shown), ...(await readFinds(folders, lost))].map(known) }
}

/** @param lost gets those that cannot be read */
async function readFinds(folders: readonly string[], lost: string[]): Promise<readonly RunResult[]> {
  const runs: RunResult[] = []
  for (const folder of folders) {
    await readWholeResult(folder).then(
      (run) => runs.push(run),
      (error: unknown) => lost.push(reasonIn(error)),
    )
  }
  return runs
}

function reasonIn(error: unknown): string {
  if (error instanceof UsageError) return error.message
  throw error
}

/** What was kept before its hunt ended, and what older versions found, has no fingerprint yet. */
function known(run: RunResult): RunResult {
  const { origin, judgement, events } = run
  if (!origin || origin.fingerprint !== undefined) return run
  const cause = causeOf(judgement, events, origin.invariant)
  return cause ? { ...run, origin: { ...origin, ...cause } } : run
}

/** Whether a run that makes the folder its own would remove this: the folder itself, a file in it, or one of its finds. */
function isTakenAway(path: string, folder: string): boolean {
  if (!existsSync(path)) return false
  const [first = '', ...below] = relative(realpathSync(folder), realpathSync(path)).split(sep)
  return first === '' || first === FINDS || (below.length === 0 && OF_A_RUN.has(first))
}
