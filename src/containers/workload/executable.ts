// Why the system will not start a command, told before it is tried if that can be: what the system itself says then
// ("no such file or directory") is about another file, or about none.

import { CannotDo, type Ended } from '../contract.ts'
import { HELPER, kindOf, slipIn } from './template.ts'

export interface CommandFile {
  readonly name: string
  /** Somebody may execute it. */
  readonly executable: boolean
  /** How it begins: its first 256 bytes, or all. Absent: not known, such as of a link. */
  readonly head?: Uint8Array | undefined
}

/** How much of a file tells. */
export const HEAD_BYTES = 256

/** What editors, merges and downloads leave beside a file. An old copy of a check would be drawn in its place. */
const LEFT_BESIDE = /(?:~|\.(?:bak|orig|rej)|:Zone\.Identifier)$/

const CHECKS = ['anytime', 'eventually', 'finally'] as const

/** For where the system says "no such file" of a program that was seen to be there. */
export const NO_INTERPRETER =
  'what runs it is missing: the program that its first line names, or the C library that it was compiled for'

/** All that `#!/usr/bin/env python3` prints where there is none, in the words of GNU, BSD and BusyBox. */
const NOT_ON_PATH = /^\S*\benv: (?:can't execute )?['‘]?([^\s'’]+)['’]?: No such file or directory\s*$/

/** @throws CannotDo when only `env` ran: the failure says nothing of the services */
export function refuseUnstarted(name: string, { code, output }: Ended): void {
  const missing = code === 127 ? NOT_ON_PATH.exec(output)?.[1] : undefined
  if (missing !== undefined)
    throw new CannotDo(`${name} cannot be started: it needs ${missing}, which is not on its PATH`)
}

/**
 * The executables of a folder; where it has no command itself, those of the folders in it.
 * @param all named from the folder
 * @throws CannotDo when a command could not be started
 */
export function executablesAmong(all: readonly CommandFile[]): readonly string[] {
  const files = all.filter(({ name }) => !LEFT_BESIDE.test(name))
  const own = files.filter(({ name }) => !name.includes('/'))
  const there = own.some(({ name }) => kindOf(name)) ? own : files
  const problems = there.flatMap((file) => whyNotStarted(file) ?? [])
  if (!there.some(isCheck)) problems.push(...files.flatMap((file) => whyPassedOver(file) ?? []))
  if (problems.length > 0) throw new CannotDo(problems.join('\n'))
  return there.flatMap(({ name, executable }) => (executable ? [name] : []))
}

const isCheck = ({ name }: CommandFile): boolean => CHECKS.some((kind) => kind === kindOf(name))

/** Of a workload without a check: one that was meant to be its check. Beside another it may have been put aside on purpose. */
function whyPassedOver(file: CommandFile): string | undefined {
  const { name, executable, head } = file
  const isProgram = executable || SHEBANG.every((byte, at) => head?.[at] === byte)
  if (!isProgram || name.startsWith(HELPER)) return undefined
  if (!isCheck(file)) return slipIn(name, CHECKS)
  return `${name} never runs: put it beside the other commands, or call its folder ${HELPER}… if it is not to`
}

/** @returns why not; undefined: nothing speaks against it, or it is no command */
function whyNotStarted({ name, executable, head }: CommandFile): string | undefined {
  if (!kindOf(name)) return undefined
  const why = head && whyNotRead(head)
  if (why !== undefined) return `${name} ${why}`
  return executable ? undefined : `${name} is not executable: chmod +x ${name}`
}

/** @returns what goes on after its name; undefined: nothing in how it begins speaks against it */
export function whyNotRead(head: Uint8Array): string | undefined {
  const [one, two, three] = head
  if (one === undefined) return 'is empty'
  if ((one === 0xff && two === 0xfe) || (one === 0xfe && two === 0xff)) return 'is saved as UTF-16: save it as UTF-8'
  if (one === 0xef && two === 0xbb && three === 0xbf) {
    return 'begins with a byte order mark, so its first line is not seen: save it as UTF-8 without one'
  }
  if (one !== SHEBANG[0] || two !== SHEBANG[1]) {
    // programs have zeros near their beginning, and texts have none
    return head.includes(0) ? undefined : 'does not say what runs it: begin it with a line such as #!/usr/bin/env bash'
  }
  const end = head.indexOf(LF)
  const line = String.fromCharCode(...head.subarray(2, end < 0 ? head.length : end)).trimStart()
  if (!line.endsWith('\r')) return undefined
  const program = line
    .trimEnd()
    .split(/[\s/]+/)
    .at(-1)
  return `has Windows line ends, so the system looks for a program called "${program}\\r": save it with LF line ends`
}

const SHEBANG = [0x23, 0x21]
const LF = 0x0a
