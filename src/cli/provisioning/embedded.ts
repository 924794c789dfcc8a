// Files inside of files: what Butane, Ignition, cloud-config and Container Linux Configs put on a machine. JSON is YAML, so one reader
// serves them all.

import { basename } from 'node:path'
import { isScalar } from 'yaml'
import type { GivenFile } from '../../machine/conf/kind.ts'
import type { ConfFile } from '../../updates/engine/update-conf-text.ts'
import { UsageError } from '../exit.ts'
import { notice } from '../notice.ts'
import { documentOf } from '../yaml.ts'
import { CONFIG, type Config } from './config.ts'
import { startsEtcd } from './etcd.ts'
import { filesOfFields } from './fields.ts'
import { fleetConfOfFields } from './fleet.ts'
import { isMeantAsCloudConfig, whyIgnored } from './header.ts'
import { isIgnition, whyRefused } from './ignition.ts'
import { asPermitted } from './modes.ts'
import { isNeighbour, ofOtherUnit, otherUnitOf } from './other-units.ts'
import { isElsewhere, refuseElsewhere, textOf, treesLeftOut, unpacked } from './resource.ts'
import { slipsOfFile } from './slips.ts'
import { filesOfSwitches } from './switches.ts'
import { refuseTwice } from './twice.ts'
import { lastWritten, misnamed, onSystem, withRemarks } from './unread.ts'
import { zoneOf } from './zone.ts'

const UNITS = '/etc/systemd/system/'
const WANTED =
  /^\/etc\/(?:(?:flatcar|coreos)\/update\.conf|fleet\/fleet\.conf|zincati\/config\.d\/.*\.toml|systemd\/system\/locksmithd\.service\.d\/.*\.conf)$/

const isOfNeighbour = (path: string): boolean =>
  path.startsWith(UNITS) && path.endsWith('.conf') && isNeighbour(otherUnitOf(path))

/** Whether it is one of these. */
export const holdsFiles = (text: string): boolean =>
  /^\s*\{/.test(text)
    ? /"ignition"\s*:/.test(text)
    : /^\uFEFF?(?:variant:|#cloud-config|ignition:|storage:|systemd:|coreos:|update:|locksmith:|write[_-]files:)/m.test(
        text,
      )

/** What a machine gets. */
export interface Provisioned<File = GivenFile> {
  readonly files: readonly File[]
  /** The time zone that it is given. */
  readonly zone?: string | undefined
  /** It is made a member of etcd. */
  readonly isMember?: boolean | undefined
}

/** @param each the least important first */
export const together = <File>(each: readonly Provisioned<File>[]): Provisioned<File> => ({
  files: each.flatMap(({ files }) => files),
  zone: each.findLast(({ zone }) => zone !== undefined)?.zone,
  isMember: each.some(({ isMember }) => isMember),
})

/**
 * The file, or what it holds.
 * @param isStrict a config that a machine passes over for its first line is refused, and not taken as it was meant
 * @throws UsageError where it is of a kind that holds files, and has none that matters, or is of a unit that does not
 */
export function provisionedBy(file: ConfFile, isStrict = false): Provisioned {
  try {
    const inner = embeddedIn(file.text)
    if (inner === undefined) return { files: byItself(file) }
    if (inner.files.length === 0) {
      const unread = inner.leftOut.map((what) => `; not read: ${what}`).join('')
      throw new UsageError(`holds no update.conf, fleet.conf or TOML of zincati${unread}`)
    }
    if (inner.ignored !== undefined) {
      if (isStrict) throw new UsageError(inner.ignored)
      notice('mind', `${file.name}: is taken as it was meant, but ${inner.ignored}`)
    }
    for (const what of inner.leftOut) notice('left out', `${file.name}: ${what}, which may overrule this`)
    return inner
  } catch (cause) {
    throw cause instanceof UsageError ? new UsageError(`${file.name}: ${cause.message}`, { cause }) : cause
  }
}

function byItself(file: ConfFile): readonly GivenFile[] {
  const unit = otherUnitOf(file.name)
  if (unit === undefined) return [misnamed(file.name) ?? file]
  const files = ofOtherUnit(file, unit)
  if (files.length > 0) return files
  throw new UsageError(
    `is of the unit ${unit}, and sets nothing for locksmithd or fleetd: seatrial fleetctl verify-unit checks units`,
  )
}

interface Embedded extends Provisioned {
  /** What it takes in from elsewhere, a sentence each. */
  readonly leftOut: readonly string[]
  /** Why a machine gets none of it. */
  readonly ignored: string | undefined
}

/**
 * Undefined: it is no such file. Line numbers are those of the outer file where it has the text as it is.
 * @throws UsageError where it cannot be read, or the text of a file that matters is not in it
 */
export function embeddedIn(text: string): Embedded | undefined {
  if (!holdsFiles(text)) return undefined
  const parsed = documentOf(text, true)
  const { document, lines, value } = parsed
  const config = CONFIG.parse(typeof value === 'object' && !Array.isArray(value) ? { ...value } : {})
  refuseTwice(config, parsed)
  /** The text, moved down to the lines where it stands. */
  const placed = (inner: string, ...path: readonly (string | number)[]): string => {
    const node = document.getIn(path, true)
    if (!isScalar(node) || !node.range || /^\s*\{/.test(text)) return inner
    const { line } = lines.linePos(node.range[0])
    return '\n'.repeat(node.type?.startsWith('BLOCK') === true ? line : line - 1) + inner
  }
  const stored = config.storage.files.flatMap(({ path = '', contents, append }, index) => {
    const passedOver = misnamed(path)
    if (passedOver) return [passedOver]
    const isWanted = WANTED.test(path) || (isOfNeighbour(path) && ![contents, ...append].some(isElsewhere))
    const parts = isWanted ? [contents, ...append].map((part) => textOf(path, part)) : []
    // what is appended goes on from the lines of the first part
    const first = parts.findIndex((part) => part !== undefined)
    const field = first === 0 ? ['contents'] : ['append', first - 1]
    const slips = WANTED.test(path) ? slipsOfFile(index, parsed, isIgnition(text, config)) : []
    if (first < 0 && slips.length === 0) return []
    const inner = placed(parts.join(''), 'storage', 'files', index, ...field, 'inline')
    return [withRemarks({ name: path, text: inner }, slips)]
  })
  const written = (['write_files', 'write-files'] as const).flatMap((list) =>
    config[list].flatMap(({ path = '', content, encoding = '' }, index) => {
      const passedOver = misnamed(path)
      if (passedOver) return [passedOver]
      if (!(WANTED.test(path) || isOfNeighbour(path)) || content === undefined) return []
      const [isBase64, isCompressed] = [/b(?:ase)?64/.test(encoding), encoding.startsWith('gz')]
      const isText = typeof content === 'string'
      if (isText && !isBase64 && !isCompressed) return [{ name: path, text: placed(content, list, index, 'content') }]
      const bytes = (): Buffer => (isText ? Buffer.from(content, isBase64 ? 'base64' : 'utf8') : Buffer.from(content))
      return [{ name: path, text: unpacked(path, bytes, isCompressed) }]
    }),
  )
  const dropIns = DROP_IN_FIELDS.flatMap(([section, list, field]) =>
    config[section].units.flatMap((unit, index) =>
      unit[list].flatMap((one, at) => {
        const name = `${UNITS}${unit.name}.d/${one.name ?? ''}`
        const file = { name, text: placed(one[field] ?? '', section, 'units', index, list, at, field) }
        if (unit.name !== 'locksmithd.service') return isOfNeighbour(name) ? file : []
        if (!name.endsWith('.conf'))
          throw new UsageError(`${name}: systemd reads no drop-in whose name does not end in .conf`)
        if (one.contents_local !== undefined) refuseElsewhere(name, one.contents_local)
        return file
      }),
    ),
  )
  const listed = [...asPermitted(stored, parsed), ...written, ...dropIns].flatMap((file) =>
    isOfNeighbour(file.name) ? ofOtherUnit(file, otherUnitOf(file.name) ?? '') : file,
  )
  const all = [...listed, ...filesOfFields(text, parsed), ...fleetConfOfFields(parsed)]
  const kept = isMeantAsCloudConfig(text, value) ? lastWritten(all) : all
  const files = [...asSystemdReads(kept), ...filesOfSwitches(config, parsed)].map((file) =>
    onSystem(file, config.variant),
  )
  const machine = { files, zone: zoneOf(config, parsed), isMember: startsEtcd(config, parsed) }
  const ignored = isIgnition(text, config) ? whyRefused(text, config) : whyIgnored(text, value)
  return { ...machine, leftOut: [...othersTakenIn(config), ...treesLeftOut(config)], ignored }
}

/** Older tools write these fields though they are empty. */
const othersTakenIn = ({ ignition }: Config): readonly string[] =>
  Object.entries(ignition.config).flatMap(([how, others]) =>
    /"(?:inline|local|source)":"/.test(JSON.stringify(others)) ? `ignition.config.${how} takes in another config` : [],
  )

/** Drop-ins count in the order of their names, wherever they are listed. */
function asSystemdReads(files: readonly GivenFile[]): readonly GivenFile[] {
  const { dropIns = [], others = [] } = Object.groupBy(files, ({ name }) =>
    name.includes('.service.d/') ? 'dropIns' : 'others',
  )
  return [...others, ...dropIns.toSorted((one, other) => (basename(one.name) < basename(other.name) ? -1 : 1))]
}

/** Of Butane and Ignition, and of cloud-config. */
const DROP_IN_FIELDS = [
  ['systemd', 'dropins', 'contents'],
  ['coreos', 'drop-ins', 'content'],
  ['coreos', 'drop_ins', 'content'],
] as const
