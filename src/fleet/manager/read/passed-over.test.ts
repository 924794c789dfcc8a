import { expect, test } from '@jest/globals'
import { parseTypedUnitFile } from '../../unit-file/typed.ts'
import { passedOverBySystemd } from './passed-over.ts'

const said = (more: string, unit = 'web@.service') =>
  passedOverBySystemd(unit, parseTypedUnitFile(`[Service]\nExecStart=/usr/bin/web %i\n${more}\n`))

test.each([
  ['ExecStpo=/usr/bin/docker stop web', 'ExecStpo= is passed over, expected ExecStop='],
  ['restart=always', 'restart= is passed over, expected Restart='],
  ['[Unit]\nRequire=docker.service', 'Require= is passed over, expected Requires='],
  ['Restart=allways', 'Restart=allways is not understood, and passed over'],
  ['TimeoutStartSec=5 mins', 'TimeoutStartSec=5 mins is not understood, and passed over'],
  ['After=docker.service', 'After= is passed over under [Service], expected it under [Unit]'],
  ['[Unit]\nRestart=always', 'Restart= is passed over under [Unit], expected it under [Service]'],
  ['[unit]\nAfter=a.service\nWants=a.service', '[unit] is passed over, expected [Unit]'],
  ['StartLimitIntervalSec=0', 'StartLimitIntervalSec= is passed over under [Service], expected it under [Unit]'],
  ['[Unit]\nAfter=etcd.service docker', 'After=docker is not understood, and passed over'],
  ['[Unit]\nBindsTo=db@%I.service', 'BindsTo=db@%I.service is passed over: systemd takes no such specifier there'],
  ['[Unit]\nConditionPathExists=opt/done', 'ConditionPathExists=opt/done is not understood, and passed over'],
  ['SuccessExitStatus=1,2', 'SuccessExitStatus=1,2 is not understood, and passed over'],
  ['Environment=OPTS=-a -b', 'Environment=-b is not understood, and passed over'],
  ['Environment=MATCH=\\d+', 'Environment=MATCH=\\d+ is not understood, and passed over'],
  ['Environment=URL=a%20b', 'Environment=URL=a%20b is passed over: systemd takes no such specifier there'],
  ['ExecStop=/bin/a && /bin/b', '&& in ExecStop= is an argument like any other, since systemd runs no shell'],
  ['ExecStop=/bin/a >/dev/null', '>/dev/null in ExecStop= is an argument like any other, since systemd runs no shell'],
  ['EnvironmentFile=web.env', 'EnvironmentFile=web.env is not understood, and passed over'],
  [
    'ExecStop=/bin/stop \\\n  # --now\nRestart=always',
    'Restart= is taken for the rest of ExecStop=: a comment does not end a line that goes on',
  ],
  [
    'ExecStartPost=/bin/ask -p $PORT:80',
    '$PORT:80 comes to nothing, since systemd takes it for one variable: expected ${PORT}:80',
  ],
  [
    "ExecStop=/bin/sh -c 'echo ${NAME%%.service}'",
    '${NAME%.service} comes to nothing, since systemd takes it for one variable: with $$ for $ a shell gets it',
  ],
])('%j is told of', (more, says) => expect(said(more)).toEqual([says]))

test.each([
  'RestartSteps=3\nLimitNOFILE=1024\nX-Restart=never\nRestart=\nStartLimitBurst=3',
  '[Unit]\nDescription=Web\nStartLimitBurst=3\n[Install]\nWantedBy=multi-user.target\n[X-Fleet]\nConflicts=web@*',
  'StartLimitInterval=0\nKillSignal=SIGRTMIN+3\nSuccessExitStatus=SIGSEGV NOTRUNNING\nEnvironmentFile=%f/env',
  "ExecStop=/bin/sh -c 'echo $A:80 $${A#x} ${A:-b}' $A ${A}:80\nExecStopPost=:/bin/sh -c '$A b'",
  "ExecStop=/bin/sh -c 'a && b >c' '|' a>b",
])('nothing is said of %j', (more) => expect(said(more)).toEqual([]))

test.each([
  ['ExecStartPre=/bin/mkdir /var/lib/%p', 'mkdir /var/lib/web', '-p'],
  ['ExecStartPre=mkdir -m 700 /run/a /srv/a', 'mkdir -m 700 /run/a /srv/a', '-p'],
  ['ExecStartPost=/usr/bin/ln -s /srv/web.conf /etc/web.conf', 'ln -s /srv/web.conf /etc/web.conf', '-f'],
  ['ExecStartPre=/usr/sbin/useradd -r web', 'useradd -r web', 'a - before it'],
  ['ExecStartPre=/usr/sbin/groupadd web', 'groupadd web', '-f'],
])('%j works only once', (more, command, remedy) =>
  expect(said(more)).toEqual([
    `${command} fails on what an earlier start has made, as after a reboot: expected ${remedy}`,
  ]),
)

test.each([
  ['--cidfile=%t/%p.cid', '/run/web.cid'],
  ['--rm --cidfile /var/lib/web/id', '/var/lib/web/id'],
])('a container with %j is made only once', (flags, path) =>
  expect(said(`ExecStartPre=/usr/bin/docker create ${flags} nginx`)).toEqual([
    `--cidfile ${path} fails on the file of an earlier start: expected an rm -f of it before`,
  ]),
)

test.each([
  'ExecStartPre=/bin/rm -f /run/web.cid\nExecStartPre=/usr/bin/docker create --cidfile /run/web.cid nginx',
  'RuntimeDirectory=web\nExecStartPre=/usr/bin/docker create --cidfile /run/web/id nginx',
  'ExecStartPre=/bin/mkdir -vp /srv/a\nExecStartPre=/bin/mkdir --parents /srv/b\nExecStartPre=-/bin/mkdir /srv/c',
  'ExecStartPre=/bin/ln -snf /srv/a /etc/a\nExecStartPre=/bin/ln -s --backup /srv/b /etc/b',
  'ExecStartPre=/bin/mkdir /run/web\nExecStartPre=/bin/ln -s /srv/a /tmp/a',
  'ExecStartPre=/bin/mkdir /srv/${INVOCATION_ID}',
  'ExecStartPre=/bin/mkdir /srv/a\nExecStopPost=/bin/sh -c "rm -rf /srv/a"',
  'ExecStartPre=/bin/mkdir /srv/a\n[Unit]\nConditionPathExists=!/srv/a',
  'ExecStartPre=/bin/mkdir /srv/a\nExecCondition=/opt/is-new',
])('%j may work again', (more) => expect(said(more)).toEqual([]))

test('a timer is read as one', () => {
  const options = parseTypedUnitFile('[Timer]\nOnCalendar=daily\nOnBootSecs=5\n')
  expect(passedOverBySystemd('a.timer', options)).toEqual(['OnBootSecs= is passed over, expected OnBootSec='])
})

test('a time that systemd cannot read is named, also beside one that it can', () => {
  const options = parseTypedUnitFile(
    '[Timer]\nOnCalendar=*:*/5\nOnBootSec=5 mins\nOnUnitActiveSec=1month\nOnActiveSec=1y\n',
  )
  expect(passedOverBySystemd('a.timer', options)).toEqual([
    'OnCalendar=*:*/5 is not understood, and passed over',
    'OnBootSec=5 mins is not understood, and passed over',
  ])
})
