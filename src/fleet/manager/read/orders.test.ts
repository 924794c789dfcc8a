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
  expect(ordersIn(`[Service]\nExecStart=${line}`)).toMatchObject([{ units }])
})

test.each([
  'ExecStart=/usr/bin/docker exec box systemctl restart web',
  'ExecStartPre=/usr/bin/systemctl is-active web',
  'ExecReload=/usr/bin/systemctl kill web',
  'ExecStart=/usr/bin/systemctl start reboot.target',
])('%j gives no order to units', (text) => expect(ordersIn(`[Service]\n${text}`)).toEqual([]))
