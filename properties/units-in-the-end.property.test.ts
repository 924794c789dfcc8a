// Whether people's units are up when a run ends, whatever way they have of being down; and that those which are well pass.

import { expect, test } from '@jest/globals'
import { APP, brought, CUT, order, said, start } from './units-said-fixture.ts'

const load = (unit: string, ...lines: readonly string[]) => brought('load-unit', unit, ['[Service]', ...lines])

const RUN = '/usr/bin/docker run --name web -p 80:80 web'
/** It ends well the first time on a machine, and never again. */
const ONCE = '/usr/bin/docker create --name mark web'
const SIDEKICK = start(
  'side.service',
  'ExecStart=/usr/bin/sleep 99999',
  '[Unit]',
  'BindsTo=web.service',
  'After=web.service',
)
const TIMER = brought('start-unit', 'job.timer', ['[Timer]', 'OnActiveSec=1', '[X-Fleet]', 'MachineOf=job.service'])
const OFTEN = { ...TIMER, file: TIMER.file.replace('OnActiveSec=1', 'OnCalendar=*:*:0/20') }
const SOCKET = brought('start-unit', 'web.socket', [
  '[Socket]',
  'ListenStream=90',
  '[X-Fleet]',
  'MachineOf=web.service',
])
const WAIT = { when: { at: 60_000 }, do: 'wait' }

test.each<[string, readonly object[], RegExp]>([
  [
    'a failure that is ignored',
    [start('web.service', `ExecStart=-${RUN}`), CUT],
    /down in the end: .* exited with 125$/,
  ],
  [
    'a pipe that hides one',
    [start('web.service', `ExecStart=/bin/sh -c '${RUN} | logger'`), CUT],
    /down in the end: .* with 0$/,
  ],
  [
    'a unit that it needs and that fails',
    [
      load('set-up.service', 'Type=oneshot', 'RemainAfterExit=yes', `ExecStart=${ONCE}`),
      start(
        'web.service',
        APP,
        '[Unit]',
        'Requires=set-up.service',
        'After=set-up.service',
        '[X-Fleet]',
        'MachineOf=set-up.service',
      ),
      CUT,
    ],
    /^web.service had run, and is down in the end: .*\(dependency\)/,
  ],
  [
    'an app that no longer listens',
    [start('web.service', `ExecStart=/bin/sh -c '${ONCE} && exec /usr/bin/app --port 8080; sleep 99999'`), CUT],
    /does not answer in the end on app-1$/,
  ],
  ['a crash after minutes', [start('web.service', `${APP} --exit 1 --after-ms 200000`)], /down in the end: it failed/],
  ['a crash loop', [start('web.service', `${APP} --exit 1 --after-ms 20000`, 'Restart=always')], /^web.service failed/],
  [
    'a sidekick that stays behind',
    [
      start('web.service', APP),
      SIDEKICK,
      order('stop-unit', 'web.service', 200_000),
      order('start-unit', 'web.service', 300_000),
    ],
    /^side.service had run, and is down in the end: it was stopped/,
  ],
  [
    'a second command of a job',
    [start('job.service', 'Type=oneshot', 'ExecStart=/bin/true', 'ExecStart=/bin/false')],
    /^job.service failed/,
  ],
  [
    'a job of a timer',
    [load('job.service', 'Type=oneshot', 'ExecStart=/bin/false'), TIMER, WAIT],
    /^job.timer starts job.service, which failed/,
  ],
  [
    'a job of a timer that ends well only the first time',
    [start('job.service', 'Type=oneshot', `ExecStart=${ONCE}`), OFTEN, WAIT],
    /^job.service had run, and is down in the end: .* is already in use/,
  ],
  [
    'such a job that is only loaded',
    [load('job.service', 'Type=oneshot', `ExecStart=${ONCE}`), OFTEN, WAIT],
    /^job.timer starts job.service, which had run, and in the end failed .* is already in use/,
  ],
  [
    'a unit that follows one that nobody has brought',
    [start('web.service', APP), start('side.service', APP, '[X-Fleet]', 'MachineOf=webb.service')],
    /^side.service has not run: no machine can take it .*webb.service/,
  ],
  [
    'a unit that follows one that follows it',
    [
      start('web.service', APP),
      start('a.service', APP, '[X-Fleet]', 'MachineOf=b.service'),
      start('b.service', APP, '[X-Fleet]', 'MachineOf=a.service'),
    ],
    /^a.service has not run: no machine can take it/,
  ],
  [
    'a server that has ended well after minutes',
    [start('web.service', `${APP} --exit 0 --after-ms 200000`)],
    /^web.service had run, and is down in the end: it ended by itself on app-1: exited with 0$/,
  ],
  [
    'a socket that comes after its service',
    [start('web.service', APP), SOCKET],
    /^web.socket .* web.service runs already/,
  ],
])('%s is no pass', (_, steps, why) => expect(said(steps)).toMatch(why))

test('nor is a timer without its service, unless an image of their own may bring that', () => {
  const lone = brought('start-unit', 'job.timer', ['[Timer]', 'OnActiveSec=1h'])
  expect(said([lone])).toMatch(/^job.timer has nothing to start on app-1/)
  expect(said([lone], 1, 'mine')).toBe('holds')
})

test('nor is a global unit that one machine cannot start', () => {
  const needs = start(
    'log.service',
    'ExecStart=/usr/bin/sleep 99999',
    '[Unit]',
    'Requires=web.service',
    '[X-Fleet]',
    'Global=true',
  )
  expect(said([start('web.service', APP), { ...needs, when: { at: 10_000 } }], 2)).toMatch(
    /could not be started on app-2 /,
  )
})

const DETACHED = ['Type=oneshot', 'RemainAfterExit=yes']
const detach = (flags: string, command: string): string => `ExecStart=/usr/bin/docker run -d ${flags} web ${command}`
const DIES = '/usr/bin/app --exit 3 --after-ms 20000'

test.each<[string, readonly string[]]>([
  ['that ends', [detach('--name web', DIES)]],
  ['that ends before the unit is active', [detach('--name web', 'false'), 'ExecStartPost=/usr/bin/sleep 1']],
  ['that ends whenever its engine starts it again', [detach('--name web --restart always', DIES)]],
  ['beside one that runs', [detach('--name web', 'false'), detach('--name other', '/usr/bin/app')]],
  [
    'that was made before',
    [`ExecStartPre=/usr/bin/docker create --name web web false`, 'ExecStart=/usr/bin/docker start web'],
  ],
])('a unit is not up without its detached container: one %s', (_, lines) => {
  expect(said([start('web.service', ...DETACHED, ...lines)])).toMatch(/without its container: web exited with [13],/)
})

const STOPS = 'ExecStop=/usr/bin/docker stop web'

test('nor a oneshot that detaches its container, is over with that, and so stops it', () =>
  expect(said([start('web.service', 'Type=oneshot', detach('--name web', ''), STOPS)])).toMatch(
    /has stopped its container web on app-1: without RemainAfterExit=yes/,
  ))

const ONLY_ONCE = (flags: string): string =>
  `ExecStart=/bin/sh -c 'docker ps -a | grep -q web || docker run -d ${flags} --name web web'`

test.each([
  ['a script', ONLY_ONCE('')],
  ['a failure that is ignored', 'ExecStart=-/usr/bin/docker run -d --name web web'],
])('nor where %s leaves that down after a power cut', (_, line) =>
  expect(said([start('web.service', ...DETACHED, line), CUT])).toMatch(
    /web went down with the machine, and was not started/,
  ),
)

test.each<[string, readonly object[]]>([
  [
    'a job that needs a container for its work, and stops that',
    [start('job.service', 'Type=oneshot', detach('--name web', ''), 'ExecStart=/usr/bin/docker run --rm job', STOPS)],
  ],
  ['one that its engine brings back', [start('web.service', ...DETACHED, ONLY_ONCE('--restart=always')), CUT]],
  [
    'one for volumes that is made once',
    [start('data.service', ...DETACHED, 'ExecStart=-/usr/bin/docker run -d --name data web true'), CUT],
  ],
  [
    'a job that first ends well when its timer says, after a fault',
    [
      start('job.service', 'Type=oneshot', `ExecStart=/bin/sh -c '! ${ONCE}'`),
      { ...TIMER, file: TIMER.file.replace('OnActiveSec=1', 'OnActiveSec=300') },
      { when: { at: 200_000 }, do: 'cut', machine: 'app-1', direction: 'both', forMs: 100 },
      { ...WAIT, when: { at: 400_000 } },
    ],
  ],
  [
    'a detached container that runs',
    [start('web.service', ...DETACHED, detach('--rm --name web', '/usr/bin/app')), CUT],
  ],
  ['one that is there for its volumes', [start('data.service', ...DETACHED, detach('--name data', 'true'))]],
  [
    'one that its unit has killed',
    [start('web.service', ...DETACHED, detach('--name web', '/usr/bin/app'), 'ExecStartPost=/usr/bin/docker kill web')],
  ],
  [
    'one that failed in a start before',
    [
      start(
        'web.service',
        `ExecStart=/bin/sh -c 'if ${ONCE}; then docker run -d web false; sleep 1; exit 1; fi; exec /usr/bin/app'`,
        'Restart=always',
      ),
    ],
  ],
  [
    'a unit that clears up first',
    [start('web.service', 'ExecStartPre=-/usr/bin/docker rm web', `ExecStart=${RUN}`), CUT],
  ],
  [
    'one that fails at its first try',
    [
      start(
        'web.service',
        `ExecStart=/bin/sh -c '${ONCE} && { T=40; sleep $$T; exit 1; }; exec /usr/bin/app'`,
        'Restart=always',
      ),
      { ...WAIT, when: { at: 75_000 } },
    ],
  ],
  [
    'one whose new file has nothing to answer with',
    [
      start('web.service', APP),
      order('destroy-unit', 'web.service', 20_000),
      { ...start('web.service', 'ExecStart=/usr/bin/sleep 99999'), when: { at: 40_000 } },
      { ...WAIT, when: { at: 200_000 } },
    ],
  ],
  ['one that has done its work after minutes', [start('web.service', 'ExecStart=/usr/bin/sleep 200')]],
  [
    'a sidekick whose unit an operator has stopped',
    [start('web.service', APP), SIDEKICK, order('stop-unit', 'web.service', 20_000)],
  ],
  [
    'a job with a code that it calls success',
    [start('job.service', 'Type=oneshot', 'ExecStart=/bin/false', 'SuccessExitStatus=1')],
  ],
  ['a job of a timer that is no oneshot', [start('job.service', 'ExecStart=/usr/bin/sleep 1'), TIMER, WAIT]],
  [
    'a long job that is started beside its timer',
    [start('job.service', 'Type=oneshot', 'ExecStart=/usr/bin/docker run --rm job'), TIMER],
  ],
  [
    'a job that its timer starts again and again',
    [load('job.service', 'Type=oneshot', 'ExecStart=/bin/true'), OFTEN, WAIT],
  ],
  ['a socket that its service requires', [start('web.service', APP, '[Unit]', 'Requires=web.socket'), SOCKET]],
  ['a socket whose service is only loaded', [load('web.service', APP), SOCKET]],
])('%s passes', (_, steps) => expect(said(steps)).toBe('holds'))
