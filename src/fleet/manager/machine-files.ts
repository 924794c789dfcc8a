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

/** Every trial has the same few machines and boots. */
const idOf = remembered((text) => bytesToHex(md5(utf8ToBytes(text))))

/** What has to be written to a machine. */
export function machineFiles({ host, address }: FilesOf): MachineFiles {
  const id = idOf(host)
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
    '/proc/sys/kernel/random/boot_id': `${idOf(`${host} ${boot}`)}\n`,
  }
}

/** Folders of the system: they are there, with all that anybody looks for in them. */
const OF_SYSTEM = /^\/(?:(?:usr|bin|sbin|lib|lib64|proc|sys|dev)(?:\/|$)|$)/

/** Whether there is something by this path; undefined: nobody can know, since machines have files of their users, too. */
export function isThere(path: string, files: MachineFiles): boolean | undefined {
  if (Object.hasOwn(files, path) || OF_SYSTEM.test(path)) return true
  for (const file of Object.keys(files)) {
    if (file.startsWith(path.endsWith('/') ? path : `${path}/`)) return true
    if (path.startsWith(`${file}/`)) return false
  }
  return undefined
}
