// Whether people's units are up when a run ends, whatever way they have of being down; and that those which are well pass.

import { expect, test } from '@jest/globals'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { parseSchedule } from '../src/schedule/codec.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

/** `holds`, or why the run is undecided. */
function said(steps: readonly object[], machines = 1, image?: string): string {
  const groups = { etcd: { machines: 1, channel: false }, app: { machines, channel: false, units: {} } }
  const written = parseSchedule(JSON.stringify({ seatrial: 'cluster', version: 1, groups, steps }))
  const schedule = {
    ...written,
    topology: { machines: written.topology.machines.map((spec) => ({ ...spec, ...(image && { image }) })) },
  }
  const { verdict, invariants } = runTrialNow(simWorld, schedule, reference).judgement
  const steady = invariants.find(({ id }) => id === 'steady-state')?.verdict
  return steady?.kind === 'undecided' ? steady.why : verdict
}

const order = (does: string, unit: string, at: number) => ({ when: { at }, do: does, machine: 'app-1', unit })
const brought = (does: string, unit: string, lines: readonly string[]) => ({
  ...order(does, unit, 0),
  file: `${lines.join('\n')}\n`,
})
const start = (unit: string, ...lines: readonly string[]) => brought('start-unit', unit, ['[Service]', ...lines])
const load = (unit: string, ...lines: readonly string[]) => brought('load-unit', unit, ['[Service]', ...lines])

const APP = 'ExecStart=/usr/bin/app --port 8080'
const RUN = '/usr/bin/docker run --name web -p 80:80 web'
/** It ends well the first time on a machine, and never again. */
const ONCE = '/usr/bin/docker create --name mark web'
const CUT = { when: { at: 200_000 }, do: 'power-cut', machine: 'app-1', forMs: 5_000 }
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

const onSsd = (at: number, value: string | null) => ({
  when: { at },
  do: 'set-metadata',
  machine: 'app-1',
  key: 'disk',
  value,
})
const needsSsd = (...more: readonly string[]) =>
  start('web.service', APP, '[X-Fleet]', 'MachineMetadata=disk=ssd', ...more)
const GONE = { ...CUT, forMs: undefined }

test.each<[string, readonly object[]]>([
  ['its metadata', [needsSsd(), onSsd(200_000, null)]],
  ['its metadata soon', [needsSsd(), onSsd(60_000, null)]],
  ['the metadata of a global unit', [needsSsd('Global=true'), onSsd(200_000, null)]],
  ['its machine', [needsSsd(), GONE]],
])('the only unit is not well when it has lost %s', (_, steps) => {
  expect(said([onSsd(0, 'ssd'), ...steps], 2)).toMatch(
    /^web.service has no place in the end: no machine can take it \(.*metadata insufficient\)$/,
  )
})

test('one that has lost its place is excused while another runs, or when it is stopped', () => {
  const lost = [onSsd(0, 'ssd'), needsSsd(), onSsd(200_000, null)]
  expect(said([...lost, start('other.service', 'ExecStart=/usr/bin/sleep 99999')], 2)).toBe('holds')
  expect(said([...lost, order('stop-unit', 'web.service', 300_000)], 2)).toBe('holds')
})

test('of a global unit that no machine can take the reason is said', () => {
  expect(said([needsSsd('Global=true')])).toBe(
    'web.service has not run: no machine can take it (app-1: local Machine metadata insufficient)',
  )
})

test('an instance is made of the template that was submitted', () => {
  const template = brought('submit-unit', 'web@.service', ['[Service]', APP])
  expect(said([template, order('start-unit', 'web@1.service', 1_000)])).toBe('holds')
  expect(said([order('start-unit', 'web@1.service', 1_000)])).toMatch(/^web@1.service was not started: 409/)
})
