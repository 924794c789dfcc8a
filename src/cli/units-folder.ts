// A folder of unit files, as people have it: with sub-folders and other files in it, and now and then one that is no valid
// unit. What is left out is said, with the reason.

import { readdirSync, statSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import type { DrawnUnit } from '../actions/units-arbitrary.ts'
import { findingsOf } from '../fleet/ctl/check.ts'
import { acceptsItself } from '../fleet/manager/read/ties.ts'
import { isRecognised } from '../fleet/unit-file/names.ts'
import { UnitFileInvalid } from '../fleet/unit-file/parse.ts'
import { parseTypedUnitFile } from '../fleet/unit-file/typed.ts'
import type { UnitOption } from '../fleet/unit-file/unit-file.ts'
import { doubtsOfOrder, doubtsOfUnit } from './doubts.ts'
import { isDropIn, warnOfDropIn } from './drop-ins.ts'
import { UsageError } from './exit.ts'
import { notice } from './notice.ts'
import { readText } from './read-text.ts'

/** What has nothing to do with units, however many files are in it. */
const PASSED_OVER = /^(?:\..*|node_modules)$/

const MOST_NAMED = 5

interface Read extends DrawnUnit {
  readonly file: string
  readonly options: readonly UnitOption[]
}

/**
 * The units of a folder, or of one file, and a line to people about each that is left out.
 * @throws UsageError where there is none
 */
export function readUnits(path: string): readonly DrawnUnit[] {
  const found = filesIn(path)
  const units = new Map<string, Read>()
  const leaveOut = (file: string, why: string): void => notice('left out', `${file}: ${why}`)
  for (const file of found.filter((each) => isRecognised(each))) {
    const name = basename(file)
    const read = unitIn(file)
    const same = units.get(name)
    if ('why' in read) leaveOut(file, read.why)
    else if (same === undefined) {
      units.set(name, { name, file, ...read })
      for (const doubt of doubtsOfUnit(name, read.options)) notice('mind', `${file}: ${doubt}`)
    } else if (same.text !== read.text) leaveOut(file, `${same.file} has the same name, and another text`)
  }
  for (const socket of [...units.values()].filter(isAcceptingSocket)) {
    const template = units.get(socket.name.replace(/@?\.socket$/, '@.service'))
    if (template === undefined) continue
    units.delete(template.name)
    leaveOut(
      template.file,
      `${socket.name} is to start it for each connection, and fleet puts no template on a machine`,
    )
  }
  const files = [...units.values()].map(({ name, options }) => ({ unit: name, options }))
  for (const doubt of doubtsOfOrder(files)) notice('mind', `${path}: ${doubt}`)
  for (const file of found.filter(isDropIn)) warnOfDropIn(file)
  const others = found.filter((each) => !isRecognised(each) && !isDropIn(each)).map((each) => relative(path, each))
  if (units.size === 0) {
    const has = found.length === 0 ? 'is empty' : `has no valid unit file among its ${found.length}`
    throw new UsageError(`${path}: ${has}, expected some like my-app@.service`)
  }
  if (others.length > 0) {
    const more = others.length > MOST_NAMED ? ` and ${others.length - MOST_NAMED} more` : ''
    leaveOut(path, `${others.slice(0, MOST_NAMED).join(', ')}${more}, since fleet runs no such units`)
  }
  return [...units.values()].map(({ name, text }) => ({ name, text }))
}

const isAcceptingSocket = (unit: Read): boolean => unit.name.endsWith('.socket') && acceptsItself(unit)

/** In an order that does not hang on the file system. A link to a folder is not followed: it could lead round in circles. */
function filesIn(path: string): readonly string[] {
  try {
    if (!statSync(path).isDirectory()) return [path]
    return readdirSync(path, { withFileTypes: true })
      .filter(({ name }) => !PASSED_OVER.test(name))
      .toSorted((one, other) => (one.name < other.name ? -1 : 1))
      .flatMap((entry) => {
        const below = join(path, entry.name)
        return entry.isDirectory() ? filesIn(below) : [below]
      })
  } catch (cause) {
    if (cause instanceof UsageError) throw cause
    const { code = String(cause) } = cause as NodeJS.ErrnoException
    throw new UsageError(`${path}: ${code === 'ENOENT' ? 'there is no such folder' : code}`, { cause })
  }
}

function unitIn(file: string): Pick<Read, 'text' | 'options'> | { readonly why: string } {
  try {
    const text = readText(file)
    const options = parseTypedUnitFile(text)
    const problem = findingsOf(basename(file), options).find(({ kind }) => kind === 'problem')
    if (problem) return { why: problem.text }
    return { text, options }
  } catch (error) {
    if (error instanceof UsageError) return { why: error.message.replace(`${file}: `, '') }
    if (error instanceof UnitFileInvalid) return { why: error.message }
    throw error
  }
}
