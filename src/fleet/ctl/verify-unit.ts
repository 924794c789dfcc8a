// `verify-unit`: what is wrong with a unit file, before it is submitted. It asks no server.

import { simulatedFiles } from '../manager/machine-files.ts'
import { definitionOf } from '../manager/read/definition.ts'
import { UnitFileInvalid } from '../unit-file/parse.ts'
import { notContinued, parseTypedUnitFile } from '../unit-file/typed.ts'
import type { UnitOption } from '../unit-file/unit-file.ts'
import { type Finding, findingsOf } from './check.ts'
import { baseName } from './names.ts'
import { CTL_EXIT, type CtlExit, CtlFailed, type Terminal } from './terminal.ts'

/**
 * Exit code 2: something is wrong with a file; a warning alone is none. The name is the file's own: `.service` is not
 * appended, so that a file without a type is found out.
 * @throws CtlFailed where a file cannot be read
 */
export function verifyUnits(terminal: Terminal, paths: readonly string[]): CtlExit {
  const wrong = paths.filter((path) => !verifies(terminal, path))
  return wrong.length === 0 ? CTL_EXIT.ok : CTL_EXIT.invalid
}

function verifies(terminal: Terminal, path: string): boolean {
  const file = terminal.readFile(path)
  if (file.kind === 'garbled') {
    terminal.err(`${path}: ${file.why}`)
    return false
  }
  if (file.kind !== 'text')
    throw new CtlFailed(`${path}: ${file.kind === 'absent' ? 'there is no such file' : file.why}`)
  const findings = findingsIn(path, file.text)
  for (const { kind, text, option, line = option && lineOf(file.text, option) } of findings) {
    terminal.err(`${path}${line === undefined ? '' : `:${line}`}: ${kind === 'warning' ? 'warning: ' : ''}${text}`)
  }
  const fine = findings.every(({ kind }) => kind === 'warning')
  if (fine) terminal.out(`${path}: a valid unit file`)
  return fine
}

interface Found extends Finding {
  readonly line?: number
}

function findingsIn(path: string, text: string): readonly Found[] {
  try {
    const [unit, options] = [baseName(path), parseTypedUnitFile(text)]
    const ofFleet = findingsOf(unit, options)
    const findings = ofFleet.some(({ kind }) => kind === 'problem')
      ? ofFleet
      : [...badSetting(unit, options), ...ofFleet]
    const line = notContinued(text)
    return line === undefined ? findings : [...findings, { kind: 'warning', text: NOT_CONTINUED, line }]
  } catch (error) {
    if (error instanceof UnitFileInvalid) return [{ kind: 'problem', text: error.message }]
    throw error
  }
}

/** fleet takes such a unit, and systemd never starts it. A template is read as one of its instances. */
function badSetting(unit: string, options: readonly UnitOption[]): readonly Finding[] {
  const on = { files: simulatedFiles('any', 1), defaults: { stopTimeoutMs: 0 } }
  const read = definitionOf(unit.replace('@.', '@1.'), { options, hash: '' }, on)
  return read.kind === 'bad-setting' ? [{ kind: 'problem', text: `systemd refuses it: ${read.reason}` }] : []
}

const NOT_CONTINUED = 'a space after the backslash: the next line does not belong to this one'

/** The first line that sets the option to this value; undefined where the value goes over several. */
function lineOf(text: string, { name, value }: UnitOption): number | undefined {
  const at = text.split('\n').findIndex((line) => {
    const equals = line.indexOf('=')
    return line.slice(0, equals).trim() === name && line.slice(equals + 1).trim() === value
  })
  return at === -1 ? undefined : at + 1
}
