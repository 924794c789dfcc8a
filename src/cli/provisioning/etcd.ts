// Whether a config makes its machine a member of etcd.
//
// Sources: coreos-cloudinit, Documentation/cloud-config.md; container-linux-config-transpiler, doc/configuration.md.

import type { Config } from './config.ts'
import { entriesAt, type Parsed } from './fields.ts'

const UNITS = ['etcd.service', 'etcd2.service', 'etcd-member.service']
/** By a variable, a flag or a command of etcd. */
const AS_PROXY = /(?:ETCD_PROXY=|-proxy[= ])\W*(?:on|readonly)\b|\b(?:gateway|grpc-proxy) start\b/

export function startsEtcd({ systemd, coreos }: Config, { value }: Parsed): boolean {
  const units = [...systemd.units, ...coreos.units].filter(({ name = '' }) => UNITS.includes(name))
  const started = units.filter(
    ({ mask, enabled, enable, command = '' }) => !mask && (enabled || enable || command.endsWith('start')),
  )
  // the section of a Container Linux Config enables the unit
  if (started.length === 0 && entriesAt(value, 'etcd').length === 0) return false
  const fields = ['etcd', 'coreos.etcd2'].flatMap((section) => entriesAt(value, section))
  if (fields.some(([field, mode]) => field === 'proxy' && mode !== 'off' && Boolean(mode))) return false
  const written = ['systemd.units', 'coreos.units'].flatMap((list) => entriesAt(value, list))
  return !written.some(([, unit]) => UNITS.includes(Object(unit).name) && AS_PROXY.test(JSON.stringify(unit)))
}
