// What is meant for a daemon and does not reach it, for a slip in the name of its unit, or in that of a field.
//
// Sources: Butane's specifications; coreos-cloudinit, Documentation/cloud-config.md.

import type { Remark } from '../../machine/conf/remark.ts'
import { closestName } from '../../runtime/meant.ts'
import type { Config } from './config.ts'
import { entriesAt, type Parsed } from './fields.ts'
import { lineOfKey } from './misplaced.ts'

type Slip = Omit<Remark, 'file'>

const COMMON = ['name', 'mask', 'enabled', 'enable']
const FIELDS = {
  systemd: [...COMMON, 'dropins', 'contents', 'contents_local'],
  coreos: [...COMMON, 'drop-ins', 'drop_ins', 'content', 'command', 'runtime'],
}

export const slipsAbout = (unit: string, config: Config, parsed: Parsed): readonly Slip[] => [
  ...(['systemd', 'coreos'] as const).flatMap((section) =>
    config[section].units.flatMap(({ name = '' }, index) => {
      const at = (field: string): number => lineOfKey(parsed, [section, 'units', index, field])
      const written = entriesAt(parsed.value, `${section}.units.${index}`).map(([field]) => field)
      if (name === unit) {
        const known = FIELDS[section]
        return written.flatMap((field) => (known.includes(field) ? [] : ofField(at(field), unit, field, known)))
      }
      // one that is given a text is somebody's own
      const isOwn = written.some((field) => field.startsWith('content'))
      return !isOwn && isSlipOf(unit, name) ? [ofName(at('name'), unit, name)] : []
    }),
  ),
  ...config.storage.links.flatMap(({ path = '', target }, index) => {
    const [, name = ''] = /^\/etc\/systemd\/system\/([^/]+)$/.exec(path) ?? []
    if (target !== '/dev/null' || !isSlipOf(unit, name)) return []
    return [ofName(lineOfKey(parsed, ['storage', 'links', index, 'path']), unit, name)]
  }),
]

const isSlipOf = (unit: string, name: string): boolean =>
  name !== unit && [name, `${name}.service`].some((each) => each === unit || closestName(each, [unit]) !== undefined)

const ofName = (line: number, unit: string, name: string): Slip => ({
  line,
  says: `names the unit "${name}", which there is not, did you mean "${unit}"?`,
  remedy: `write ${unit}`,
})

function ofField(line: number, unit: string, field: string, known: readonly string[]): Slip {
  const better = closestName(field, known) ?? known.find((each) => field.startsWith(each))
  const says = `gives ${unit} the field "${field}", which a unit does not have`
  return better === undefined
    ? { line, says, remedy: 'remove it: mask: true switches a daemon off' }
    : { line, says: `${says}, did you mean "${better}"?`, remedy: `write ${better}` }
}

const OF_FILE = ['path', 'contents', 'append', 'overwrite', 'mode', 'user', 'group', 'filesystem']
const OF_CONTENTS = [
  'inline',
  'local',
  'source',
  'remote',
  'compression',
  'verification',
  'http_headers',
  'httpHeaders',
]

const OF_BUTANE = new Set(['inline', 'local'])

/** Of an entry of storage.files. Butane and Ignition only warn of a field that they do not know, and write the file without it. */
export function slipsOfFile(index: number, parsed: Parsed, isIgnition: boolean): readonly Slip[] {
  const entry = ['storage', 'files', index]
  const strangers = (path: typeof entry, known: readonly string[]): readonly Slip[] =>
    entriesAt(parsed.value, path.join('.')).flatMap(([field]) => {
      if (known.includes(field)) return []
      const better = closestName(field, known)
      const home = OF_CONTENTS.includes(field) ? 'move it below contents' : `write one of ${known.join(', ')}`
      const says = `has the field "${field}", which has no effect there`
      return { line: lineOfKey(parsed, [...path, field]), says, remedy: better ? `write ${better}` : home }
    })
  const contents = [...entry, 'contents']
  const isText = entriesAt(parsed.value, entry.join('.')).some(
    ([field, value]) => field === 'contents' && typeof value === 'string',
  )
  const asText = { says: 'has a text as contents, which Butane refuses', remedy: 'write contents: { inline: … }' }
  const untranslated = entriesAt(parsed.value, contents.join('.')).filter(
    ([field]) => isIgnition && OF_BUTANE.has(field),
  )
  return [
    ...untranslated.map(([field]) => ({
      line: lineOfKey(parsed, [...contents, field]),
      says: `has the field "${field}", which only Butane knows: Ignition leaves the file empty`,
      remedy: 'write source with a data: URL, or have Butane make this config',
    })),
    ...strangers(entry, OF_FILE),
    ...(isText ? [{ line: lineOfKey(parsed, contents), ...asText }] : strangers(contents, OF_CONTENTS)),
  ]
}
