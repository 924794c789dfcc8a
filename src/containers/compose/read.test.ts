import { expect, test } from '@jest/globals'
import { indented, read, service } from './compose-fixture.ts'

test.each([
  ['command: npm run "start it" --x=\'a b\' c\\ d', { command: ['npm', 'run', 'start it', '--x=a b', 'c d'] }],
  ['command: [sh, -c, "echo $$HOME"]\nentrypoint: ""', { command: ['sh', '-c', 'echo $HOME'], entrypoint: [] }],
  ['environment: [A=1, B=x=y, C, D]', { environment: { A: '1', B: 'x=y', C: 'c' } }],
  [
    'environment: { A: 007, B: 12345678901234567890, C: , D: yes, E: 1.50 }',
    { environment: { A: '007', B: '12345678901234567890', C: 'c', D: 'yes', E: '1.5' } },
  ],
  [
    'env_file: [a.env, { path: no.env, required: false }]\nenvironment: { A: over }',
    { environment: { A: 'over', B: 'over2', Q: 'a # b\nc', S: '$A', T: 'x#y' } },
  ],
  [
    'ports: ["8080:80", "127.0.0.1:53:53/UDP", 3000, "[::1]:5-6:7-8", { target: 9, published: "10" }]',
    {
      ports: [
        { container: 80, protocol: 'tcp', host: 8080 },
        { container: 53, protocol: 'udp', host: 53 },
        { container: 3000, protocol: 'tcp' },
        { container: 7, protocol: 'tcp', host: 5 },
        { container: 8, protocol: 'tcp', host: 6 },
        { container: 9, protocol: 'tcp', host: 10 },
      ],
    },
  ],
  [
    'volumes: ["./conf:/etc/x:ro,z", /scratch, { type: tmpfs, target: /t, tmpfs: { size: 1m } }]\ntmpfs: /run:size=2k,mode=755',
    {
      mounts: [
        { kind: 'bind', source: '/shop/conf', target: '/etc/x', readOnly: true, options: ['z'] },
        { kind: 'volume', target: '/scratch', readOnly: false, noCopy: false },
        { kind: 'tmpfs', target: '/t', readOnly: false, bytes: 1_048_576 },
        { kind: 'tmpfs', target: '/run', readOnly: false, bytes: 2_048, mode: 0o755 },
      ],
    },
  ],
  [
    'volumes: [{ type: tmpfs, target: /a, tmpfs: { mode: 01777 } }, { type: tmpfs, target: /b, tmpfs: { mode: 0o755 } }, { type: tmpfs, target: /c, tmpfs: { mode: 1023 } }]',
    { mounts: [{ mode: 0o1777 }, { mode: 0o755 }, { mode: 0o1777 }] },
  ],
  [
    'tmpfs: /t:exec,uid=1000,mode=0700,size=50%',
    { mounts: [{ bytes: undefined, mode: 0o700, options: ['exec', 'uid=1000', 'size=50%'] }] },
  ],
  ['volumes: ["C:\\\\data:/d:ro"]', { mounts: [{ kind: 'bind', target: '/d', readOnly: true, options: [] }] }],
  [
    'healthcheck: { test: curl -f localhost, interval: 1m30s, timeout: 500ms, retries: 3 }',
    { health: { test: ['CMD-SHELL', 'curl -f localhost'], intervalMs: 90_000, timeoutMs: 500, retries: 3 } },
  ],
  ['healthcheck: { disable: true }', { health: { test: ['NONE'] } }],
  ['build: ./app', { build: { context: '/shop/app', dockerfile: 'Dockerfile' } }],
  [
    'build: { args: [A=1, C], target: t, dockerfile: D }',
    { build: { context: '/shop', dockerfile: 'D', target: 't', args: { A: '1', C: 'c' } } },
  ],
  [
    'deploy: { replicas: 3, resources: { limits: { memory: 1.5g, cpus: "0.5" } }, restart_policy: { condition: on-failure, max_attempts: 2 } }',
    { copies: 3, memoryBytes: 1_610_612_736, cpus: 0.5, restart: { policy: 'on-failure', most: 2 } },
  ],
  [
    'restart: on-failure:5\nstop_grace_period: 1m\nstop_signal: SIGINT\ncap_add: [NET_ADMIN]\nprivileged: yes',
    {
      restart: { policy: 'on-failure', most: 5 },
      stopGraceMs: 60_000,
      stopSignal: 'SIGINT',
      capAdd: ['NET_ADMIN'],
      privileged: true,
    },
  ],
  ['extra_hosts: ["a:1.2.3.4", "b=::1", "h:host-gateway"]', { extraHosts: ['a:1.2.3.4', 'b:::1', 'h:host-gateway'] }],
  ['hostname: ${NO-d}${C:+-${C}}-${EMPTY:-e}${EMPTY-x}$C', { hostname: 'd-c-ec' }],
])('%s', (lines, expected) => {
  const env = "A=1\r\nB=\"${A}2\" # two\nexport Q='a # b\nc'\nS='$A'\nT=x#y\n"
  expect(service(lines, { '/shop/a.env': env }, { C: 'c', EMPTY: '' })).toMatchObject(expected)
})

const whole = `# ünser
name: Shop!
x-any: &any { restart: always, environment: &env { A: 1, B: 2 } }
services:
  web:
    <<: *any
    image: "web:\${TAG}"
    environment: { B: 3, <<: *env }
    depends_on: { db: { condition: service_healthy }, extra: { condition: service_started, required: false } }
    networks: { back: { aliases: [api] } }
  db:
    image: db
    volumes: [data:/data]
    networks: [back]
  extra: { image: x, profiles: [more] }
networks: { back: }
volumes: { data: }
`

test.each([
  ['as it is', whole],
  ['with a BOM and the line ends of Windows', `\uFEFF${whole.replaceAll('\n', '\r\n')}`],
  ['in two documents', whole.replace('networks: { back: }', '---\nnetworks: { back: }')],
])('anchors, variables, profiles, networks and volumes: %s', (_, text) => {
  const project = read({ '/shop/compose.yaml': text, '/shop/.env': '\uFEFFTAG=7\r\n' })
  expect(project).toMatchObject({
    name: 'shop',
    services: [
      {
        name: 'web',
        image: 'web:7',
        environment: { A: '1', B: '3' },
        restart: { policy: 'always' },
        dependsOn: [{ service: 'db', until: 'healthy' }],
        network: { networks: [{ network: 'back', aliases: ['web', 'api'] }] },
      },
      { name: 'db', mounts: [{ kind: 'volume', source: 'data', target: '/data' }] },
    ],
    networks: [{ name: 'back' }],
    volumes: [{ name: 'data' }],
    notes: [expect.stringContaining('names no profile of theirs: extra (more)')],
  })
  const more = read(
    { '/shop/compose.yaml': text },
    { TAG: '7', COMPOSE_PROFILES: 'a,more', COMPOSE_PROJECT_NAME: 'other' },
  )
  expect([more.name, more.services.map(({ name }) => name)]).toEqual(['other', ['web', 'db', 'extra']])
})

test('a secret need be no text, and a folder called .env has no variables', () => {
  const { services } = read({
    '/shop/compose.yaml': `services: { web: { image: i, secrets: [key, { source: word, mode: 0o440 }, { source: word, target: b, mode: "440" }] } }
secrets: { key: { file: key.p12 }, word: { content: w } }`,
    '/shop/key.p12': '\0',
    '/shop/.env/bin/python': '',
  })
  expect(services[0]?.files).toMatchObject([{ source: '/shop/key.p12' }, { mode: 0o440 }, { mode: 0o440 }])
})

test.each([
  ['{ driver_opts: { type: none, o: bind, device: /srv/data } }', {}, 1],
  ['{ driver_opts: { type: nfs, o: addr=files, device: ":/data" } }', {}, 1],
  ['{ driver: cloud, driver_opts: { bucket: ours } }', {}, 1],
  ['{ driver_opts: { type: tmpfs, device: tmpfs } }', { type: 'tmpfs', device: 'tmpfs' }, 0],
])('a volume never stands for data that is there: %s', (volume, options, notes) => {
  const project = read({
    '/shop/compose.yaml': `services: { db: { image: i, volumes: ["d:/d"] } }\nvolumes: { d: ${volume} }`,
  })
  expect(project.volumes).toEqual([{ name: 'd', options }])
  expect(project.notes).toHaveLength(notes)
})

test('the alias of a link is a name of that service, and of no second one', () => {
  const { services, notes } = read({
    '/shop/compose.yaml': `services:
  db: { image: i }
  web: { image: i, links: ["db:database"] }
  job: { image: i, links: ["web:database"] }`,
  })
  expect(services).toMatchObject(
    [['db', 'database'], ['web'], ['job']].map((aliases) => ({ network: { networks: [{ aliases }] } })),
  )
  expect(notes).toEqual([expect.stringContaining('services.job.links[0] is left out: database is db for all services')])
})

test('a misspelt field is told wherever it would make another service', () => {
  const { notes } = read({
    '/shop/compose.yaml': `services:
  db: { image: i, healthcheck: { tests: x }, deploy: { replica: 3 } }
  web: { image: i, depends_on: { db: { conditon: service_healthy } }, volumes: [{ target: /x, readonly: true }] }
worker: { image: i }`,
  })
  expect(notes.map((note) => note.replace(/^.*?: (\S+) is left out: no field there is called so/, '$1'))).toEqual([
    'worker',
    'services.db.healthcheck.tests, is it test?',
    'services.db.deploy.replica, is it replicas?',
    'services.web.depends_on.db.conditon, is it condition?',
    'services.web.volumes[0].readonly, is it read_only?',
  ])
})

test('what a trial does without is said where it matters, with its line', () => {
  const lines = `enviroment: {}
gpus: all
logging: { driver: none }
deploy: { placement: {} }
x-mine: 1
hostname: $NONE
volumes: [".:/app", "ours:/ours"]
networks: [theirs]`
  const { notes } = read({
    '/shop/compose.yaml': `services:\n  web:\n    image: i\n${indented(lines)}
networks: { theirs: { external: true } }
volumes: { ours: { external: true } }`,
  })
  expect(notes.map((note) => note.replace('/shop/compose.yaml, ', ''))).toEqual([
    'line 9: the variable NONE is not set, and so is taken for empty',
    'line 4: services.web.enviroment is left out: no field of a service is called so, is it environment?',
    'line 5: services.web.gpus is left out: the service runs without a GPU',
    expect.stringMatching(
      /^line 10: services\.web\.volumes\[0\] is your own \/shop: what the service writes there stays/,
    ),
    expect.stringMatching(/^line 12: networks\.theirs is one of the trial's own/),
    expect.stringMatching(/^line 13: volumes\.ours is empty and the trial's own/),
  ])
})

test.each([
  ['', 'line 1: the file is empty'],
  ['services:\n\tweb: {}', 'line 2: a tab begins the line, and YAML takes only spaces there'],
  ['web:\n  image: i', 'line 1: this file has no services:, below which each service has its name'],
  [
    'services:\n  web:\n    ports: []',
    'line 2: services.web is a mapping, expected one with an image, or with a build',
  ],
  ['services:\n  web: { image: i }\n  web: { image: j }', 'line 3: Map keys must be unique'],
  [
    'services:\n  web:\n    image: i\n    ports:\n      - 80:x',
    'line 5: services.web.ports[0] is "80:x", expected a port like "8080:80"',
  ],
  ['services:\n  web:\n    image: ${TAG:?which one}', 'line 3: the variable TAG has to be set: which one'],
  [
    'services:\n  web: { image: i, env_file: no.env }',
    'line 2: services.web.env_file is "no.env", expected a file that is there',
  ],
  [
    'services:\n  web: { image: i, volumes: ["data:/x"] }',
    'line 2: services.web uses the volume data, which has to stand below volumes:',
  ],
  [
    'services:\n  a: { image: i, depends_on: [b] }\n  b: { image: i, depends_on: [a] }',
    'line 2: services.a.depends_on leads back to itself: a, b wait for each other',
  ],
  [
    'services:\n  a: { image: i, depends_on: [b] }\n  b: { image: i, profiles: [p] }',
    'line 2: services.a.depends_on names b, which does not run: it needs COMPOSE_PROFILES=p',
  ],
  ['services:\n  a: &a { image: i, x-b: [*a] }', 'line 2: its aliases repeat too much, or themselves'],
  ['services:\n  a: { image: i, environment: *commn }', 'line 2: no &commn stands above'],
  ['services:\n  a: { extends: a }', 'line 2: services.a.extends leads back to itself'],
])('what cannot be used is refused by its line: %j', (text, message) => {
  expect(() => read({ '/shop/compose.yaml': text })).toThrow(`/shop/compose.yaml, ${message}`)
})
