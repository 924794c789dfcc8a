import { expect, test } from '@jest/globals'
import { parseTypedUnitFile } from '../../unit-file/typed.ts'
import { ordersOf } from './orders.ts'

const ordersIn = (text: string) => ordersOf({ name: 'job@7.service', options: parseTypedUnitFile(text) })

test.each([
  ['/usr/bin/systemctl restart web', ['web.service']],
  ['-systemctl --no-block start web@%i.service job.timer', ['web@7.service', 'job.timer']],
  ['/bin/systemctl kill -s HUP web', ['web.service']],
  ['/bin/sh -c "curl -f localhost || systemctl try-restart web >/dev/null 2>&1"', ['web.service']],
  ["/bin/bash -ec 'if true; then \\\n  sudo /bin/systemctl stop web; fi'", ['web.service']],
  ['/usr/bin/timeout 30 systemctl stop web ; /bin/true', ['web.service']],
  ['/usr/bin/nice -n 5 ionice -c idle setsid systemctl start web', ['web.service']],
  ['/usr/bin/sudo -u root systemd-cat -t job systemctl start web', ['web.service']],
  ['/usr/bin/timeout -s KILL 1h systemctl stop web', ['web.service']],
  ['/usr/bin/flock -w 5 /run/job.lock /bin/systemctl restart web', ['web.service']],
  ['/bin/systemctl restart ${UNIT}', undefined],
  ["/bin/systemctl stop 'web@*'", undefined],
])('%s is an order to %j', (line, units) => {
  expect(ordersIn(`[Service]\nExecStart=${line}`)).toMatchObject({ toUnits: [{ units }], toMachine: [] })
})

test.each([
  ['[Service]\nExecStart=/sbin/reboot', 'reboot', 'runs'],
  ['[Service]\nExecStopPost=-/usr/bin/systemctl --force reboot', 'systemctl --force reboot', 'runs'],
  ['[Service]\nExecStart=/bin/sh -c "test -e /run/stale && shutdown -r now"', 'shutdown -r now', 'runs'],
  ['[Service]\nExecStart=/usr/bin/systemd-run --on-active=5 /sbin/reboot', 'reboot', 'runs'],
  ['[Service]\nExecStart=/usr/bin/flock /run/job.lock -c "sync; /sbin/reboot"', 'reboot', 'runs'],
  ['[Unit]\nFailureAction=reboot-force', 'FailureAction=reboot-force', 'fails'],
  ['[Unit]\nSuccessAction=poweroff', 'SuccessAction=poweroff', 'ends'],
  ['[Service]\nStartLimitAction=reboot', 'StartLimitAction=reboot', 'is at its start limit'],
])('%j takes its machine down', (text, says, when) => {
  expect(ordersIn(text)).toEqual({ toUnits: [], toMachine: [{ says, when }] })
})

test.each([
  '[Service]\nExecStart=/bin/echo reboot',
  '[Service]\nExecStart=/bin/echo "first; reboot"',
  `[Service]\nExecStart=/bin/sh -c 'logger "stale (reboot later)"'`,
  `[Service]\nExecStart=/usr/bin/docker exec box sh -c 'sync; reboot'`,
  '[Service]\nExecStop=/usr/bin/docker exec redis redis-cli shutdown',
  '[Service]\nExecStop=/opt/tomcat/bin/shutdown.sh',
  '[Service]\nExecStart=/usr/bin/docker exec box systemctl restart web',
  '[Service]\nExecStart=/usr/bin/locksmithctl reboot',
  '[Service]\nExecStart=/sbin/shutdown -c',
  '[Service]\nExecStartPre=/usr/bin/systemctl is-active web',
  '[Service]\nExecReload=/usr/bin/systemctl kill web',
  '[Unit]\nFailureAction=reboot\nFailureAction=none',
  '[Unit]\nDescription=reboot',
  '[Service]\nExecStart=/sbin/reboot "unclosed',
])('%j gives no order', (text) => expect(ordersIn(text)).toEqual({ toUnits: [], toMachine: [] }))
