// Whether a config is a cloud-config: to whoever wrote it, and to a machine, which looks at the first line alone and drops nothing
// from it but the space at its end.
//
// Source: coreos-cloudinit, config/config.go.

import { MARK } from '../../machine/conf/written.ts'

const hasHeader = (text: string): boolean => /^#cloud-config[^\S\n]*(?:\n|$)/.test(text)

/** Whether it has a section that no other kind of config has. */
export const hasCloudSections = (value: unknown): boolean =>
  ['coreos', 'write_files', 'write-files'].some((key) => Object.hasOwn(Object(value), key))

export const isMeantAsCloudConfig = (text: string, value: unknown): boolean =>
  hasHeader(text) || (/^\uFEFF?#cloud-config/m.test(text) && hasCloudSections(value))

/** Why a machine passes over all of it; undefined: it does not. */
export function whyIgnored(text: string, value: unknown): string | undefined {
  if (hasHeader(text) || !hasCloudSections(value)) return undefined
  const remedy = text.startsWith(MARK)
    ? 'save it as UTF-8 without a byte-order mark'
    : 'write that alone in a line, above all else'
  return `has no effect unless the first line is #cloud-config: ${remedy}`
}
