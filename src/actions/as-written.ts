// One and the same unit file, as people write it: from Windows, with comments and spaces, over several lines, with quotes, and
// with the options' names of fleet's first years.

import { nameInfo } from '../fleet/unit-file/names.ts'

const FIRST_NAMES: Readonly<Record<string, string>> = {
  MachineID: 'X-ConditionMachineID',
  MachineOf: 'X-ConditionMachineOf',
  MachineMetadata: 'X-ConditionMachineMetadata',
  Conflicts: 'X-Conflicts',
}

/** Each writes a plain file in another way that means the same. */
export const WAYS_TO_WRITE: readonly ((text: string) => string)[] = [
  (text) => text.replaceAll('\n', '\r\n'),
  (text) => `# by hand\n\n${text}; the end\n`,
  (text) => text.replace(/^(\w+)=/gm, '$1 = '),
  (text) => text.replace(/ --/g, ' \\\n  --'),
  (text) => text.replace(/^(MachineID|MachineOf|MachineMetadata)=([^"\n]*)$/gm, '$1="$2"'),
  (text) => text.replace(/^Global=true$/gm, 'Global=Yes'),
  (text) => text.replace(/^\w+(?==)/gm, (name) => FIRST_NAMES[name] ?? name),
]

/** How one author writes all files, which means the same again. Where two units say the same of each other, a slip in one does not show. */
export const HABITS: readonly ((text: string, unit: string) => string)[] = [
  withSpecifiers,
  (text) => text.replace(/^(MachineOf|MachineMetadata|Replaces)=([^"\n]+)\n\1=([^"\n]+)$/gm, '$1="$2" "$3"'),
  (text) => text.replace(/^Conflicts=(.+)\nConflicts=(.+)$/gm, 'Conflicts=$1 $2'),
]

/** A unit speaks of its own kind by `%p`. */
function withSpecifiers(text: string, unit: string): string {
  const { prefix = unit } = nameInfo(unit) ?? {}
  return text.replace(/(?<=^(?:Conflicts|MachineOf)=)[\w-]+(?=[@.])/gm, (named) => (named === prefix ? '%p' : named))
}
