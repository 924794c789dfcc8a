import { expect, test } from '@jest/globals'
import { parseTypedUnitFile } from '../../unit-file/typed.ts'
import { machineOrdersOf } from './machine-orders.ts'

const ordersIn = (text: string, name = 'job@7.service') => machineOrdersOf({ name, options: parseTypedUnitFile(text) })

test.each([
  ['/sbin/reboot', 'reboot', 'reboot'],
  ['/usr/bin/systemctl --no-block reboot', 'systemctl --no-block reboot', 'reboot'],
  ['/usr/bin/systemctl start reboot.target', 'systemctl start reboot.target', 'reboot'],
  ['/bin/sh -c "logger nightly >/dev/null 2>&1; sleep 5; nice shutdown -r now"', 'shutdown -r now', 'reboot'],
  ['/bin/sh -c "test -e /run/stale && shutdown -r now"', 'shutdown -r now', 'guarded reboot'],
  ['/bin/sh -c "locksmithctl lock && reboot"', 'reboot', 'guarded reboot'],
  ['/bin/sh -c "sleep $DELAY; reboot"', 'reboot', 'guarded reboot'],
  ['/sbin/reboot\nExecStartPre=/opt/take-turn', 'reboot', 'guarded reboot'],
  ['/sbin/reboot\n[Unit]\nConditionPathExists=/run/reboot-required', 'reboot', 'guarded reboot'],
  ['/sbin/reboot\n[Unit]\nAfter=turn.service', 'reboot', 'guarded reboot'],
  ['/sbin/reboot\n[Unit]\nAfter=network.target docker.service', 'reboot', 'reboot'],
  ['/usr/bin/systemd-run --on-active=5 /sbin/reboot', 'reboot', 'guarded reboot'],
  ['/usr/bin/flock /run/job.lock -c "sync; /sbin/reboot"', 'reboot', 'guarded reboot'],
  ['-/usr/bin/systemctl --force reboot', 'systemctl --force reboot', 'other'],
  ['/sbin/reboot -nf', 'reboot -nf', 'other'],
  ['/sbin/shutdown -r +5', 'shutdown -r +5', 'other'],
  ['/sbin/shutdown -h now', 'shutdown -h now', 'other'],
  ['/usr/bin/systemctl isolate poweroff.target', 'systemctl isolate poweroff.target', 'other'],
])('ExecStart=%j is %j, of the kind %s', (line, says, kind) => {
  expect(ordersIn(`[Service]\nExecStart=${line}`)).toEqual([{ says, when: 'runs', kind }])
})

test.each([
  ['Unit', 'FailureAction=reboot', 'fails', 'reboot'],
  ['Service', 'StartLimitAction=reboot', 'is at its start limit', 'reboot'],
  ['Unit', 'SuccessAction=reboot', 'ends', 'guarded reboot'],
  ['Unit', 'FailureAction=reboot-force', 'fails', 'other'],
  ['Unit', 'SuccessAction=poweroff', 'ends', 'other'],
  ['Unit', 'SuccessAction=exit', 'ends', 'other'],
])('[%s] %s of an app counts when it %s, and is of the kind %s', (section, says, when, kind) => {
  expect(ordersIn(`[Service]\nExecStart=/usr/bin/app\n[${section}]\n${says}`)).toEqual([{ says, when, kind }])
})

test('only the real machine can tell whether a mount fails', () => {
  expect(ordersIn('[Unit]\nFailureAction=reboot', 'data.mount')).toMatchObject([{ kind: 'guarded reboot' }])
})

test.each([
  '[Service]\nExecStart=/bin/echo reboot',
  '[Service]\nExecStart=/bin/echo "first; reboot"',
  `[Service]\nExecStart=/bin/sh -c 'logger "stale (reboot later)"'`,
  `[Service]\nExecStart=/usr/bin/docker exec box sh -c 'sync; reboot'`,
  '[Service]\nExecStop=/usr/bin/docker exec redis redis-cli shutdown',
  '[Service]\nExecStop=/opt/tomcat/bin/shutdown.sh',
  '[Service]\nExecStart=/usr/bin/locksmithctl reboot',
  '[Service]\nExecStart=/sbin/shutdown -c',
  '[Service]\nExecReload=/sbin/reboot',
  '[Service]\nExecStart=/usr/bin/systemctl start multi-user.target',
  '[Service]\nExecStart=/usr/bin/systemctl --dry-run reboot',
  '[Unit]\nFailureAction=reboot\nFailureAction=none',
  '[Unit]\nDescription=reboot',
  '[Service]\nExecStart=/sbin/reboot "unclosed',
])('%j gives no order', (text) => expect(ordersIn(text)).toEqual([]))
