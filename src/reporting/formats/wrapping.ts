// Lists as lines of a fixed width: a report is the same wherever it is read, so no terminal is asked for its own.

import { line, type Shown } from './shown.ts'

const WIDTH = 100
const MOST_LINES = 4

/** Names after a head, separated by commas, later lines indented below the first. None: no line at all. */
export function commaLines(
  head: Shown,
  indent: number,
  names: readonly string[],
  mostLines = MOST_LINES,
): readonly Shown[] {
  if (names.length === 0) return []
  const lines: string[] = []
  let text = ''
  for (const [index, name] of names.entries()) {
    const piece = name + (index === names.length - 1 ? '' : ', ')
    if (text !== '' && indent + text.length + piece.length > WIDTH) {
      if (lines.length === mostLines - 1)
        return laidOut(head, indent, [...lines, `${text}and ${names.length - index} more`])
      lines.push(text)
      text = ''
    }
    text += piece
  }
  return laidOut(head, indent, [...lines, text])
}

const laidOut = (head: Shown, indent: number, lines: readonly string[]): readonly Shown[] =>
  lines.map((text, index) => line`${index === 0 ? head : ' '.repeat(indent)}${text.trimEnd()}`)
