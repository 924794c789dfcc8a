// On which TCP ports and sockets processes listen. It is read from the kernel, without connecting to them.
//
// Source: proc(5), /proc/net/tcp and /proc/net/unix.

import { readdirSync, readFileSync, readlinkSync } from 'node:fs'

export interface Listening {
  readonly port: number
  /** It listens on the loopback only, so it cannot be reached from outside of its machine or container. */
  readonly local: boolean
}

const LISTENS = '0A'

interface Socket extends Listening {
  readonly inode: string
}

/** The sockets that listen, from the text of /proc/net/tcp or tcp6. */
export function listeningIn(table: string): readonly Socket[] {
  return table.split('\n').flatMap((line) => {
    const [, address = '', , state, , , , , , inode = ''] = line.trim().split(/\s+/)
    const [ip = '', port = ''] = address.split(':')
    return state === LISTENS ? [{ port: parseInt(port, 16), local: isLocal(ip), inode }] : []
  })
}

/** Addresses are in groups of four bytes, with the last byte first. */
const isLocal = (ip: string): boolean =>
  /^(?:0{16}FFFF0000)?[0-9A-F]{6}7F$/.test(ip) || ip === '00000000000000000000000001000000'

/** The ports on which these processes listen. Processes that have ended are skipped. */
export function listeningOf(pids: readonly number[]): readonly Listening[] {
  const inodes = new Set(pids.flatMap(socketsOf))
  const [first] = pids
  if (first === undefined || inodes.size === 0) return []
  const all = ['tcp', 'tcp6'].flatMap((table) => listeningIn(textOr(`/proc/${first}/net/${table}`)))
  return all.filter(({ inode }) => inodes.has(inode))
}

const ACCEPTS = 0x1_0000

/** Whether connections to a Unix socket are taken. Its file is there a moment earlier, and whoever comes then is refused. */
export const listensAt = (path: string, table = textOr('/proc/net/unix')): boolean =>
  table.split('\n').some((line) => {
    const [, , , flags = '', , , , bound] = line.trim().split(/\s+/)
    return bound === path && (parseInt(flags, 16) & ACCEPTS) !== 0
  })

function socketsOf(pid: number): readonly string[] {
  const folder = `/proc/${pid}/fd`
  try {
    return readdirSync(folder).flatMap((fd) => /^socket:\[(\d+)\]$/.exec(link(`${folder}/${fd}`))?.[1] ?? [])
  } catch {
    return [] // it has ended
  }
}

function link(path: string): string {
  try {
    return readlinkSync(path)
  } catch {
    return '' // it was closed
  }
}

function textOr(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return ''
  }
}
