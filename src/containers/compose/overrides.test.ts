// In which order files, includes and `extends` come over each other, and what is one thing written twice. The values are those of
// `docker compose config`.

import { expect, test } from '@jest/globals'
import { type Files, read } from './compose-fixture.ts'

const overridden = (base: string, over: string, files: Files = {}) =>
  read({ '/shop/compose.yaml': base, '/shop/over.yaml': over, ...files }, {}, '/shop/over.yaml')

const web = (base: string, over: string, files: Files = {}) =>
  overridden(
    `services: { web: { image: i, ${base} }, db: { image: i } }
secrets: { s: { content: s }, t: { content: t } }
configs: { s: { content: s }, t: { content: t } }`,
    `services: { web: { ${over} } }`,
    files,
  ).services[0]

test('what overrides a service does not reach those that extend it', () => {
  const { services } = overridden(
    'services: { web: { image: i, environment: { A: base } }, worker: { extends: web } }',
    'services: { web: { profiles: [dev], command: debug, environment: { A: over } } }',
  )
  expect(services).toMatchObject([{ name: 'worker', command: undefined, environment: { A: 'base' } }])
})

test('what an override extends overrides too, but only its own tags take away', () => {
  const service = web(
    'command: a, user: u, cap_add: [A], cap_drop: [A]',
    'extends: { file: base/b.yaml, service: b }, cap_drop: !override [C]',
    {
      '/shop/base/b.yaml': 'services: { b: { command: b, user: !reset null, cap_add: !override [B], cap_drop: [B] } }',
    },
  )
  expect(service).toMatchObject({ command: ['b'], user: 'u', capAdd: ['A', 'B'], capDrop: ['C'] })
})

test('an override adds to what a service has put in place of what it extends', () => {
  const { services } = overridden(
    'services: { a: { image: i, cap_add: [A], dns: [a] }, b: { extends: a, cap_add: !reset [], dns: !override [b] } }',
    'services: { b: { cap_add: [C], dns: [c] } }',
  )
  expect(services[1]).toMatchObject({ capAdd: ['C'], dns: ['b', 'c'] })
})

test('a service extends one that is included, or else one of an earlier file', () => {
  const { services } = overridden(
    'include: [db/c.yaml]\nservices: { a: { extends: db } }',
    'services: { b: { extends: a } }',
    { '/shop/db/c.yaml': 'services: { db: { image: pg } }' },
  )
  expect(services.map(({ image }) => image)).toEqual(['pg', 'pg', 'pg'])
})

test('a file that is included keeps its variables and its folder, and does not name the project', () => {
  const { name, services } = read({
    '/shop/compose.yaml': 'include: [db/c.yaml]\nservices: { db: { build: { args: { A: a } } } }',
    '/shop/db/c.yaml': 'name: other\nservices: { db: { extends: { file: base/b.yaml, service: b } } }',
    '/shop/db/base/b.yaml': 'services: { b: { image: "i:$V", build: { dockerfile: D } } }',
    '/shop/db/.env': 'V=1',
  })
  expect(name).toBe('shop')
  expect(services).toMatchObject([{ image: 'i:1', build: { context: '/shop/db', args: { A: 'a' } } }])
})

test('what an override includes overrides too', () => {
  const { services } = overridden('services: { db: { image: a } }', 'include: [b.yaml]', {
    '/shop/b.yaml': 'services: { db: { image: b } }',
  })
  expect(services).toMatchObject([{ image: 'b' }])
})

test('of two includes with the same service the first counts, which is said unless both have it from one file', () => {
  const { services, notes } = read({
    '/shop/compose.yaml': 'include: [a.yaml, b.yaml]',
    '/shop/a.yaml': 'include: [both.yaml]\nservices: { db: { image: pg } }',
    '/shop/b.yaml': 'include: [both.yaml]\nservices: { db: { image: mysql, user: u }, web: { image: i } }',
    '/shop/both.yaml': 'services: { cache: { image: i } }',
  })
  expect(services).toMatchObject([{ name: 'cache' }, { name: 'db', image: 'pg', user: 'u' }, { name: 'web' }])
  expect(notes).toEqual([expect.stringMatching(/^\/shop\/b.yaml, line 2: services.db is in \/shop\/a.yaml too/)])
})

test('all services are overridden at once', () => {
  const { services } = overridden('services: { web: { image: i } }', 'services: !override { x: { image: j } }')
  expect(services).toMatchObject([{ name: 'x' }])
})

test('files of variables of one name in two folders are two', () => {
  const { services } = read({
    '/shop/compose.yaml': 'services: { web: { extends: { file: base/b.yaml, service: b }, env_file: a.env } }',
    '/shop/base/b.yaml': 'services: { b: { image: i, env_file: a.env } }',
    '/shop/base/a.env': 'A=1',
    '/shop/a.env': 'B=2',
  })
  expect(services[0]?.environment).toEqual({ A: '1', B: '2' })
})

test.each([
  [
    'extra_hosts: ["a:1.1.1.1", "c=::1"]',
    'extra_hosts: { b: 2.2.2.2, c: !reset null }',
    { extraHosts: ['a:1.1.1.1', 'b:2.2.2.2'] },
  ],
  ['extra_hosts: { a: 1.1.1.1 }', 'extra_hosts: ["a=[::1]", "a:1.1.1.1"]', { extraHosts: ['a:1.1.1.1', 'a:::1'] }],
  [
    'build: { extra_hosts: ["a=1.1.1.1"] }',
    'build: { extra_hosts: { b: ["::1"] } }',
    { build: { extraHosts: ['a:1.1.1.1', 'b:::1'] } },
  ],
  ['build: { extra_hosts: ["a=1.1.1.1"] }', '', { build: { extraHosts: ['a:1.1.1.1'] } }],
  ['ports: ["8080:80"]', 'ports: ["8080:80/tcp", { target: 80, published: "8080" }]', { ports: [{ host: 8080 }] }],
  ['ports: ["1-2:1-2"]', 'ports: ["2:2", "2:2/udp"]', { ports: [{ host: 1 }, { host: 2 }, { protocol: 'udp' }] }],
  ['volumes: ["./a:/data/:ro"]', 'volumes: ["./b:/data:ro"]', { mounts: [{ source: '/shop/b' }] }],
  ['volumes: ["./a:/d//e/.:ro", { type: bind, source: b, target: /d/e }]', '', { mounts: [{ source: '/shop/b' }] }],
  ['tmpfs: ["/t:size=1k"]', 'tmpfs: "/t:size=2k"', { mounts: [{ bytes: 2_048 }] }],
  ['secrets: [s]', 'secrets: [{ source: t, target: /run/secrets/s }]', { files: [{ content: 't' }] }],
  ['configs: [s]', 'configs: [{ source: t, target: /s }]', { files: [{ content: 't' }] }],
  ['devices: [/dev/a]', 'devices: ["/dev/b:/dev/a"]', { devices: ['/dev/b:/dev/a'] }],
  [
    'depends_on: { db: { condition: service_healthy, required: false } }',
    'depends_on: [db]',
    { dependsOn: [{ until: 'started', isNeeded: true }] },
  ],
  ['user: !reset u, cap_add: [A, !reset B]', '', { user: undefined, capAdd: ['A'] }],
  ['user: u', 'user: !override null', { user: undefined }],
])('%s below %s', (base, over, expected) => {
  expect(web(base, over)).toMatchObject(expected)
})
