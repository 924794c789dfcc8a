// `seatrial plan`: how long a release takes to reach all machines, who waits, who is left behind when a window closes, and what
// happens when a machine never comes back. From many simulated rollouts.

import { type Command, InvalidArgumentError, Option } from 'commander'
import type { Setting } from '../../machine/setting.ts'
import { hasFleet, hasUpdates } from '../../machine/topology.ts'
import { REALISTIC, REALISTIC_UPDATES } from '../../machine/tuning.ts'
import { type Plan, PolicyRefused } from '../../planning/plan.ts'
import type { Planned } from '../../planning/rollout.ts'
import { parseSchedule, ScheduleInvalid } from '../../schedule/codec.ts'
import { problemOf } from '../../schedule/cluster-file.ts'
import { durationIn } from '../../schedule/duration-text.ts'
import { fleetTimes } from '../../schedule/fleet-arbitrary.ts'
import { wordsOf } from '../../schedule/kinds.ts'
import { pacedFor } from '../../schedule/own-times.ts'
import { channelSlips } from '../../schedule/slips.ts'
import { CHANNEL_ORDER } from '../../updates/rollout/catalogue.ts'
import { tuneForTrials } from '../../v8/flags.ts'
import { EXIT, type ExitCode, UsageError } from '../exit.ts'
import { Interrupt } from '../interrupt.ts'
import { notice } from '../notice.ts'
import { printPlan } from '../plan-words.ts'
import { progress } from '../progress.ts'
import { refuse } from '../slips.ts'
import { print } from '../terminal.ts'
import { remarksOn, settingsAmong, takenApart, withoutSteps, workloadOf } from '../topologies.ts'
import { PlanThreads } from './plan-threads.ts'

interface PlanOptions {
  /** These three are absent where a file says it. */
  readonly members?: number
  readonly workers?: number
  readonly window?: string
  readonly boot?: number
  readonly max: readonly (number | undefined)[]
  readonly rollouts: number
  readonly json?: boolean
}

const MOST_MACHINES = 1_000

const wholeNumber = (text: string): number => {
  if (!/^\d+$/.test(text) || Number(text) > MOST_MACHINES) {
    throw new InvalidArgumentError(`expected a whole number up to ${MOST_MACHINES}`)
  }
  return Number(text)
}

const duration = (text: string): number => {
  const ms = durationIn(text)
  if (ms === undefined) throw new InvalidArgumentError('expected a duration, such as 90s or 2m')
  return ms
}

const windowText = (text: string): string => {
  const problem = problemOf(text)
  if (problem !== undefined) throw new InvalidArgumentError(problem)
  return text
}

export const planOptions = (command: Command): Command =>
  command
    .addOption(
      new Option('--members <number>', 'machines that run etcd').argParser(wholeNumber).default(undefined, '3'),
    )
    .addOption(
      new Option('--workers <number>', 'machines that run your apps').argParser(wholeNumber).default(undefined, '10'),
    )
    .addOption(
      new Option('--window <time>', 'workers reboot only then: "04:00 1h", "Sat 22:30 90m"').argParser(windowText),
    )
    .addOption(new Option('--boot <time>', 'how long a machine takes to boot, such as 2m').argParser(duration))
    .addOption(
      new Option('--max <numbers>', 'how many of a group may reboot at once; several are compared: 1,2,4')
        .argParser((text) => text.split(',').map((one) => wholeNumber(one.trim())))
        .default([undefined], 'as the file says, else one'),
    )
    .addOption(new Option('--rollouts <number>', 'how many to simulate').argParser(wholeNumber).default(100))
    .option('--json', 'print the figures as JSON, and nothing else')

/** @param given a cluster's name, or the path of a schedule that has it; absent: that of the options */
export async function planCommand(given: string | undefined, options: PlanOptions): Promise<ExitCode> {
  if (options.rollouts === 0) throw new UsageError('--rollouts: expected 1 or more')
  const setting = await settingOf(given, options)
  tuneForTrials()
  using interrupt = new Interrupt()
  const plans: Plan[] = []
  const line = progress('simulating rollouts', options.json === true)
  try {
    await using threads = new PlanThreads(setting, interrupt.signal)
    for (const max of options.max) {
      plans.push(await threads.planned(options.rollouts, max, (done) => line.say(`rollout ${done}`)))
    }
  } catch (cause) {
    if (!(cause instanceof PolicyRefused)) throw cause
    throw new UsageError(`${given ?? '--max'}: the step "${wordsOf(cause.step)}" is refused: ${cause.message}`, {
      cause,
    })
  } finally {
    line.stop()
  }
  if (options.json) print(JSON.stringify({ seatrial: 'plan', version: 1, plans }, undefined, 2))
  else printPlan(setting, plans)
  return plans.some(({ broken }) => Object.keys(broken).length > 0) ? EXIT.violated : EXIT.holds
}

async function settingOf(given: string | undefined, { members, workers, window, boot }: PlanOptions): Promise<Planned> {
  if (given !== undefined && (members ?? workers ?? window) !== undefined) {
    throw new UsageError(
      `${given} says which machines there are: --members, --workers and --window are for a cluster without a file`,
    )
  }
  const { cluster, policies, others } =
    given === undefined ? withoutSteps(clusterWith(members, workers, window)) : await takenApart(given)
  const { topology, tuning: own, limits, startsAt } = cluster
  refuse(given ?? '', channelSlips(topology, CHANNEL_ORDER))
  const realistic = hasUpdates(topology) ? REALISTIC_UPDATES : REALISTIC
  const paced = own ? pacedFor(own, realistic) : realistic
  const tuning = { ...(hasFleet(topology) ? fleetTimes(paced) : paced), ...(boot !== undefined && { bootMs: boot }) }
  const remarks = [
    ...remarksOn({ topology, limits, tuning }),
    ...policies
      .filter(({ track }) => topology.machines.every(({ channel }) => channel !== track))
      .map(({ track }) => `no machine follows ${track}: its policy changes nothing`),
    ...(boot !== undefined && topology.machines.some(({ bootMs }) => bootMs !== undefined)
      ? ['--boot is not for machines that have boots of their own']
      : []),
  ]
  for (const remark of remarks) notice('mind', remark)
  const settings = settingsAmong(others)
  if (settings) notice('left out', `${settings} among its steps: seatrial run goes by them`)
  const workload = workloadOf(cluster, others)
  if (workload) {
    const why = 'a plan is of machines that run nothing, and does not say whether what they run stays up'
    notice('left out', `${workload}: ${why}; seatrial hunt --topology ${given} and seatrial run try that`)
  }
  if (startsAt !== undefined)
    notice('left out', 'startsAt: a plan is for a release at any time; seatrial run goes by it')
  return { topology, limits, policies, tuning }
}

/** As `seatrial init` writes it. */
function clusterWith(etcd = 3, workers = 10, window?: string): Setting {
  if (workers === 0 && window !== undefined)
    throw new UsageError('--window: is that of the workers, and there are none')
  const app = { machines: workers, ...(window !== undefined && { window }) }
  const groups = { ...(etcd > 0 && { etcd }), ...(workers > 0 && { app }) }
  try {
    return parseSchedule(JSON.stringify({ seatrial: 'cluster', version: 1, groups }))
  } catch (cause) {
    if (!(cause instanceof ScheduleInvalid)) throw cause
    throw new UsageError(`--members ${etcd} --workers ${workers}: ${cause.message}`, { cause })
  }
}
