// Where the reboot lock of a cluster's own etcd is: in its v3 store, in the v2 store that Flatcar's locksmith uses, or in
// whichever of them has it. Every command that works on the lock opens it here.

import { type Command, Option } from 'commander'
import { bothStores } from '../../locksmith/both-stores.ts'
import type { StoreName } from '../../locksmith/which-store.ts'
import { printableLine } from '../../reporting/printable.ts'
import type { Port } from '../../runtime/host.ts'
import type { Kernel } from '../../runtime/kernel.ts'
import { Endpoints } from '../../store/endpoints.ts'
import type { EtcdAccess } from '../../worlds/docker/etcd/access.ts'
import { warn } from '../terminal.ts'
import { fromEnvironment } from './etcd-flags.ts'
import { handshakeCauses, unusedTls } from './etcd-handshake.ts'

export interface StoreFlag {
  readonly store: StoreName | 'auto'
}

/** Adds `--store`, whose environment begins with this prefix. */
export const storeFlag = (command: Command, prefix: string): Command =>
  command.addOption(
    fromEnvironment(
      new Option('--store <name>', "etcd's store with the lock: v2 is that of Flatcar's locksmith; auto finds it")
        .choices(['auto', 'v2', 'v3'])
        .default('auto'),
      prefix,
    ),
  )

export interface LockStoreOptions extends StoreFlag {
  readonly kernel: Kernel
  /** Where members listen for clients, the preferred first. */
  readonly endpoints: readonly string[]
  readonly defaultWithinMs: number
  readonly access: EtcdAccess
  readonly onFailure?: (url: string, why: string) => void
  /** Is told in a line why the handshake with a member fails, once. */
  readonly onHandshake: (line: string) => void
}

export interface LockStore extends Disposable {
  readonly port: Port
}

/** gRPC is loaded only where v3 is asked: it takes longer than the rest together. */
export async function openLockStore(options: LockStoreOptions): Promise<LockStore> {
  const { store, kernel, endpoints, defaultWithinMs, access, onFailure = () => {}, onHandshake } = options
  const unused = unusedTls(endpoints, access)
  if (unused !== undefined) warn(unused)
  const explain = handshakeCauses(access, onHandshake)
  const explained = (url: string, why: string): void => {
    onFailure(url, why)
    explain(url, why)
  }
  const openV2 = async (): Promise<LockStore> => {
    const { V2Store } = await import('../../worlds/docker/etcd/v2/v2-store.ts')
    // v3 is asked first where both are, and a port for gRPC alone may hang up on v2 with nothing wrong
    return new V2Store({
      urls: endpoints,
      withinMs: defaultWithinMs,
      access,
      onFailure: store === 'v2' ? explained : onFailure,
    })
  }
  const openV3 = async (): Promise<LockStore> => {
    const { EtcdStore } = await import('../../worlds/docker/etcd/etcd-store.ts')
    const members = new Endpoints(endpoints)
    return new EtcdStore({
      kernel,
      endpoints: members,
      urlOf: (url) => url,
      defaultWithinMs,
      access,
      onFailure: explained,
    })
  }
  if (store !== 'auto') return store === 'v2' ? openV2() : openV3()
  const [v2, v3] = [await openV2(), await openV3()]
  return {
    port: bothStores(kernel, { v2: v2.port, v3: v3.port }, (group) => warn(v2ClosedLine(group))),
    [Symbol.dispose]: () => {
      v2[Symbol.dispose]()
      v3[Symbol.dispose]()
    },
  }
}

function v2ClosedLine(group: string): string {
  const which = group === '' ? 'the lock' : `the lock of group ${group}`
  const ctl = group === '' ? 'locksmithctl' : `locksmithctl --group ${group}`
  return printableLine(
    `Note: ${which} is in etcd's v3 store, and now closed in v2, where Flatcar's locksmithd gets no slot. ` +
      `To move it there while nobody holds one: ${ctl} --store v3 set-max 0, then ${ctl} --store v2 set-max <slots>`,
  )
}
