// What a run says of the apps that people bring, on the cluster of their file.

import { describe, expect, test } from '@jest/globals'
import { unitLives } from '../src/reporting/unit-lives.ts'
import { noteOf, start, tried } from './own-apps-fixture.ts'

const verdictOf = (id: string, steps: readonly object[], more: object = {}) =>
  tried(steps, more).judgement.invariants.find((each) => each.id === id)?.verdict

const ask = (machine: string, at: number) => ({ when: { at }, do: 'ask-reboot', machine })
const saying = (says: RegExp) => ({ kind: 'violated', violation: { says: expect.stringMatching(says) } })

test.each([
  ['a container that publishes nothing, and was silent while its image came', '/usr/bin/docker run --rm worker'],
  ['such a one with a command after its start', '/usr/bin/docker run --rm worker\nExecStartPost=/usr/bin/sleep 40'],
  ['a compose file', '/usr/bin/docker compose -f /opt/shop.yaml up\nExecStartPre=/usr/bin/docker compose pull'],
  ['such a one at an engine that is named', '/usr/bin/docker -H unix:///run/docker.sock compose up'],
  [
    'a container that a script waits for until it is healthy',
    '/usr/bin/docker run --rm --name web web\nExecStartPost=/bin/sh -c "until docker ps | grep web | grep -q healthy; do sleep 1; done"',
  ],
  ['one that a script waits for by its id', `/bin/sh -c 'ID=$$(docker run -d web); docker wait $$ID'`],
  ['one that starts after a file was read', `/bin/sh -c 'while read a; do :; done </etc/a; exec docker run --rm web'`],
  ['one behind which a script clears up', `/bin/sh -c 'docker run web; code=$$?; etcdctl rm /web; exit $$code'`],
  ['one of two jobs', `/bin/bash -c 'docker run --rm web & /opt/announce & wait -n'`],
  ['one with settings from a file', `/bin/sh -c 'export $$(cat /etc/web); exec docker run -v $$DATA:/data web'`],
  ['one for this kind of machine', `/bin/sh -c 'case $$(arch) in i386) exit 1;; *) exec docker run web;; esac'`],
  ['one that follows the engine', '/bin/sh -c "docker events"'],
])('%s has run', (_, command) => {
  expect(verdictOf('steady-state', [start('worker.service', command)])?.kind).toBe('holds')
})

const OWN_FILE = '\nEnvironmentFile=/etc/shop.env'

test.each([
  '/usr/bin/docker run --rm -p ${PORT}:${INSIDE} $IMAGE\nExecStartPre=/usr/bin/docker pull $IMAGE',
  '/usr/bin/docker $HOST_OPTS run $OPTS --name $NAME --restart ${POLICY} ${REGISTRY}/web:${TAG} $ARGS',
  '/bin/sh -c "exec docker run --rm $$OPTS $$IMAGE"\nExecStartPre=/usr/bin/sleep $DELAY',
  `/usr/bin/docker run --name $NAME web\nExecStartPost=/bin/sh -c 'until docker ps -qf name=^$$NAME$$ | grep -q .; do sleep 1; done'`,
  '/usr/bin/env $MORE /usr/bin/app --port 80 $OPTS',
])('variables from a file that only the real machine has are no reason to fail: %s', (command) => {
  expect(verdictOf('steady-state', [start('web.service', command + OWN_FILE)])?.kind).toBe('holds')
})

test('two units on one machine have each a name of its own there', () => {
  const units = ['one.service', 'other.service'].map((unit) => ({
    ...start(unit, ''),
    file: `[Service]\nExecStart=/usr/bin/docker run --rm --name $NAME web${OWN_FILE}\n[X-Fleet]\nMachineID=app-1\n`,
  }))
  expect(verdictOf('steady-state', units)).toMatchObject({ kind: 'holds', judged: 2 })
})

test('and they hide nothing that stands beside them', () => {
  const web = start('web.service', `/usr/bin/docker run $OPTS --rm -p \${PORT}:80 web${OWN_FILE}`)
  expect(verdictOf('steady-state', [web], { apps: { web: { port: 81 } } })).toMatchObject({
    why: expect.stringMatching(/has not answered$/),
  })
})

test.each([
  ['ExecCondition=/usr/bin/test %p = other', /perhaps for its ExecCondition=/],
  ['WatchdogSec=30', /\(watchdog\): it has WatchdogSec=, and does not tell systemd that it is alive/],
  ['[Unit]\nAssertPathExists=!/usr', /\(assert\)/],
])('a container that systemd would not leave running has not run: %s', (line, why) => {
  expect(verdictOf('steady-state', [start('web.service', `/usr/bin/docker run --rm web\n${line}`)])).toMatchObject({
    why: expect.stringMatching(why),
  })
})

test.each([
  'ExecCondition=/bin/sh -c "[ ! -f /var/lib/done ]"',
  'ExecCondition=/bin/sh -c "! grep -q rescue /proc/cmdline"',
  'ExecCondition=/bin/sh -c "test $$(cat /etc/role) = web"',
  'ExecStartPre=/bin/sh -c "! lsof -i:5001"',
  'ExecStartPre=/bin/sh -c "! pgrep -x web || exit 1"',
  'ExecStartPre=/bin/sh -c "if [ -e /run/web.lock ]; then echo locked; exit 1; fi"',
  'ExecStartPre=/bin/sh -c "while ss -ltn | grep -q :80; do sleep 1; done"',
  'ExecStartPre=/usr/bin/test ! -f /run/web.lock',
  'ExecStartPre=/usr/bin/test -n ${VOLUMES}\nEnvironmentFile=-/etc/default/web',
  'ExecStartPre=/bin/sh -c "docker rmi $$(docker images -qf dangling=true) && docker rm $$(cat /run/web.cid)"',
  'ExecStartPre=/bin/sh -c "docker run -d --name db db && ! docker exec db test -f /run/locked"',
  'ExecStartPre=/bin/sh -c "die() { echo $$1; exit 1; }; pgrep web && die running; true"',
  'WatchdogSec=30',
])('what only the real machine can tell is taken to be as the unit needs it: %s', (line) => {
  expect(verdictOf('steady-state', [start('web.service', `/opt/bin/web\n${line}`)])?.kind).toBe('holds')
})

test.each([
  'while [ -f /run/lock ]; do sleep 1; done',
  'while true; do [ $$(etcdctl ls /db | wc -l) -ge 3 ] && break; sleep 1; done',
  'while :; do case $$(curl db) in starting) sleep 1;; up) break;; *) exit 1;; esac; done',
])('what a script waits for comes, and then its app starts: %s', (wait) => {
  const { events } = tried([start('web.service', `/bin/sh -c '${wait}; exec docker run -p 80:80 web'`)]).recording
  expect(events.find(({ kind }) => kind === 'unit.answers')).toMatchObject({ by: 'port 80' })
})

test.each([
  `/usr/bin/docker run --name web web app --stop-ms 3000\nExecStop=/usr/bin/docker stop -t \${SECONDS} web${OWN_FILE}`,
  `/bin/bash -c 'trap "trap - TERM; kill 0" TERM; while true; do sleep 45; done'`,
  `/bin/bash -c 'trap break TERM; while true; do sleep 45; done; etcdctl rm /web'`,
  `/bin/bash -c 'trap wait TERM; while true; do docker ps; sleep 5; done & wait'`,
])('a unit that ends when it is asked to is not killed: %s', (command) => {
  const stop = { when: { at: 100_000 }, do: 'stop-unit', machine: 'app-1', unit: 'web.service' }
  const { events } = tried([start('web.service', command), stop]).recording
  expect(events.filter(({ kind }) => kind === 'unit.down')).toMatchObject([
    { how: expect.stringMatching(/^(?:exited with (?:0|143)|killed by SIGTERM)$/) },
  ])
})

test.each([
  ['/opt/bin/web\nExecStartPre=/bin/sh -c "mkdir /srv/web && docker start nobody"', /No such container: nobody/],
  ['/opt/bin/web\nExecStartPre=/bin/sh -c "mkdir /srv/web; docker ps -q | grep -q . || exit 3"', /exited with 3$/],
  [
    '/bin/sh -c "[ -f /run/web.lock ] && exit 1; exec /opt/bin/web"',
    /by a guess at what only the real machine can tell$/,
  ],
  [`/bin/sh -c 'docker run --rm web false & wait $$!'`, /exited with 1$/],
  [`/bin/sh -c 'again() { again; }; again'`, /functions call each other without end$/],
  ['/usr/bin/docker run --rm web:${TAG}', /invalid reference format: "web:" \(not set: TAG\)$/],
])('a failure that is certain stays one, and another says that it is not: %s', (command, why) => {
  expect(verdictOf('steady-state', [start('web.service', command)])).toMatchObject({ why: expect.stringMatching(why) })
})

test.each([
  ['/usr/bin/true\nExecStop=/usr/bin/sleep 1', true],
  ['/usr/bin/true\nExecStop=/usr/bin/false', false],
  ['/usr/bin/app\nTimeoutStartSec=1', false],
])('a job is done once its work and what follows it have ended well: %s', (command, isDone) => {
  const { recording } = tried([start('job.service', `${command}\nType=oneshot`)])
  expect(unitLives(recording.events).get('job.service')?.isDone).toBe(isDone)
})

test('a container that publishes a port on which it never answers has not, however it ends', () => {
  const web = start('web.service', '/usr/bin/docker run --rm -p 80:80 web')
  const apps = { web: { port: 81 } }
  const stop = { when: { at: 120_000 }, do: 'stop-unit', machine: 'app-1', unit: web.unit }
  expect(verdictOf('steady-state', [web], { apps })).toMatchObject({ why: expect.stringMatching(/has not answered$/) })
  expect(verdictOf('steady-state', [web, stop], { apps })).toMatchObject({
    why: expect.stringMatching(/^web.service ran on app-\d and has not answered$/),
  })
})

test('one that is taken back while its image comes has not had its time', () => {
  const web = start('web.service', '/usr/bin/docker run --rm -p 80:80 web')
  const stop = { when: { at: 2_000 }, do: 'stop-unit', machine: 'app-1', unit: web.unit }
  expect(verdictOf('steady-state', [web, stop])?.kind).toBe('holds')
})

const replicas = (command: string) => [1, 2].map((instance) => start(`web@${instance}.service`, command))
const inTurn = [
  ask('app-1', 300_000),
  { ...ask('app-2', 0), when: { on: 'boot.good', machine: 'app-1', plusMs: 1_000 } },
]

test('an app that starts for longer than a boot waits is named, with what helps', () => {
  const steps = [...replicas('/usr/bin/docker run --rm -p 80:80 web'), ...inTurn]
  const apps = { web: { answersAfterMs: 240_000 } }
  expect(verdictOf('replicas-available', steps, { apps })).toMatchObject(
    saying(/had been starting on app-1 since .*, and the boot of app-1 did not wait for its answer: a soak time holds/),
  )
  const groups = { etcd: { machines: 1, channel: false }, app: { machines: 2, channel: false, units: {}, soak: '5m' } }
  expect(verdictOf('replicas-available', steps, { apps, groups })?.kind).toBe('holds')
})

test('and so is one that fails after the reboot', () => {
  const steps = [...replicas('/usr/bin/docker run --name web -p 80:80 web'), ...inTurn]
  expect(verdictOf('replicas-available', steps)).toMatchObject(saying(/had failed on app-1 \(exit-code\): .*in use/))
})

test.each([
  'docker ps -aq -f name=web | xargs -r docker rm -f',
  '[ $$(docker ps -aq -f name=web | wc -l) -eq 0 ] || docker rm web',
])('but not where a script clears its name: %s', (script) => {
  const command = `/usr/bin/docker run --name web -p 80:80 web\nExecStartPre=/bin/sh -c "${script}"`
  expect(verdictOf('replicas-available', [...replicas(command), ...inTurn])?.kind).toBe('holds')
})

test('of many machines that reboot at once a few are named', () => {
  const groups = { app: { machines: 40, channel: false, strategy: 'reboot' } }
  const steps = Array.from({ length: 40 }, (_, index) => ask(`app-${index + 1}`, 0))
  expect(verdictOf('never-all-rebooting', steps, { groups })).toMatchObject(saying(/^All 40 .{100,250} and 35 more\.$/))
})

test('a container does not run while its image is pulled', () => {
  const worker = [start('worker.service', '/usr/bin/docker run --rm worker')]
  const endless = { apps: { worker: { pullMs: 36_000_000 } } }
  expect(noteOf('services', worker, endless)).toBe('worker.service: none of 1 ever came up')
  expect(verdictOf('steady-state', worker, endless)).toMatchObject({
    why: expect.stringMatching(
      /^worker.service runs on app-\d, but its container does not run yet or has not answered$/,
    ),
  })
  expect(noteOf('services', worker, { apps: { worker: { pullMs: 20_000 } } })).toBe(
    'worker.service: 1 of 1 ran all the time from 01:20.298 on',
  )
})

describe.each([
  '/bin/sh -c "docker pull worker && exec docker run --rm worker"',
  '/bin/sh -c "docker pull worker; docker rm -f work; docker run --name work worker"',
  '/bin/sh -c "docker create --name work worker && docker start -a work"',
  '/bin/sh -c "docker run -d --name work worker && docker wait work"',
  '/usr/bin/docker run -d worker\nRemainAfterExit=yes',
])('%j is on the way to its container while the image is pulled', (command) => {
  const pulledIn = (pullMs: number) => tried([start('worker.service', command)], { apps: { worker: { pullMs } } })

  test('which a run waits for', () => {
    const { judgement, recording } = pulledIn(120_000)
    expect(judgement.verdict).toBe('holds')
    expect(recording.events.map(({ kind }) => kind)).toContain('unit.container-up')
  })

  test('and has not run if that never ends', () => expect(pulledIn(36_000_000).judgement.verdict).toBe('undecided'))
})

test('a script that does nothing but pull runs meanwhile', () => {
  const fetcher = start('fetcher.service', '/bin/sh -c "while true; do docker pull worker; sleep 600; done"')
  expect(tried([fetcher], { apps: { worker: { pullMs: 36_000_000 } } }).judgement.verdict).toBe('holds')
})

test.each(['docker pull next', 'docker run --rm next true'])(
  'a container goes on answering while its script does %j, and after that',
  (command) => {
    const web = start('web.service', `/bin/sh -c "docker run --rm -p 80:80 web & sleep 100; ${command}; wait"`)
    const kinds = tried([web, { when: { at: 300_000 }, do: 'wait' }]).recording.events.map(({ kind }) => kind)
    expect(kinds.filter((kind) => kind === 'unit.answers' || kind === 'unit.silent')).toEqual(['unit.answers'])
  },
)

describe.each([
  ['its program', '/opt/backup', '/opt/backup --all'],
  ['its image', 'backup', '/usr/bin/docker run --rm backup'],
  [
    'the image of a container that was made before',
    'backup',
    '/bin/sh -c "docker create --name job backup; docker start -a job"',
  ],
  ['its unit', 'backup.service', '/bin/sh -c "/opt/prepare; /opt/backup"'],
])('a job ends as is said of %s', (_, name, command) => {
  const job = [start('backup.service', `${command}\nType=oneshot`)]
  const ending = (code: number) => tried(job, { apps: { [name]: { ends: { afterMs: 120_000, code }, pullMs: 0 } } })

  test('after so long', () => {
    const { judgement, recording } = ending(0)
    const [up, down] = recording.events.filter(({ kind }) => kind === 'unit.up' || kind === 'unit.down')
    expect([judgement.verdict, Math.round((down!.at - up!.at) / 60_000)]).toEqual(['holds', 2])
  })

  test('and with that code', () => expect(ending(1).judgement.verdict).toBe('undecided'))
})

test('what is said of the end of an app does not go for a command before its start, or in its container', () => {
  const before =
    'ExecStartPre=/usr/bin/docker run --rm shop migrate\nExecStartPost=/bin/sh -c "sleep 5; docker exec shop warm-up"'
  const shop = start('shop.service', `/usr/bin/docker run --rm --name shop shop\n${before}`)
  expect(tried([shop], { apps: { shop: { ends: { afterMs: 360_000_000, code: 1 } } } }).judgement.verdict).toBe('holds')
})
