// What comes of several files together: overrides, includes and files of variables.

import { expect, test } from '@jest/globals'
import { type Files, read } from './compose-fixture.ts'

test('one file overrides, extends and includes others, each seen from its own folder', () => {
  const files = {
    '/shop/compose.yaml': `include: [../db/compose.yaml]
services:
  web:
    extends: { file: ../base/base.yaml, service: any }
    command: [a, b]
    ports: ["1:1"]
    environment: [A=1, B=1]
    depends_on: [db]`,
    '/shop/test.yaml': `services:
  web: { command: [c], ports: !override ["2:2"], environment: { B: 2 }, cap_add: !reset null, build: { target: t } }`,
    '/base/base.yaml': 'services: { any: { build: ., volumes: ["./x:/x:ro"], cap_add: [ALL] } }',
    '/db/compose.yaml': 'services: { db: { image: "db:${TAG}", volumes: ["./y:/y:ro"] } }',
    '/db/.env': 'TAG=9',
  }
  expect(read(files, {}, '/shop/test.yaml').services).toMatchObject([
    { name: 'db', image: 'db:9', mounts: [{ source: '/db/y' }] },
    {
      name: 'web',
      command: ['c'],
      ports: [{ host: 2 }],
      capAdd: [],
      environment: { A: '1', B: '2' },
      build: { context: '/base', target: 't' },
      mounts: [{ source: '/base/x' }],
      dependsOn: [{ service: 'db' }],
    },
  ])
})

const twoFiles = (base: string, over: string, files: Files = {}, variables = {}) =>
  read({ '/shop/compose.yaml': base, '/shop/over.yaml': over, ...files }, variables, '/shop/over.yaml')

test('an override adds to what is written as one text, takes away what it resets, and passes a variable on', () => {
  const { services } = twoFiles(
    `services:
  web: { image: i, env_file: a.env, tmpfs: /a, depends_on: [db], environment: { GONE: 1, HOST: dev } }
  db: { image: i }`,
    `services:
  web: { env_file: b.env, tmpfs: /b, depends_on: { db: !reset null }, environment: { GONE: !reset null, HOST: } }
  db: !reset null`,
    { '/shop/a.env': 'A=1', '/shop/b.env': 'B=2' },
    { GONE: 'of the host', HOST: 'h' },
  )
  expect(services).toMatchObject([{ dependsOn: [], mounts: [{ target: '/a' }, { target: '/b' }] }])
  expect(services[0]?.environment).toEqual({ A: '1', B: '2', HOST: 'h' })
})

test('a file of variables sees the earlier ones and the service, keeps backslashes, and tells of what is not set', () => {
  const { services, notes } = read(
    {
      '/shop/compose.yaml': 'services: { web: { image: i, env_file: [a.env, b.env], environment: { USER: u } } }',
      '/shop/a.env': 'PW=s3\nDB=prod',
      '/shop/b.env': String.raw`DB=db
URL=pg://$USER:$PW@$DB
COLOUR=#fff
PATTERN="^\d+\.\$X\t\\"
SAME="$X"
CUT=pa$word`,
    },
    { X: String.raw`a\nb` },
  )
  expect(services[0]?.environment).toEqual({
    ...{ USER: 'u', PW: 's3', DB: 'db', URL: 'pg://u:s3@db', COLOUR: '#fff', CUT: 'pa' },
    ...{ PATTERN: '^\\d+\\.$X\t\\', SAME: String.raw`a\nb` },
  })
  expect(notes).toEqual(['/shop/b.env, line 6: the variable word is not set, and so is taken for empty'])
})

test('a file that is included has its own variables, the later over the earlier', () => {
  const files = {
    '/shop/compose.yaml': 'include: [{ path: ../db/compose.yaml, env_file: [a.env, b.env] }]',
    '/db/compose.yaml': 'services: { db: { image: "db:$TAG", environment: [TAG] } }',
    '/shop/a.env': 'TAG=a',
  }
  expect(() => read(files)).toThrow('env_file[1] is "b.env", expected a file that is there')
  expect(read({ ...files, '/shop/b.env': 'TAG=b' }).services).toMatchObject([
    { image: 'db:b', environment: { TAG: 'b' } },
  ])
})
