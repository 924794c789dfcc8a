// The options of a file as systemd reads what fleet has written. fleet ends a value at the first line without a backslash at its end;
// systemd leaves out comments first, and does not go on after a backslash that is escaped.
//
// Source: systemd.syntax(7); src/shared/conf-parser.c, config_parse.

import type { UnitOption } from '../../unit-file/unit-file.ts'

const COMMENT = /^\s*[#;]/
const GOES_ON = /(?<!\\)(?:\\\\)*\\$/

/** Each with its value in one line. */
export function joinedOptions(options: readonly UnitOption[]): readonly UnitOption[] {
  if (!options.some(({ value }) => value.includes('\n'))) return options
  return [...Map.groupBy(options, ({ section }) => section)].flatMap(([section, own]) =>
    joinedLines(own.flatMap(({ name, value }) => `${name}=${value}`.split('\n'))).flatMap((line) => {
      const at = line.indexOf('=')
      return at < 0 ? [] : { section, name: line.slice(0, at).trim(), value: line.slice(at + 1).trim() }
    }),
  )
}

/** The value ends in a comment, so that systemd takes the next line for the rest of it. */
export function isLeftOpen({ value }: UnitOption): boolean {
  const lines = value.split('\n')
  return lines.length > 1 && GOES_ON.test(lines.findLast((line) => !COMMENT.test(line)) ?? '')
}

function joinedLines(lines: readonly string[]): readonly string[] {
  const whole = ['']
  for (const line of lines.filter((each) => !COMMENT.test(each))) {
    const goesOn = GOES_ON.test(line)
    whole[whole.length - 1] += goesOn ? `${line.slice(0, -1)} ` : line
    if (!goesOn) whole.push('')
  }
  return whole
}
