// What the steps of a schedule do not say, and a reader needs beside them: what the machines are, which of their times are unusual, and what
// is in the units' files. In a smallest schedule all that is left of these matters.

import { UnitFileInvalid } from '../fleet/unit-file/parse.ts'
import { parseTypedUnitFile } from '../fleet/unit-file/typed.ts'
import type { UnitOption } from '../fleet/unit-file/unit-file.ts'
import { MOST_ODD_TIMES, oddTimesIn } from '../machine/odd-times.ts'
import type { MachineSpec, Topology } from '../machine/topology.ts'
import type { Tuning } from '../machine/tuning.ts'
import { timesText } from '../machine/window-times.ts'
import { zoneOf } from '../machine/window.ts'
import type { Step } from '../schedule/schedule.ts'
import { calendarWords } from './calendar-words.ts'
import { printableLine, shortened } from './printable.ts'
import type { RunResult } from './result.ts'
import { count, spell } from './time-words.ts'

const MOST_LINES = 6
const MOST_NAMES = 3
const LONGEST_LINE = 300

/** A line each. Where no promise is broken, the day is enough. */
export function settingWords(result: RunResult): readonly string[] {
  const { judgement, schedule } = result
  const lines =
    judgement.verdict === 'violated'
      ? [...machineLines(schedule.topology), ...timeLines(schedule.tuning), ...fileLines(schedule.steps)]
      : []
  return [...lines.map((line) => printableLine(shortened(line, LONGEST_LINE))), ...calendarWords(result)]
}

/** `m1, m2: strategy etcd-lock; reboot group app; fleet (zone=a)` */
function machineLines({ machines }: Topology): readonly string[] {
  const alike = [...Map.groupBy(machines, traitsOf)]
  const lines = alike.slice(0, MOST_LINES).map(([traits, its]) => `${some(its.map(({ id }) => id))}: ${traits}`)
  return [...lines, ...more(alike.slice(MOST_LINES).flatMap(([, its]) => its).length, 'machine')]
}

function traitsOf(spec: MachineSpec): string {
  const { roles, group, strategy, window, blackout, after, bootMs, soakMs, channel, fleet, spare } = spec
  const metadata = Object.entries(fleet?.metadata ?? {}).map((entry) => entry.join('='))
  const traits = [
    spare && 'stands by',
    roles.includes('etcd') && 'member of etcd',
    `strategy ${strategy}`,
    group && `reboot group ${group}`,
    window && `window ${timesText(window)} ${zoneOf(spec)}`,
    blackout?.length && `blackout ${some(blackout)}`,
    after?.length && `after ${some(after)}`,
    bootMs && `boot ${spell(bootMs)}`,
    soakMs && `soak ${spell(soakMs)}`,
    channel && `channel ${channel}`,
    fleet && (metadata.length === 0 ? 'fleet' : `fleet (${metadata.join(', ')})`),
    fleet?.id && `registers as ${fleet.id}`,
    fleet?.engine === false && 'engine disabled',
  ]
  return traits.filter(Boolean).join('; ')
}

/** `times: fleet.fenceMs 25000 (usually 5000)` */
function timeLines(tuning: Tuning): readonly string[] {
  const odd = oddTimesIn(tuning).map(({ time, value, usual }) => `${time.path} ${value} (usually ${usual})`)
  const orderMs = tuning.fleet?.orderMs
  const named = [
    ...(odd.length > MOST_ODD_TIMES ? [] : odd),
    ...(orderMs ? [`fleet.orderMs ${orderMs} (usually 0)`] : []),
  ]
  return named.length === 0 ? [] : [`times: ${named.join(', ')}`]
}

/** `b.service (step 2): Conflicts=a.service; ExecStart=/usr/bin/app` */
function fileLines(steps: readonly Step[]): readonly string[] {
  const brought = steps.flatMap((step, index) =>
    'unit' in step && 'file' in step && step.file !== undefined
      ? { unit: step.unit, file: step.file, number: index + 1 }
      : [],
  )
  const files = [...Map.groupBy(brought, ({ file }) => file)]
  const lines = files.slice(0, MOST_LINES).map(([file, its]) => {
    const units = some([...new Set(its.map(({ unit }) => unit))])
    return `${units} (${its.length === 1 ? 'step' : 'steps'} ${some(its.map(({ number }) => number))}): ${optionsIn(file)}`
  })
  return [...lines, ...more(files.length - lines.length, 'file')]
}

/** They do nothing to a run, or may hold what is not for the log of a build. */
const UNSAID: ReadonlySet<string> = new Set(['Description', 'Documentation', 'Environment'])

/** Commands are last, since they are long and the line may be cut. */
function optionsIn(file: string): string {
  try {
    const options = parseTypedUnitFile(file)
      .filter(({ name }) => !UNSAID.has(name))
      .map(onOneLine)
    const { commands = [], others = [] } = Object.groupBy(options, ({ name }) =>
      name.startsWith('Exec') ? 'commands' : 'others',
    )
    const said = [...others, ...commands.map(withoutValues)].map(({ name, value }) => `${name}=${value}`)
    return said.join('; ') || 'nothing that bears on a run'
  } catch (error) {
    if (error instanceof UnitFileInvalid) return 'cannot be read'
    throw error
  }
}

const onOneLine = (option: UnitOption): UnitOption => ({
  ...option,
  value: option.value.replaceAll(/\s*\\\n\s*/g, ' '),
})

/** After a `=`, after a flag that is called like a secret, and the user of a URL. */
const VALUES =
  /(=|(?<!\S)-[\w-]{0,40}(?:pass|secret|token|key)[\w-]{0,40} +)(?:"[^"]*"|'[^']*'|\S+)|(:\/\/)[^\s/]+(?=@)/gi

/** `-e PASSWORD=…`: a summary is posted where more people read it than the file. */
const withoutValues = (command: UnitOption): UnitOption => ({
  ...command,
  value: command.value.replaceAll(VALUES, '$1$2…'),
})

const some = (names: readonly (string | number)[]): string =>
  names.length <= MOST_NAMES ? names.join(', ') : `${names[0]}, ${names[1]} and ${names.length - 2} more`

const more = (left: number, what: string): readonly string[] =>
  left === 0 ? [] : [`and ${count(left, `more ${what}`)}`]
