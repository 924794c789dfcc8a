// Unit files as people have them: with units that they need or follow, commands before and after, restarts, time limits, timers
// and sockets. A unit that others need on the same machine is drawn with them, and may come later, or never.

const APP = '/usr/bin/app'

interface File {
  readonly unit?: readonly string[]
  readonly service?: readonly string[]
  readonly fleet?: readonly string[]
}

const service = (name: string, { unit = [], service: lines = [], fleet = [] }: File) => ({
  name: `${name}.service`,
  text: written({ Unit: unit, Service: [`ExecStart=${APP}`, ...lines], 'X-Fleet': fleet }),
})

const written = (sections: Readonly<Record<string, readonly string[]>>): string =>
  Object.entries(sections)
    .flatMap(([name, lines]) => (lines.length === 0 ? [] : [`[${name}]\n${lines.join('\n')}\n`]))
    .join('\n')

/** No other machine may run it. */
export const pinnedTo = (id: string) => service('at-home', { fleet: [`MachineID=${id}`] })

/** @param machines the ids of those that run units */
export const usualUnits = (
  machines: readonly string[],
): readonly { readonly name: string; readonly text: string }[] => [
  service('web', {
    unit: ['Description=The shop', 'Wants=db.service', 'After=db.service'],
    service: ['ExecStartPre=/usr/bin/true', 'ExecStop=/usr/bin/true', 'Restart=on-failure', 'RestartSec=2'],
    fleet: ['MachineOf=db.service'],
  }),
  service('worker', { unit: ['Requires=db.service', 'After=db.service'], fleet: ['MachineOf=db.service'] }),
  service('gateway', {
    unit: ['Requires=worker.service', 'After=worker.service'],
    fleet: ['MachineOf=worker.service'],
  }),
  service('exporter', { unit: ['BindsTo=db.service', 'After=db.service'], fleet: ['MachineOf=db.service'] }),
  service('cart', { unit: ['Requires=db.service', 'After=db.service'] }), // it runs where the database happens to be
  service('flaky', {
    unit: ['OnFailure=mail.service'],
    service: ['ExecStart=', `ExecStart=${APP} --exit 1 --after-ms 300`],
    fleet: ['MachineOf=mail.service'],
  }),
  service('mail', {}),
  service('pulls', {
    service: ['ExecStartPre=-/usr/bin/false', 'ExecStartPre=/usr/bin/sleep 1', 'TimeoutStartSec=0', 'Restart=always'],
  }),
  service('too-slow', { service: ['ExecStartPre=/usr/bin/sleep 3', 'TimeoutStartSec=1'] }),
  service('keeps-post', { service: ['ExecStartPost=/usr/bin/true', 'ExecStopPost=/usr/bin/true', 'TimeoutStopSec=2'] }),
  service('migration', { service: ['Type=oneshot', 'RemainAfterExit=yes', 'ExecStart=', 'ExecStart=/usr/bin/true'] }),
  service('backup', { service: ['Type=oneshot', 'ExecStart=', 'ExecStart=/usr/bin/sleep 1'] }),
  {
    name: 'backup.timer',
    text: written({ Timer: ['OnActiveSec=2', 'OnUnitActiveSec=10'], 'X-Fleet': ['MachineOf=backup.service'] }),
  },
  { name: 'web.socket', text: written({ Socket: ['ListenStream=8090'], 'X-Fleet': ['MachineOf=web.service'] }) },
  service('hermit', { fleet: ['Conflicts=in-*.service', 'Conflicts=d?.service'] }),
  service('zoned-global', { fleet: ['Global=true', 'MachineMetadata=zone=a'] }),
  service('picky', { fleet: ['MachineMetadata="zone=a" "zone=b"', 'Conflicts=pinned@*.service'] }),
  ...machines.slice(0, 1).map(pinnedTo),
]
