// Files inside of files: what Butane, Ignition and cloud-config put on a machine. JSON is YAML, so one reader serves them all.

import { gunzipSync } from 'node:zlib'
import { isScalar } from 'yaml'
import { z } from 'zod'
import type { ConfFile } from '../../updates/engine/update-conf-text.ts'
import { UsageError } from '../exit.ts'
import { documentOf } from '../yaml.ts'

const DROP_INS = '/etc/systemd/system/locksmithd.service.d/'
const WANTED =
  /^\/etc\/(?:(?:flatcar|coreos)\/update\.conf|fleet\/fleet\.conf|zincati\/config\.d\/.*\.toml|systemd\/system\/locksmithd\.service\.d\/.*\.conf)$/

/** What is not as expected is the business of Butane, which refuses it. */
const TEXT = z.string().optional().catch(undefined)
const listOf = <T extends z.ZodType>(item: T) => z.array(item).catch([])

const RESOURCE = z.object({
  inline: TEXT,
  source: TEXT,
  compression: TEXT,
  local: TEXT,
  remote: z.unknown().optional(),
})
const DROP_IN = z.object({ name: TEXT, contents: TEXT, content: TEXT })
const UNITS = z
  .object({ units: listOf(z.object({ name: TEXT, dropins: listOf(DROP_IN), 'drop-ins': listOf(DROP_IN) })) })
  .catch({ units: [] })

const CONFIG = z.object({
  storage: z
    .object({ files: listOf(z.object({ path: TEXT, contents: RESOURCE.catch({}), append: listOf(RESOURCE) })) })
    .catch({ files: [] }),
  systemd: UNITS,
  write_files: listOf(z.object({ path: TEXT, content: TEXT, encoding: TEXT })),
  coreos: UNITS,
})

/** Whether it is Butane, Ignition or cloud-config. */
export const holdsFiles = (text: string): boolean =>
  /^\s*\{/.test(text)
    ? /"ignition"\s*:/.test(text)
    : /^\uFEFF?(?:variant:|#cloud-config|ignition:|storage:|write_files:)/m.test(text)

/**
 * Undefined: it is no such file. Line numbers are those of the outer file where it has the text as it is.
 * @throws UsageError where it cannot be read, or the text of a file that matters is not in it
 */
export function embeddedIn(text: string): readonly ConfFile[] | undefined {
  if (!holdsFiles(text)) return undefined
  const { document, lines, value } = documentOf(text)
  const config = CONFIG.parse(typeof value === 'object' && !Array.isArray(value) ? { ...value } : {})
  /** The text, moved down to the lines where it stands. */
  const placed = (inner: string, ...path: readonly (string | number)[]): string => {
    const node = document.getIn(path, true)
    if (!isScalar(node) || !node.range || /^\s*\{/.test(text)) return inner
    const { line } = lines.linePos(node.range[0])
    return '\n'.repeat(node.type?.startsWith('BLOCK') === true ? line : line - 1) + inner
  }
  const stored = config.storage.files.flatMap(({ path = '', contents, append }, index) => {
    const parts = WANTED.test(path) ? [contents, ...append].flatMap((part) => textOf(path, part) ?? []) : []
    return parts.length === 0
      ? []
      : [{ name: path, text: placed(parts.join(''), 'storage', 'files', index, 'contents', 'inline') }]
  })
  const written = config.write_files.flatMap(({ path = '', content, encoding }, index) => {
    if (!WANTED.test(path) || content === undefined) return []
    if (encoding === undefined) return [{ name: path, text: placed(content, 'write_files', index, 'content') }]
    const bytes = (): Buffer => Buffer.from(content, /b(?:ase)?64/.test(encoding) ? 'base64' : 'utf8')
    return [{ name: path, text: unpacked(path, bytes, encoding.startsWith('gz')) }]
  })
  const dropIns = DROP_IN_FIELDS.flatMap(([section, list, field]) =>
    config[section].units.flatMap((unit, index) =>
      (unit.name === 'locksmithd.service' ? unit[list] : []).map((one, at) => ({
        name: `${DROP_INS}${one.name ?? ''}`,
        text: placed(one[field] ?? '', section, 'units', index, list, at, field),
      })),
    ),
  )
  return [...stored, ...written, ...dropIns]
}

/** Of Butane and Ignition, and of cloud-config. */
const DROP_IN_FIELDS = [
  ['systemd', 'dropins', 'contents'],
  ['coreos', 'drop-ins', 'content'],
] as const

/** Undefined: it has none. */
function textOf(
  path: string,
  { inline, source, compression, local, remote }: z.infer<typeof RESOURCE>,
): string | undefined {
  if (inline !== undefined || (source ?? local ?? remote) === undefined) return inline
  const [, base64, data] = /^data:[^,]*?(;base64)?,(.*)$/s.exec(source ?? '') ?? []
  if (data === undefined) {
    const where = local ?? source ?? 'another place'
    throw new UsageError(`${path} comes from ${where}: check that file, or what Butane makes of this one`)
  }
  const bytes = (): Buffer => Buffer.from(decodeURIComponent(data), base64 === undefined ? 'utf8' : 'base64')
  return unpacked(path, bytes, compression === 'gzip')
}

function unpacked(path: string, bytes: () => Buffer, isCompressed: boolean): string {
  try {
    return (isCompressed ? gunzipSync(bytes()) : bytes()).toString('utf8')
  } catch (cause) {
    throw new UsageError(`the text of ${path} cannot be unpacked`, { cause })
  }
}
