// `seatrial chaos`: does things to containers that run already, for as long as a check holds.

import { randomBytes, randomInt } from 'node:crypto'
import { type Command, Option } from 'commander'
import { conduct, type Outcome, type Told } from '../../containers/chaos/conduct.ts'
import { CAREFUL, KINDS, readKinds, sayFault } from '../../containers/chaos/kinds.ts'
import { drawPlan, type Step } from '../../containers/chaos/plan.ts'
import { printableLine } from '../../reporting/printable.ts'
import { count } from '../../reporting/time-words.ts'
import { jobLabel } from '../../worlds/docker/cleanup/jobs.ts'
import { runLabels } from '../../worlds/docker/cleanup/run-labels.ts'
import { leftUnpaid } from '../../worlds/docker/cleanup/sweep.ts'
import { sweepLeftovers } from '../../worlds/docker/cleanup/sweep-runs.ts'
import { containerHands } from '../../worlds/docker/containers/hands.ts'
import { findRunning, type Found } from '../../worlds/docker/containers/running.ts'
import { whyAway } from '../../worlds/docker/containers/running-end.ts'
import { type Engine, findEngine } from '../../worlds/docker/engine/find-engine.ts'
import type { ImageProgress } from '../../worlds/docker/images/recipe.ts'
import { checkOf } from '../chaos/check.ts'
import { oneCheck } from '../run-check.ts'
import { liveClock } from '../containers/live-clock.ts'
import { EXIT, type ExitCode, UsageError } from '../exit.ts'
import { Interrupt } from '../interrupt.ts'
import { leaveSweeper } from '../sweeper.ts'
import { paint, print, warn } from '../terminal.ts'

export interface ChaosOptions {
  readonly label: readonly string[]
  readonly fault: string
  readonly each: number
  readonly every: number
  readonly seconds: number
  readonly atMost: number
  readonly check?: string
  readonly grace: number
  readonly seed?: number
  readonly dryRun?: boolean
}

type Numbers = Readonly<Record<'some' | 'positive' | 'whole', (text: string) => number>>

export function chaosOptions(command: Command, { some, positive, whole }: Numbers): Command {
  const values = KINDS.flatMap(({ kind, takes }) => (takes === undefined ? [] : [`  ${kind}:VALUE`.padEnd(23) + takes]))
  return command
    .argument('[container...]', 'names of containers that run')
    .addOption(
      new Option('--label <key=value>', 'those that run and have this label; again: and that one too')
        .argParser((text: string, all: readonly string[]) => [...all, text])
        .default([], 'none'),
    )
    .option('--fault <kinds>', `what to do to them, of ${KINDS.map(({ kind }) => kind).join(', ')}`, CAREFUL)
    .option('--each <seconds>', 'how long each fault lasts', positive, 10)
    .option('--every <seconds>', 'how often one begins', positive, 30)
    .option('--seconds <number>', 'how long it goes on in total', positive, 300)
    .option('--at-most <number>', 'so many containers have a fault at once', some, 1)
    .option(
      '--check <command>',
      'ends with 0 while all is well: nothing begins unless it does, and all stops once it does not',
      oneCheck,
    )
    .option('--grace <seconds>', 'the check may fail for so long', (text) => (text === '0' ? 0 : positive(text)), 0)
    .option('--seed <number>', 'where every draw begins', whole)
    .option('--dry-run', 'show the containers and the plan, and do nothing')
    .addHelpText(
      'after',
      `\nValues of faults:\n${values.join('\n')}\n\nLike: chaos --label app=shop --check 'curl -fsS -m 2 localhost:8080'`,
    )
}

export async function chaosCommand(names: readonly string[], options: ChaosOptions): Promise<ExitCode> {
  const { label: labels, check, seed = randomInt(2 ** 32) } = options
  if (names.length + labels.length === 0) throw new UsageError('name the containers, or a label of theirs with --label')
  const bad = [...names, ...labels].find((text) => /^\s*(?:=|$)/.test(text))
  if (bad !== undefined) throw new UsageError(`"${bad}" names no container and no label`)
  const kinds = readKinds(options.fault)
  if (typeof kinds === 'string') throw new UsageError(kinds)
  const engine = await findEngine()
  using _calls = engine.calls
  const owed = await mendFirst(engine, options)
  const found = await findRunning(engine.docker, { names, labels }, owed)
  if (typeof found === 'string') throw new UsageError(found)
  const { targets } = found
  const stuck = targets.filter(({ id }) => owed.has(id)).map(({ service }) => service)
  if (stuck.length > 0 && options.dryRun !== true) {
    warn(`${paint.red('seatrial:')} nothing begins, since ${stuck.join(', ')} could not be mended`)
    return EXIT['harness-fault']
  }
  const totalMs = options.seconds * 1_000
  const plan = drawPlan({
    ...{ services: targets.map(({ service }) => service), kinds, seed, atMost: options.atMost },
    ...{ eachMs: options.each * 1_000, everyMs: options.every * 1_000, totalMs },
  })
  const peers = plan.flatMap(({ fault }) => (fault.do === 'cut' ? (fault.peer ?? []) : []))
  const stranger = peers.find((peer) => !targets.some(({ service }) => service === peer))
  if (stranger !== undefined)
    throw new UsageError(`cut:${stranger}: that is none of the containers that you have named`)
  if (plan.length === 0) {
    const why =
      options.seconds < options.each ? '--seconds is shorter than --each' : 'no container can be cut from itself'
    throw new UsageError(`no fault fits in: ${why}`)
  }
  announce(found, plan, { ...options, seed })
  const width = Math.max(...targets.map(({ service }) => service.length))
  if (options.dryRun === true) {
    print()
    for (const { atMs, fault } of plan) print(`${clockOf(atMs)}  ${fault.service.padEnd(width)}  ${sayFault(fault)}`)
    print(`\nNothing was done. To do this, type --seed ${seed} in the place of --dry-run.`)
    return EXIT.holds
  }

  using interrupt = new Interrupt()
  const runId = `chaos-${process.pid}-${randomBytes(4).toString('hex')}`
  const marks = { ...runLabels(runId), ...(await jobLabel(engine.docker)) }
  leaveSweeper() // should this process be killed, containers that are down run again all the same
  const onProgress = ({ stage, detail }: ImageProgress): void => {
    if (stage !== 'present') warn(detail)
  }
  await using hands = await containerHands(engine, targets, { labels: marks, onProgress })
  const onWait = (service: string): void =>
    print(`${timeNow()}  ${service.padEnd(width)}  has ended, and Docker starts it again: waiting to see that it stays`)
  print('times       UTC\n')
  const outcome = await conduct(plan, {
    ...{ hands, check: check === undefined ? undefined : checkOf(check), graceMs: options.grace * 1_000 },
    ...{
      atMost: options.atMost,
      totalMs,
      away: (until) => whyAway(engine.docker, targets, { clock: liveClock, until, onWait }),
      clock: liveClock,
      signal: interrupt.signal,
      tell: (told) => print(lineOf(told, width)),
    },
  })
  print(summary(outcome, seed))
  return EXIT[outcome.verdict]
}

/**
 * Mends what a run that was killed has left, but for a dry run.
 * @returns the ids of the containers that are still to run again
 */
async function mendFirst(engine: Engine, { dryRun = false }: ChaosOptions): Promise<ReadonlySet<string>> {
  const before = await leftUnpaid(engine)
  if (!dryRun) for (const why of await sweepLeftovers(engine)) warn(why)
  const owed = new Set((dryRun ? before : await leftUnpaid(engine)).map(({ id }) => id))
  const names = before.filter(({ id }) => dryRun || !owed.has(id)).map(({ name }) => name)
  if (names.length > 0)
    print(`${dryRun ? 'to mend' : 'mended '}     ${names.join(', ')}: left stopped or paused by a run that was killed`)
  return owed
}

function announce({ targets, leftOut }: Found, plan: readonly Step[], { check, seed }: ChaosOptions): void {
  print(`containers  ${targets.map(({ service }) => service).join(', ')}`)
  if (leftOut.length > 0) print(`left out    ${leftOut.join(', ')}`)
  print(`faults      ${plan.length}, seed ${seed}`)
  print(`check       ${check === undefined ? 'none: nobody can say whether all is well' : printableLine(check)}`)
}

const timeNow = (): string => paint.dim(new Date().toISOString().slice(11, 19))

function lineOf(told: Told, width: number): string {
  const at = timeNow()
  if (told.kind === 'check-fails') return `${at}  ${paint.red('the check fails')}: ${told.says}`
  if (told.kind === 'check-holds') {
    return `${at}  ${paint.green('the check holds again')}, after ${Math.ceil(told.failedForMs / 1_000)} s`
  }
  const { fault } = told.step
  const who = `${at}  ${fault.service.padEnd(width)}  `
  if (told.kind === 'begins') return `${who}${sayFault(fault)}`
  const what = {
    ...{ began: 'in force', ended: 'over', 'cut-short': paint.yellow('cut short') },
    ...{ refused: paint.yellow(`no ${sayFault(fault)}`), stuck: paint.red('NOT MENDED') },
  }
  return `${who}${what[told.kind]}: ${told.says}`
}

function summary({ verdict, why, faults, checks }: Outcome, seed: number): string {
  const colour = verdict === 'holds' ? paint.green : verdict === 'violated' ? paint.red : paint.yellow
  return `\n${colour(verdict)}  ${why}. ${count(faults, 'fault')}, ${count(checks, 'check')}, seed ${seed}.`
}

/** 75 s are 01:15. */
function clockOf(ms: number): string {
  const seconds = Math.floor(ms / 1_000)
  return [Math.floor(seconds / 60), seconds % 60].map((part) => String(part).padStart(2, '0')).join(':')
}
