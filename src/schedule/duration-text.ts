// How long something takes, as people write it: `90s`, `2m`, `1 h 30 min`.

export const DAY_MS = 86_400_000

const UNITS: Readonly<Record<string, number>> = {
  ...{ ms: 1, s: 1_000, sec: 1_000, m: 60_000, min: 60_000 },
  ...{ h: 3_600_000, d: DAY_MS },
}

/** In milliseconds; undefined: it is none, or none above 0. */
export function durationIn(text: string): number | undefined {
  const compact = text.toLowerCase().replaceAll(/\s+/g, '')
  if (!/^(?:\d+(?:\.\d+)?[a-z]+)+$/.test(compact)) return undefined
  let ms = 0
  for (const [, amount, unit = ''] of compact.matchAll(/(\d+(?:\.\d+)?)([a-z]+)/g))
    ms += Number(amount) * (UNITS[unit] ?? NaN)
  return ms >= 1 ? Math.round(ms) : undefined // NaN is no more than 1 either
}
