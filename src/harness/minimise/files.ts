// The unit files that minimising puts in the place of others: the same with less in it, or one of a few that say a single thing.

export const PLAIN_FILE = '[Service]\nExecStart=/usr/bin/app\n'

const inFleet = (line: string): string => `${PLAIN_FILE}\n[X-Fleet]\n${line}\n`

/** A program that fails, ends, will not stop or is slow to, and a unit for every machine. */
export const ODD_FILES: readonly string[] = [
  ...['--exit 1', '--after-ms 300', '--ignore-term', '--stop-ms 300'].map((habit) => `${PLAIN_FILE.trim()} ${habit}\n`),
  inFleet('Global=true'),
]

/** How one unit speaks of another. */
export const tiesTo = (other: string): readonly string[] => [
  ...['Requires', 'Wants'].map((option) => `[Unit]\n${option}=${other}\n\n${PLAIN_FILE}`),
  ...['Conflicts', 'MachineOf', 'Replaces'].map((option) => inFleet(`${option}=${other}`)),
]

/** The same unit, which fleet takes for another. */
export const CHANGED_FILE = `${PLAIN_FILE}Nice=1\n`

const COMMANDS = /^ExecStart=.*\n/gm

/**
 * With a program that is told nothing, or one thing less; with its last command alone; with no empty lines but between sections; with
 * the usual words for yes, for its own name and for another unit; with one unit less in a list.
 */
export function plainerFiles(file: string, unit: string): readonly string[] {
  const last = file.match(COMMANDS)?.at(-1) ?? ''
  const tidy = `${file.replaceAll(/\s*\n/g, '\n').trim().replaceAll('\n[', '\n\n[')}\n`
  return [
    file.replace(/^(ExecStart=\S+) .*$/m, '$1'),
    ...[...last.matchAll(/ --[\w-]+(?: [^\s-]\S*)?/g)].map(([option]) => file.replace(option, '')),
    file.replaceAll(COMMANDS, '').replace('[Service]\n', (section) => section + last),
    tidy,
    file.replaceAll('%p', unit.replace(/[@.].*/, '')),
    file.replace(/^Global *=.*$/m, 'Global=true'),
    file.replace(/^(?:OnFailure|Requisite)=/m, 'Requires='),
    file.replaceAll(/^X-(?=\w+=)/gm, ''),
    ...[...file.matchAll(/(?<=^\w+=.*\.service"?) \S+\.service\b"?/gm)].map(([name]) => file.replace(name, '')),
  ]
}
