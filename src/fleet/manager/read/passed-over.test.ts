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
])('%j is told of', (more, says) => expect(said(more)).toEqual([says]))

test.each([
  'RestartSteps=3\nLimitNOFILE=1024\nX-Restart=never\nRestart=\nStartLimitBurst=3',
  '[Unit]\nDescription=Web\nStartLimitBurst=3\n[Install]\nWantedBy=multi-user.target\n[X-Fleet]\nConflicts=web@*',
])('nothing is said of %j', (more) => expect(said(more)).toEqual([]))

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
