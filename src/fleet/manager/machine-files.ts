// The files that units may count on, the same on every machine of either world: CoreOS wrote the machine's addresses to
// /etc/environment, and specifiers such as %m and %H stand for what is in others.

import { md5 } from '@noble/hashes/legacy.js'
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js'
import { remembered } from '../../runtime/remembered.ts'
import type { MachineFiles } from './manager.ts'

interface FilesOf {
  readonly host: string
  /** Absent: one that no other machine has. */
  readonly address?: string | undefined
}

/** 128 bits, as systemd writes them. */
export const idOf = (text: string): string => bytesToHex(md5(utf8ToBytes(text)))

/** Every trial has the same few machines and boots. */
const rememberedId = remembered(idOf)

/** What has to be written to a machine. */
export function machineFiles({ host, address }: FilesOf): MachineFiles {
  const id = rememberedId(host)
  const own = address ?? `10.${hexToBytes(id.slice(0, 6)).join('.')}`
  return {
    '/etc/environment': `COREOS_PUBLIC_IPV4=${own}\nCOREOS_PRIVATE_IPV4=${own}\n`,
    '/etc/hostname': `${host}\n`,
    '/etc/machine-id': `${id}\n`,
  }
}

/** What a simulated machine has besides: of a real one its kernel and its system know these. */
export function simulatedFiles(host: string, boot: number): MachineFiles {
  return {
    ...machineFiles({ host }),
    '/etc/os-release': 'ID=debian\nVERSION_ID="12"\n',
    '/proc/sys/kernel/osrelease': '6.1.0\n',
    '/proc/sys/kernel/random/boot_id': `${rememberedId(`${host} ${boot}`)}\n`,
  }
}

/** The root, and the folders of the system. */
const OF_SYSTEM = /^\/(?:usr|bin|sbin|lib|lib64|proc|sys|dev)?$/

export type PathKind = 'file' | 'folder' | 'missing'

/** Undefined: nobody can know, since machines have files of their users, too. */
export function kindAt(path: string, files: MachineFiles): PathKind | undefined {
  if (Object.hasOwn(files, path)) return 'file'
  if (OF_SYSTEM.test(path)) return 'folder'
  for (const file of Object.keys(files)) {
    if (file.startsWith(`${path}/`)) return 'folder'
    if (path.startsWith(`${file}/`)) return 'missing'
  }
  return undefined
}

/** Whether whoever waits for it finds it: the folders of the system have all that anybody looks for in them. */
export function isFound(path: string, files: MachineFiles): boolean {
  const kind = kindAt(path, files)
  return kind === undefined ? OF_SYSTEM.test(path.split('/', 2).join('/')) : kind !== 'missing'
}
