// What there is for an option or an argument to name, by what the command calls it in its usage: `<schedule>`, `<id>`.

import { spawnSync } from 'node:child_process'
import { FILES } from './scripts.ts'

interface Asked {
  readonly command: string
  /** `schedule`, where the usage says `<schedule>`. */
  readonly takes: string
  /** All that is typed, as far as the cursor. */
  readonly words: readonly string[]
}

type Values = readonly string[]

const files = async (): Promise<Values> => [FILES]

const schedules = async (): Promise<Values> => [...(await import('../scenarios.ts')).scenarioNames(), FILES]

const topologies = async (): Promise<Values> => [
  ...Object.keys((await import('../../machine/topologies.ts')).TOPOLOGIES),
  ...(await schedules()),
]

const kindsOfStep = async (): Promise<Values> => Object.keys((await import('../../schedule/kinds.ts')).kinds)

/** One that is refused without a value has its colon. */
async function faultsOfChaos(): Promise<Values> {
  const { KINDS } = await import('../../containers/chaos/kinds.ts')
  return KINDS.map(({ kind, read }) => (read(undefined) ? kind : `${kind}:`))
}

/** No scenario is about services of one's own. */
const toRun = (words: readonly string[]): Promise<Values> =>
  words.some((word) => /^--compose(?:=|$)/.test(word)) ? files() : schedules()

/** Each behind what a word lists already, up to its last comma. */
function nextInList(word: string, all: Values): Values {
  const listed = /^(?:--[^=]+=)?(.*,)/.exec(word)?.[1] ?? ''
  return all.flatMap((one) => (listed.split(',').includes(one) ? [] : `${listed}${one}`))
}

const VALUES: Readonly<Record<string, (asked: Asked) => Promise<Values>>> = {
  schedule: ({ command, words }) => (command === 'run' ? toRun(words) : topologies()),
  topology: topologies,
  format: async () => (await import('../../reporting/formats/index.ts')).formats.map(({ id }) => id),
  cluster: schedules,
  id: async ({ command }) =>
    command === 'hunt' ? (await import('../../invariants/index.ts')).invariants.map(({ id }) => id) : [],
  module: async () => ['reference', FILES],
  step: kindsOfStep,
  kinds: async ({ command, words }) =>
    nextInList(words.at(-1) ?? '', await (command === 'chaos' ? faultsOfChaos() : kindsOfStep())),
  fields: async ({ words }) => fieldsOf(words),
  command: async ({ command }) =>
    command === 'locksmithctl'
      ? (await import('../commands/locksmithctl-usage.ts')).CTL_USAGE.flatMap(
          (line) => /^ {2}([a-z-]+) /.exec(line)?.[1] ?? [],
        )
      : [],
  units: async ({ command, words }) => [...unitsOf(words), ...(TAKE_FILES.has(command) ? [FILES] : [])],
  unit: async ({ words }) => unitsOf(words),
  ...Object.fromEntries(
    ['run', 'hunt', 'history', 'config', 'file', 'files', 'folder', 'directory'].map((name) => [name, files]),
  ),
}

export const valuesOf = async (asked: Asked): Promise<Values> =>
  (await VALUES[asked.takes.replace(/\.\.\.$/, '')]?.(asked)) ?? []

/** Verbs of fleetctl whose units need not be in the registry yet. */
const TAKE_FILES: ReadonlySet<string> = new Set(['submit', 'load', 'start'])

/** Of the step that `play` is to order, but for those that are typed. */
async function fieldsOf(words: readonly string[]): Promise<Values> {
  const { kinds } = await import('../../schedule/kinds.ts')
  const { fieldsBelow, jsonSchemaOf, schemasAt } = await import('../../schedule/schema-walk.ts')
  const kind = Object.entries(kinds).find(([name]) => words.includes(name))?.[1]
  if (!kind) return []
  const names = fieldsBelow(schemasAt(jsonSchemaOf(kind.schema), []))
  return names.flatMap((name) =>
    name === 'do' || words.slice(0, -1).some((word) => word.startsWith(`${name}=`)) ? [] : [`${name}=`],
  )
}

const LIST_UNITS = ['list-unit-files', '--no-legend', '--fields', 'unit']

/** Those that the fleet has, if it answers soon: asked by fleetctl itself, where the line says it is. */
function unitsOf(words: readonly string[]): Values {
  const at = words.findIndex((word) => word.startsWith('--endpoint'))
  const endpoint = at < 0 ? [] : words.slice(at, at + (words[at]?.includes('=') ? 1 : 2))
  const typed = [...process.execArgv, process.argv[1] ?? '', 'fleetctl', ...endpoint, ...LIST_UNITS]
  const { stdout } = spawnSync(process.execPath, typed, { encoding: 'utf8' })
  return stdout.split(/\s+/).filter(Boolean)
}
