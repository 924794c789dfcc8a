import { expect, test } from '@jest/globals'
import { read, service } from './compose-fixture.ts'

const project = (text: string) => read({ '/shop/compose.yaml': text })

test.each(['[]', '{}'])('with networks: %s a service is in the default one', (none) => {
  expect(service(`networks: ${none}`)?.network).toMatchObject({ networks: [{ network: 'default', aliases: ['web'] }] })
})

test('an option of a volume that nobody knows is named, since the volume is writable then', () => {
  const { notes } = project(
    'services: { web: { image: i, volumes: ["/a:/a:ro,z,cached", "db:/d:RO,nocopy"] } }\nvolumes: { db: }',
  )
  expect(notes).toEqual([expect.stringMatching(/volumes\[1\]: its option RO is left out: expected one such as ro$/)])
})

test('a label without a value is empty, whatever the variable of that name has', () => {
  expect(service('labels: [A, B=b]', { '/shop/.env': 'A=secret' })?.labels).toEqual({ A: '', B: 'b' })
})

test('volumes and networks of the same name are one', () => {
  const { services, volumes, networks, notes } = project(`services:
  web: { image: i, volumes: ["a:/d", "c:/c"], networks: { a: { aliases: [x] }, b: { aliases: [y] } } }
  job: { image: i, volumes: ["b:/d", "d:/c"], networks: [b, usual] }
volumes: { a: { name: both }, b: { name: both }, d: { name: shop_c, external: true }, c: }
networks: { a: { name: n }, b: { name: n }, usual: { name: shop_default } }`)
  expect(services).toMatchObject([
    {
      mounts: [{ source: 'a' }, { source: 'c' }],
      network: { networks: [{ network: 'a', aliases: ['web', 'x', 'y'] }] },
    },
    { mounts: [{ source: 'a' }, { source: 'c' }], network: { networks: [{ network: 'a' }, { network: 'usual' }] } },
  ])
  expect([volumes, networks].map((all) => all.map(({ name }) => name).join())).toEqual(['a,c', 'a,usual'])
  expect(notes).toEqual([])
})

test('a profile of seccomp is read from its file', () => {
  const options = (list: string, text = '{ "comment": "a=b" }') =>
    service(`security_opt: ${list}`, { '/shop/p.json': text })?.securityOpt
  expect(options('["seccomp=./p.json"]')).toEqual(['seccomp={"comment":"a=b"}'])
  expect(options('["seccomp:p.json"]')).toEqual(['seccomp={"comment":"a=b"}'])
  expect(options('["seccomp=unconfined", "no-new-privileges"]')).toEqual(['seccomp:unconfined', 'no-new-privileges'])
  expect(() => options('["seccomp=q.json"]')).toThrow('line 4: services.web.security_opt[0] names /shop/q.json, which')
  expect(() => options('["seccomp=p.json"]', '{')).toThrow('names a profile that is no JSON')
})

test('a folder that is to be labelled, and not to be made, has to be there', () => {
  const lines = 'volumes: [{ type: bind, source: x, target: /x, bind: { create_host_path: false, selinux: z } }]'
  expect(() => service(lines)).toThrow('source is "x", expected a path that is there')
  expect(service(lines, { '/shop/x': '' })?.mounts).toMatchObject([{ options: ['z'] }])
})

test('a service may not be called as a replica of another one is', () => {
  const beside = (other: string) => () => project(`services:\n  a: { image: i, scale: 2 }\n  ${other}`)
  expect(beside('a-2: { image: i }')).toThrow('line 3: services.a-2 is also the name of a replica of a')
  expect(beside('a-1: { image: i, scale: 2 }')).toThrow('services.a-1 is also the name of a replica of a')
  expect(beside('a-3: { image: i }')).not.toThrow()
  expect(beside('a-1: { image: i, scale: 0 }')).not.toThrow()
})

test.each([
  ['build: app', ['dockerfile'], 'dockerfile'],
  ['build: { context: app }', ['dockerfile'], 'dockerfile'],
  ['build: app', ['dockerfile', 'Dockerfile'], 'Dockerfile'],
  ['build: { context: app, dockerfile: Other }', ['dockerfile'], 'Other'],
])('%s among %j is built by %s', (lines, names, dockerfile) => {
  const files = Object.fromEntries(names.map((name) => [`/shop/app/${name}`, '']))
  expect(service(lines, files)?.build).toMatchObject({ dockerfile })
})
