// Lengths of time as systemd writes them: `5` (seconds), `100ms`, `1min 30s`, `infinity`.
//
// Source: systemd.time(7), "Parsing Time Spans".

const MS_PER_UNIT: ReadonlyMap<string, number> = new Map([
  ...named(0.001, 'us', 'usec', '\u00b5s', '\u03bcs'),
  ...named(1, 'ms', 'msec'),
  ...named(1_000, '', 's', 'sec', 'second', 'seconds'),
  ...named(60_000, 'm', 'min', 'minute', 'minutes'),
  ...named(3_600_000, 'h', 'hr', 'hour', 'hours'),
  ...named(86_400_000, 'd', 'day', 'days'),
  ...named(604_800_000, 'w', 'week', 'weeks'),
  ...named(2_629_800_000, 'M', 'month', 'months'),
  ...named(31_557_600_000, 'y', 'year', 'years'),
])

/** A number with its unit; one without a unit ends at a space. */
const PART = /(\+?\d+(?:\.\d+)?|\.\d+)(?:\s*([a-zM\u00b5\u03bc]+)\s*|\s+|$)/gy

/** Milliseconds; Infinity for `infinity`; undefined: the text is no length of time. */
export function parseTimeSpan(text: string): number | undefined {
  const trimmed = text.trim()
  if (trimmed === 'infinity') return Infinity
  let [total, read] = [0, 0]
  for (const [part, number, unit = ''] of trimmed.matchAll(PART)) {
    const ms = MS_PER_UNIT.get(unit)
    if (ms === undefined) return undefined
    total += Number(number) * ms
    read += part.length
  }
  return read > 0 && read === trimmed.length ? total : undefined
}

function named(ms: number, ...names: readonly string[]): readonly (readonly [string, number])[] {
  return names.map((name) => [name, ms] as const)
}
