// `seatrial init`: writes a cluster down as a file that explains itself, from answers, options or what real machines are
// configured with. For a compose file it writes the first commands that work its services.

import { existsSync } from 'node:fs'
import { createInterface } from 'node:readline/promises'
import { type Command, InvalidArgumentError, Option } from 'commander'
import { parseTimes, windowWith } from '../../machine/window-times.ts'
import { type ClusterText, clusterText } from '../../schedule/cluster-text.ts'
import { problemOf } from '../../schedule/cluster-file.ts'
import { durationIn } from '../../schedule/duration-text.ts'
import { EXIT, type ExitCode, UsageError } from '../exit.ts'
import { writeText } from '../files.ts'
import { windowsOfNoLength } from '../no-length.ts'
import { notice } from '../notice.ts'
import { readText, statOf } from '../read-text.ts'
import { print } from '../terminal.ts'
import { isYaml } from '../yaml.ts'
import { holdsFiles } from '../provisioning/embedded.ts'
import { configuredBy } from './init-config.ts'

const CLUSTER_FILE = 'seatrial.yaml'
const WORKLOAD_FOLDER = 'workload'

interface InitOptions extends Partial<ClusterText> {
  readonly out: string
  readonly force?: boolean
}

/** What is wrong with an answer; undefined: nothing. */
type Check = (text: string) => string | undefined

const isCount: Check = (text) => (/^[1-9]\d{0,2}$/.test(text) ? undefined : 'expected a number from 1 to 999')
const isDuration: Check = (text) =>
  durationIn(text) === undefined ? 'expected a duration, such as 90s or 2m' : undefined
const isWindow: Check = (text) => (text === '' ? undefined : problemOf(text))

const QUESTIONS: readonly { name: keyof ClusterText; asks: string; usual: string; check: Check }[] = [
  { name: 'members', asks: 'How many machines run etcd?', usual: '3', check: isCount },
  { name: 'workers', asks: 'How many machines run your apps?', usual: '10', check: isCount },
  { name: 'window', asks: 'When may these reboot, such as "04:00 1h"? Empty: at any time', usual: '', check: isWindow },
  { name: 'boot', asks: 'How long does a machine take to boot?', usual: '1m', check: isDuration },
]

const checked = (check: Check) => (text: string) => {
  const problem = check(text.trim())
  if (problem !== undefined) throw new InvalidArgumentError(problem)
  return text.trim()
}

export function initOptions(command: Command): Command {
  command.argument(
    '[config...]',
    'what configures a machine that runs your apps (update.conf, zincati, Butane, cloud-config), or a compose file',
  )
  for (const { name, asks, usual, check } of QUESTIONS) {
    const says = asks.charAt(0).toLowerCase() + asks.slice(1)
    command.addOption(new Option(`--${name} <text>`, says).argParser(checked(check)).default(undefined, usual))
  }
  return command
    .option('--out <file>', 'where to write it', CLUSTER_FILE)
    .option('--force', 'replace the file that is there')
}

export async function initCommand(configs: readonly string[], options: InitOptions): Promise<ExitCode> {
  const { out, force, ...given } = options
  const [first, ...others] = configs.filter(isCompose)
  if (first !== undefined) return await services([first, ...others], configs, options)
  if (!isYaml(out) && statOf(out)?.isFile() !== false) {
    throw new UsageError(`--out ${out}: the file is YAML, expected a name that ends in .yaml`)
  }
  if (existsSync(out) && !force) throw new UsageError(`${out} is there already: --force replaces it`)
  const known = { ...configuredBy(configs, given.window !== undefined), ...given }
  const isAsking = process.stdin.isTTY && process.stdout.isTTY && Object.keys(known).length === 0
  const answers = isAsking ? await asked() : {}
  const usual = Object.fromEntries(QUESTIONS.map(({ name, usual: text }) => [name, text]))
  const cluster = { ...(usual as unknown as ClusterText), ...known, ...answers }
  for (const remark of [...aboutItsWindow(cluster), ...(cluster.membersAlike ? [OF_MEMBERS] : [])]) {
    notice('mind', remark)
  }
  await writeText(out, clusterText(cluster))
  if (configs.length > 0 && !cluster.membersAlike) print(OF_WORKERS)
  print(`${out} is written: change it as you like. Next:`)
  print(`  npx seatrial plan ${out}              how long a rollout takes`)
  print(`  npx seatrial hunt --topology ${out}   what could go wrong`)
  return EXIT.holds
}

const OF_MEMBERS = 'the config starts etcd, so the group etcd is configured as the group app is'
const OF_WORKERS = 'The group app is configured as the files say. The group etcd takes turns by the lock, at any time.'

function aboutItsWindow({ window: text, strategy = 'etcd-lock' }: ClusterText): readonly string[] {
  const window = problemOf(text) === undefined ? windowWith(parseTimes(text)) : undefined
  return window ? windowsOfNoLength([{ id: 'app', group: 'app', roles: ['worker'], strategy, window }]) : []
}

/** For services there is a folder to write, and nothing to ask. */
async function services(
  compose: readonly [string, ...string[]],
  files: readonly string[],
  { out, force, ...given }: InitOptions,
): Promise<ExitCode> {
  const machines = files.find((path) => !compose.includes(path)) ?? Object.keys(given).map((name) => `--${name}`)[0]
  if (machines !== undefined) throw new UsageError(`${machines} is about machines, and ${compose[0]} about services`)
  const { initWorkload } = await import('./init-workload.ts')
  return initWorkload(compose, out === CLUSTER_FILE ? WORKLOAD_FOLDER : out, force === true)
}

/** Any YAML but what configures a machine. */
const isCompose = (path: string): boolean => isYaml(path) && !holdsFiles(readText(path))

async function asked(): Promise<Partial<ClusterText>> {
  using terminal = createInterface({ input: process.stdin, output: process.stdout })
  const answers: Record<string, string> = {}
  for (const { name, asks, usual, check } of QUESTIONS) {
    for (;;) {
      const text = (await terminal.question(`${asks}${usual === '' ? '' : ` [${usual}]`} `)).trim() || usual
      const problem = check(text)
      answers[name] = text
      if (problem === undefined) break
      print(problem)
    }
  }
  return answers
}
