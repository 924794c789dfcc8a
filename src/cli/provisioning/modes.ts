// Who may read what a config writes. zincati runs as a user of its own: it ends at a file that it cannot read, and passes over a
// folder that it cannot list.
//
// Sources: zincati 0.0.30, dist/systemd/system/zincati.service and src/config/inputs.rs; liboverdrop, src/lib.rs.

import { visit } from 'yaml'
import type { GivenFile } from '../../machine/conf/kind.ts'
import { NO_START } from '../../machine/conf/zincati.ts'
import { CONFIG, type Config } from './config.ts'
import { lineOf, type Parsed } from './fields.ts'
import { unread, withRemarks } from './unread.ts'

type Entry = Config['storage']['directories'][number]

const CONFIG_D = '/etc/zincati/config.d'
const [READ, LIST, ENTER] = [4, 5, 1]

/** The files as zincati gets them. */
export function asPermitted(files: readonly GivenFile[], parsed: Parsed): readonly GivenFile[] {
  const isOurs = ({ name, text }: GivenFile): boolean => name.startsWith(`${CONFIG_D}/`) && text !== ''
  if (!files.some(isOurs)) return files
  const { storage } = withOctals(parsed)
  const closed = storage.directories.findIndex((entry) => {
    const path = entry.path?.replace(/\/+$/, '')
    return path === CONFIG_D ? !may(LIST, entry) : path === '/etc/zincati' && !may(ENTER, entry)
  })
  return files.map((file) => {
    if (!isOurs(file)) return file
    if (closed >= 0) {
      return unread(file.name, 'zincati', {
        line: lineOf(parsed, ['storage', 'directories', closed, 'mode']),
        says: `closes ${storage.directories[closed]?.path} to the user zincati, who does not find the file`,
        remedy: 'write mode: 0755',
      })
    }
    const index = storage.files.findIndex((entry) => entry.path === file.name && !may(READ, entry))
    if (index < 0) return file
    const line = lineOf(parsed, ['storage', 'files', index, 'mode'])
    const says = `has a mode with which the user zincati cannot read the file: ${NO_START}`
    return withRemarks(file, [{ line, says, remedy: 'write mode: 0644', nature: 'refused' }])
  })
}

/** To Butane 0600 is octal, and to YAML 1.2 it is six hundred. */
function withOctals({ document }: Parsed): Config {
  const copy = document.clone()
  visit(copy, {
    Scalar(_, node) {
      const { value, source = '' } = node
      if (typeof value === 'number' && /^0[0-7]+$/.test(source)) node.value = Number.parseInt(source, 8)
    },
  })
  return CONFIG.parse({ ...copy.toJS({ maxAliasCount: -1 }) }) // its aliases were counted when it was read
}

/** zincati gets its number on the machine, so any but that of root may be its own. */
function may(wanted: number, { mode, user, group }: Entry): boolean {
  if (mode === undefined) return true
  const has = (shift: number): boolean => ((mode >> shift) & wanted) === wanted
  const isItsOwn = ({ name, id }: Entry['user']): boolean => name === 'zincati' || Boolean(id)
  return has(0) || (isItsOwn(user) && has(6)) || (isItsOwn(group) && has(3))
}
