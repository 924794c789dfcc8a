// Files that a machine gets and nothing reads. Each stays as an empty one with a remark, so that what the machine does without it is
// said too.
//
// Sources: zincati, docs/usage/configuration.md and src/config/inputs.rs; liboverdrop, src/lib.rs; coreos-cloudinit,
// initialize/config.go and system/update.go.

import { posix } from 'node:path'
import { confKind, type ConfKind, type GivenFile } from '../../machine/conf/kind.ts'
import type { Remark } from '../../machine/conf/remark.ts'
import { closestName } from '../../runtime/meant.ts'
import { realPath } from './twice.ts'

export const unread = (name: string, kind: ConfKind, remark: Omit<Remark, 'file'>): GivenFile => ({
  ...{ name, kind, text: '' },
  remarks: [{ file: name, ...remark }],
})

export const withRemarks = (file: GivenFile, more: readonly Omit<Remark, 'file'>[]): GivenFile =>
  more.length === 0
    ? file
    : { ...file, remarks: [...(file.remarks ?? []), ...more.map((remark) => ({ file: file.name, ...remark }))] }

const CONFS = ['/etc/flatcar/update.conf', '/etc/coreos/update.conf', '/etc/fleet/fleet.conf']

/** Where a daemon would find it, if its path is a slip of that. */
function pathMeant(path: string): string | undefined {
  const onMachine = path.replace(/^(?:.*\/)?etc\//, '/etc/')
  if (!path.endsWith('.toml')) return CONFS.includes(onMachine) ? undefined : closestName(onMachine, CONFS)
  const [, folder = ''] = /^(\/[^/]+\/[^/]+)\//.exec(onMachine) ?? []
  // a folder of somebody's own, such as /src/zincati, is as near
  const isSlip = closestName(folder, ['/etc/zincati']) !== undefined && /^\/(?:etc|ect)\//.test(folder)
  return isSlip ? `/etc/zincati/config.d/${posix.basename(path)}` : undefined
}

/** Undefined: its daemon finds it, or it is not meant for one of them. */
export function misnamed(path: string): GivenFile | undefined {
  const stem = posix.parse(path).name.replace(/^\.+/, '')
  if (/(?:^|\/)etc\/zincati\/(?!config\.d\/[^./][^/]*\.toml$)/.test(path)) {
    const says = 'is passed over: zincati reads what lies in config.d itself, ends in .toml and is not hidden'
    return unread(path, 'zincati', { line: 0, says, remedy: `name it /etc/zincati/config.d/${stem}.toml` })
  }
  if (/(?:^|\/)etc\/systemd\/system\/locksmithd\.service\.d\/(?!.*\.conf$)/.test(path)) {
    const says = 'is passed over: systemd reads no drop-in whose name does not end in .conf'
    return unread(path, 'locksmithd.service', { line: 0, says, remedy: `name it ${posix.dirname(path)}/${stem}.conf` })
  }
  const meant = pathMeant(path)
  const kind = meant === undefined ? undefined : confKind({ name: meant, text: '' })
  return kind && unread(path, kind, { line: 0, says: 'lies where no daemon looks', remedy: `name it ${meant}` })
}

/** By the `variant` of Butane. */
const SYSTEMS = new Map<string, { kind: ConfKind; lacks: readonly ConfKind[]; says: string; remedy: string }>([
  [
    'fcos',
    {
      kind: 'zincati',
      lacks: ['update.conf', 'locksmithd.service'],
      says: 'is for Flatcar, and has no effect on Fedora CoreOS',
      remedy: 'configure zincati, in /etc/zincati/config.d, or write variant: flatcar',
    },
  ],
  [
    'flatcar',
    {
      kind: 'update.conf',
      lacks: ['zincati'],
      says: 'is for Fedora CoreOS, and has no effect on Flatcar',
      remedy: 'write /etc/flatcar/update.conf, or variant: fcos',
    },
  ],
])

/** The file as it counts on the system that the config is for, where it says which. */
export function onSystem(file: GivenFile, variant = ''): GivenFile {
  const system = SYSTEMS.get(variant)
  if (!system?.lacks.some((kind) => kind === confKind(file))) return file
  return unread(file.name, system.kind, { line: 0, says: system.says, remedy: system.remedy })
}

/**
 * cloud-config replaces a file with the next of its path. The one for `coreos.update` is the last, and is made before any is written.
 * @param files in the order in which they are written
 */
export const lastWritten = (files: readonly GivenFile[]): readonly GivenFile[] =>
  files.map((file, index) => {
    const kind = confKind(file)
    const isReplaced = files.slice(index + 1).some(({ name }) => realPath(name) === realPath(file.name))
    if (!isReplaced || kind === undefined || file.text.trim() === '') return file
    return unread(file.name, kind, {
      line: file.text.search(/[^\n]/) + 1,
      says: 'is lost with the rest of its file, which a later entry or coreos.update writes anew',
      remedy: 'put all its settings in one place',
    })
  })
