// Whether a config makes its machine a member of etcd.
//
// Sources: coreos-cloudinit, Documentation/cloud-config.md; container-linux-config-transpiler, doc/configuration.md; Podman,
// podman-systemd.unit(5).

import type { Config } from './config.ts'
import { entriesAt, type Parsed } from './fields.ts'
import { isElsewhere, textOf } from './resource.ts'

const UNITS = ['etcd.service', 'etcd2.service', 'etcd-member.service']
/** By a variable, a flag or a command of etcd. */
const AS_PROXY = /(?:ETCD_PROXY=|-proxy[= ])\W*(?:on|readonly)\b|\b(?:gateway|grpc-proxy) start\b/
/** What only a member is told. */
const OF_PEERS = /(?:--|ETCD_)(?:initial.cluster|listen.peer.urls)/i
/** Its image or its program, and not a folder of that name. */
const ETCD = /^\s*Image=(?:\S*\/)?etcd(?:[:@\s]|$)|(?:coreos|etcd-development|bitnami|k8s\.io|bin)\/etcd(?![\w./-])/m
const QUADLET = /^\/etc\/containers\/systemd\/(?:.*\/)?([^/]+)\.container$/

export function startsEtcd(config: Config, { value }: Parsed): boolean {
  const fields = ['etcd', 'coreos.etcd2'].flatMap((section) => entriesAt(value, section))
  if (fields.some(([field, mode]) => field === 'proxy' && mode !== 'off' && Boolean(mode))) return false
  const units = unitsOf(config)
  const isMasked = (unit: string): boolean => units.some(({ name, isMasked: is }) => is && name === unit)
  const isWanted = (unit: string): boolean =>
    units.some(({ isStarted, text }) => isStarted && wantedBy(text).includes(unit))
  const named = units.filter(({ name }) => UNITS.includes(name))
  const isProxy = named.some(({ text }) => AS_PROXY.test(text))
  // the section of a Container Linux Config enables the unit
  if (entriesAt(value, 'etcd').length > 0 && !isProxy) return true
  return units.some(
    ({ name, text, isStarted }) =>
      (UNITS.includes(name) ? !isProxy : runsMember(text)) && (isStarted || isWanted(name)) && !isMasked(name),
  )
}

const runsMember = (text: string): boolean =>
  !AS_PROXY.test(text) && (OF_PEERS.test(text) || (ETCD.test(text) && !/\betcd[cu]tl\b/.test(text)))

const wantedBy = (text: string): readonly string[] =>
  [...text.matchAll(/^[ \t]*(?:Wants|Requires|BindsTo)=(.*)/gm)].flatMap(([, names = '']) => names.split(/\s+/))

interface Unit {
  readonly name: string
  /** With its drop-ins. */
  readonly text: string
  readonly isStarted: boolean
  readonly isMasked?: boolean
}

/** Also those that Podman makes of Quadlets. Nobody enables these: their [Install] is enough. */
const unitsOf = ({ systemd, coreos, storage }: Config): readonly Unit[] => [
  ...[...systemd.units, ...coreos.units].map((unit) => ({
    name: unit.name ?? '',
    text: [unit, ...unit.dropins, ...unit['drop-ins'], ...unit.drop_ins]
      .map(({ contents, content }) => contents ?? content)
      .join('\n'),
    isStarted: Boolean(unit.enabled || unit.enable || unit.command?.endsWith('start')),
    isMasked: unit.mask === true,
  })),
  ...storage.files.flatMap(({ path = '', contents, append }) => {
    const [, name] = QUADLET.exec(path) ?? []
    if (name === undefined) return []
    const parts = [contents, ...append]
    const isKnown = !parts.some(isElsewhere)
    const text = isKnown ? parts.map((part) => textOf(path, part)).join('') : ''
    return { name: `${name}.service`, text, isStarted: !isKnown || /^[ \t]*(?:Wanted|Required|Upheld)By=/m.test(text) }
  }),
]
