// Of all that happened to a unit, the verdict names what kept it from running, and not what merely came last or was mended.

import { describe, expect, test } from '@jest/globals'
import { APP, brought, order, said, start } from './units-said-fixture.ts'

const ENDS = start('web.service', 'ExecStart=/usr/bin/sleep 20', 'Restart=always')
const WEB = start('web.service', APP)

test('a unit that ends by itself again and again is told so, though an operator has stopped it in the end', () => {
  expect(said([ENDS, order('stop-unit', 'web.service', 110_000)])).toBe(
    'web.service ended by itself on app-1: exited with 0',
  )
})

/** The machine's writes are turned away for a while. The orders go through another one. */
const refused = (at: number) => ({
  when: { at },
  do: 'lose-answer',
  machine: 'app-1',
  calls: 'writes',
  applied: false,
  refused: true,
  forMs: 3_000,
})
const ENDS_THERE = { ...ENDS, machine: 'app-2', file: `${ENDS.file}[X-Fleet]\nMachineID=app-1\n` }
const through = (does: string, at: number) => ({ ...order(does, 'web.service', at), machine: 'app-2' })

test.each<[string, readonly object[]]>([
  ['claim', [refused(30_000), { ...ENDS_THERE, when: { at: 30_100 } }, { when: { at: 150_000 }, do: 'wait' }]],
  ['unclaim', [ENDS_THERE, refused(110_000), through('stop-unit', 110_100)]],
])('a failed try to %s it, which the next one made good, is not the reason', (_, steps) => {
  expect(said(steps, 2)).toBe('web.service ended by itself on app-1: exited with 0')
})

test('the unit whose systemctl has stopped it is named', () => {
  const job = start('job.service', 'Type=oneshot', 'ExecStart=/usr/bin/systemctl stop web')
  expect(said([WEB, { ...job, when: { at: 120_000 } }])).toBe(
    'web.service had run, and is down in the end: it was stopped on app-1, where job.service names it to systemctl, and not started again',
  )
})

test('and not one that was at rest then', () => {
  const job = brought('load-unit', 'job.service', ['[Service]', 'ExecStart=/usr/bin/systemctl stop web'])
  const db = start('db.service', 'ExecStart=/usr/bin/sleep 120')
  const bound = start('web.service', APP, '[Unit]', 'BindsTo=db.service')
  expect(said([job, db, bound, { when: { at: 150_000 }, do: 'wait' }])).toMatch(/as with a unit that it is bound to/)
})

describe('a service that polls by being started again', () => {
  const polls = (command: string) =>
    said([start('poll.service', `ExecStart=${command}`, 'Restart=always', 'RestartSec=45')])

  test('cannot be told from one that does not stay up, and is told how it can', () =>
    expect(polls('/usr/bin/sleep 1')).toBe(
      'poll.service ended by itself on app-1: exited with 0 (if it is meant to, as one that polls, let its script loop, or make it a oneshot with a timer)',
    ))

  test('but not where it fails', () => expect(polls('/bin/false')).not.toContain('polls'))

  test.each([
    ['a loop', [start('poll.service', 'ExecStart=/bin/sh -c "while true; do /bin/true; sleep 45; done"')]],
    [
      'a timer',
      [
        brought('load-unit', 'poll.service', ['[Service]', 'Type=oneshot', 'ExecStart=/usr/bin/sleep 1']),
        brought('start-unit', 'poll.timer', ['[Timer]', 'OnActiveSec=1', '[X-Fleet]', 'MachineOf=poll.service']),
        order('start-unit', 'poll.timer', 20_000),
      ],
    ],
  ])('holds with %s', (_, steps) => expect(said(steps)).toBe('holds'))
})

test.each([[[]], [['Restart=always', 'RestartSec=10']]])(
  'a service that only detaches its container is told so: %j',
  (more) => {
    const clears = 'ExecStartPre=-/usr/bin/docker rm -f web'
    expect(said([start('web.service', clears, 'ExecStart=/usr/bin/docker run -d --name web nginx', ...more)])).toBe(
      'web.service ended by itself on app-1: exited with 0 (it only detaches the container web: systemd watches one that is run without -d, or started with -a)',
    )
  },
)

test('but not one that has gone on after that', () =>
  expect(said([start('web.service', 'ExecStart=/bin/sh -c "docker run -d nginx; sleep 20"')])).toBe(
    'web.service ended by itself on app-1: exited with 0',
  ))

test.each([
  ['/usr/bin/docker compose up -d', 'detaches its containers'],
  ['/usr/bin/docker compose -f /opt/shop.yaml up --build --detach web', 'detaches its containers'],
  ['/usr/local/bin/docker-compose up --wait', 'detaches its containers'],
  ['/bin/sh -c "cd /opt/shop && docker-compose pull && docker-compose up -d"', 'detaches its containers'],
  ['/bin/sh -c "nohup /opt/shop/serve &"', 'into the background'],
])('nor does a service stay up that leaves its work behind: %s', (command, cause) => {
  expect(said([start('web.service', `ExecStart=${command}`)])).toMatch(
    new RegExp(`^web.service ended by itself on app-1: exited with 0 \\(it .*${cause}`),
  )
})

test.each([
  ['ExecStart=/usr/bin/docker compose -p d up'],
  ['ExecStart=/opt/webhook --run "docker compose up -d"'],
  ['ExecStart=/usr/bin/docker compose run web serve up -d'],
  ['ExecStart=/bin/sh -c "docker compose up -d && exec docker compose logs -f"'],
  ['ExecStart=/usr/bin/docker compose up -d', 'Type=oneshot', 'RemainAfterExit=yes'],
  ['ExecStart=/usr/bin/docker compose up -d', 'RemainAfterExit=yes'],
])('but one does that stays with it, or remains: %s %s', (...lines) =>
  expect(said([start('web.service', ...lines)])).toBe('holds'),
)
