// The text of a value that YAML may take for a number, a flag or a date.

import type { Scalar } from 'yaml'

export interface ScalarText {
  readonly text: string
  readonly isNumber?: boolean
  /** As it stands in the file, where Compose would hand a service another text: 7 for `007`, a time of day with a date. */
  readonly written?: string
}

/** Compose reads these as numbers too, and dates as instants. */
const TEXT_HERE_ONLY =
  /^(?:[-+]?(?:0[bB][01_]+|0[oO][0-7_]+|0[xX][\da-fA-F_]+|\d[\d_]*(?:\.[\d_]*)?)|\d{4}-\d\d?-\d\d?(?:[Tt ]\d\d?:.*)?)$/

/** Undefined: it has no value. */
export function scalarText({ value, source = '', type, tag }: Scalar): ScalarText | undefined {
  const isBare = type === 'PLAIN' && !tag?.endsWith(':str')
  // behind a tag of Compose's own the parser takes anything for a text
  if (value === null || (isBare && /^(?:|~|null|Null|NULL)$/.test(source))) return undefined
  if (value instanceof Uint8Array) return { text: new TextDecoder().decode(value) }
  if (typeof value === 'number') return numberText(value, source)
  if (typeof value === 'boolean' && /^(?:true|false)$/i.test(source)) return { text: String(value) }
  const isDoubtful = isBare && tag === undefined && TEXT_HERE_ONLY.test(source)
  return isDoubtful ? { text: source, written: source } : { text: source }
}

function numberText(value: number, written: string): ScalarText {
  // too large for a number, as the hash 1234e567 is
  if (!Number.isFinite(value)) return /\d/.test(written) ? { text: written } : { text: written, written }
  const number = (text: string, isAgreed: boolean): ScalarText => ({
    text,
    isNumber: true,
    ...(isAgreed ? {} : { written }),
  })
  // a whole number as it is written: it may be a password of twenty digits, or begin with 0
  if (/^[-+]?\d+$/.test(written)) {
    return number(written, /^-?(?:0|[1-9]\d*)$/.test(written) && value >= -(2 ** 63) && value < 2 ** 64)
  }
  // `0o755` as `0755`, its older form: so a mode stays one
  if (written.startsWith('0o')) return number(`0${written.slice(2)}`, false)
  if (written.startsWith('0x')) return number(String(value), Number.isSafeInteger(value))
  // beyond these Compose writes an exponent
  return number(String(value), Object.is(value, 0) || (Math.abs(value) >= 1e-4 && Math.abs(value) < 1e6))
}
