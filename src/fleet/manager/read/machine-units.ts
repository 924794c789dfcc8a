// The units that are there on every machine, and up before fleet is: of the system itself, and of CoreOS. Units may name them.
//
// Source: systemd.special(7); the units that came with CoreOS.

import type { UnitName } from '../../unit.ts'

/** Each has to be there on a real machine, too: those that it does not bring itself, as units that do nothing. */
const MACHINE_UNITS: readonly UnitName[] = [
  ...['docker.service', 'docker.socket', 'early-docker.service', 'early-docker.target', 'containerd.service'],
  ...['etcd.service', 'etcd2.service', 'etcd-member.service', 'fleet.service', 'fleet.socket'],
  ...['flanneld.service', 'flannel-docker-opts.service', 'locksmithd.service', 'update-engine.service'],
  ...['ntpd.service', 'ntpdate.service', 'docker-tcp.socket', 'iptables-restore.service', 'rpcbind.service'],
  ...['coreos-setup-environment.service', 'system-config.target', 'user-config.target', 'sshd.socket'],
]

/** What systemd brings, and what any system has. */
const OF_SYSTEM = new RegExp(
  [
    '^(?:basic|sysinit|default|multi-user|graphical|network|network-pre|network-online|local-fs|local-fs-pre|remote-fs',
    '|remote-fs-pre|nss-lookup|nss-user-lookup|time-sync|time-set|timers|sockets|paths|slices|getty|swap|rpcbind)\\.target$',
    '|^(?:systemd-[a-z-]+|dbus)\\.(?:service|socket)$|^(?:-|system|machine|user)\\.slice$|^-\\.mount$',
  ].join(''),
)

const KNOWN: ReadonlySet<UnitName> = new Set(MACHINE_UNITS)

export const isOnEveryMachine = (name: UnitName): boolean => KNOWN.has(name) || OF_SYSTEM.test(name)
