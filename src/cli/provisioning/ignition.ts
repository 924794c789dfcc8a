// Ignition reads less than the YAML that is read here: JSON alone, of a version that it knows. With anything else a machine does not boot.
//
// Source: Ignition, docs/specs.md and docs/getting-started.md.

import { MARK } from '../../machine/conf/written.ts'
import type { Config } from './config.ts'

/** Butane takes JSON too, and is told by its variant. */
export const isIgnition = (text: string, { variant }: Config): boolean => /^\s*\{/.test(text) && variant === undefined

/** Undefined: it is not refused for its form. */
export function whyRefused(text: string, { ignition: { version } }: Config): string | undefined {
  const refuses = 'Ignition refuses it, and the machine does not boot'
  if (text.startsWith(MARK)) return `${refuses}: save it as UTF-8 without a byte-order mark`
  try {
    JSON.parse(text)
  } catch (error) {
    return `${refuses}: it is not JSON (${(error as SyntaxError).message.replaceAll(/\s+/g, ' ')})`
  }
  if (/^[23]\.\d+\.0(?:-experimental)?$/.test(version ?? '')) return undefined
  const has = version === undefined ? 'is missing, or is no string' : `is "${version}"`
  return `${refuses}: ignition.version ${has}, expected one such as "3.4.0"`
}
