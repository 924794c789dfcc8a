// docs/TRACK-RECORD.md, section by section: each command measures one, and leaves the others as they are.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { writeFormatted } from '../write-formatted.ts'

const PAGE = 'docs/TRACK-RECORD.md'

/** Puts it in the place of the one with the same heading, or at the end. */
export function writeSection(section: string): void {
  const headingOf = (text: string): string | undefined => /^#+ .*/.exec(text)?.[0]
  const sections = readFileSync(join(import.meta.dirname, '../..', PAGE), 'utf8').split(/^(?=## )/m)
  const at = sections.findIndex((each) => headingOf(each) === headingOf(section))
  sections.splice(at === -1 ? sections.length : at, 1, `${section.trim()}\n\n`)
  writeFormatted(PAGE, sections.join(''))
}
