// The unit files that minimising puts in the place of others: the same with less in it, or one of a few that say a single thing.

import { matchesGlob } from '../../fleet/x-fleet/glob.ts'

export const PLAIN_FILE = '[Service]\nExecStart=/usr/bin/app\n'

/** The file with one more line for fleet. */
export const saying = (file: string, line: string): string =>
  /\[X-Fleet]\n[^[]*$/.test(file) ? `${file}${line}\n` : `${file}\n[X-Fleet]\n${line}\n`

const inFleet = (line: string): string => saying(PLAIN_FILE, line)

/** What a program is told that fails, ends soon or after a short fault, will not stop or is slow to. */
const HABITS = ['--exit 1', '--after-ms 300', '--after-ms 5000', '--ignore-term', '--stop-ms 300']

/** The file with each such program in the place of its own. */
export const withHabits = (file: string): readonly string[] =>
  HABITS.map((habit) => file.replace(/^ExecStart=.*$/m, `ExecStart=/usr/bin/app ${habit}`))

/** Each such program, and a unit for every machine. */
export const ODD_FILES: readonly string[] = [...withHabits(PLAIN_FILE), inFleet('Global=true')]

/** How one unit speaks of another. */
export const tiesTo = (other: string): readonly string[] => [
  ...['Requires', 'Wants'].map((option) => `[Unit]\n${option}=${other}\n\n${PLAIN_FILE}`),
  ...['Conflicts', 'MachineOf', 'Replaces'].map((option) => inFleet(`${option}=${other}`)),
]

/** The same unit, which fleet takes for another. */
export const CHANGED_FILE = `${PLAIN_FILE}Nice=1\n`

const COMMANDS = /^ExecStart=.*\n/gm

/** With no empty lines but between sections, no empty last section, and no line that goes on in the next. */
export function tidied(file: string): string {
  const lines = file
    .replaceAll(/\s*\\\n\s*/g, ' ')
    .replaceAll(/\s*\n/g, '\n')
    .trim()
  return `${lines.replace(/\n\[[\w-]+]$/, '').replaceAll('\n[', '\n\n[')}\n`
}

/** No step brings it. It gets its plain name with the others. */
const NOWHERE = 'z.service'

/** With each of these units in the place of a pattern that it matches, and with one that is nowhere. */
export const withoutGlobs = (file: string, units: readonly string[]): readonly string[] =>
  [...file.matchAll(/(?<=^Conflicts=.*)[^\s=]*[*?[]\S*/gm)].flatMap(([glob]) =>
    [...units.filter((unit) => matchesGlob(glob, unit)), NOWHERE].map((unit) => file.replace(glob, unit)),
  )

/** How long a program takes for something. */
const TIMES = /(?<=--[a-z]+-ms )\d+/g
const SHORT_MS = [1_000, 2_000]

const UNIT_LIST = /(?<=^\w+=)\S+\.service(?: \S+\.service)+$/gm

/**
 * With a program that is told nothing, or one thing less, or takes less time, or is the usual one; with its last command alone; tidied; with
 * the usual words for yes, for its own name and for another unit; with a list of units in order, or with one less in it.
 */
export function plainerFiles(file: string, unit: string): readonly string[] {
  const last = file.match(COMMANDS)?.at(-1) ?? ''
  return [
    file.replace(/^(ExecStart=\S+) .*$/m, '$1'),
    file.replace(/^ExecStart=\S+/m, 'ExecStart=/usr/bin/app'),
    ...[...last.matchAll(/ --[\w-]+(?: [^\s-]\S*)?/g)].map(([option]) => file.replace(option, '')),
    file.replaceAll(COMMANDS, '').replace('[Service]\n', (section) => section + last),
    ...SHORT_MS.map((most) => file.replaceAll(TIMES, (ms) => String(Math.min(most, Number(ms))))),
    tidied(file),
    file.replaceAll('%p', unit.replace(/[@.].*/, '')),
    file.replace(/^Global *=.*$/m, 'Global=true'),
    file.replace(/^(?:OnFailure|Requisite)=/m, 'Requires='),
    file.replaceAll(/^X-(?=\w+=)/gm, ''),
    file.replaceAll(UNIT_LIST, (list) => list.split(' ').toSorted().join(' ')),
    ...[...file.matchAll(/(?<=^\w+=.*\.service"?) \S+\.service\b"?/gm)].map(([name]) => file.replace(name, '')),
  ]
}
